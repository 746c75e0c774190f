import Leaderboards
@testable import NodeRuntime
import ShardModel
import TestSupport
import Testing

/// A page of keys from many shards, beside one sorted list.
@Suite("Gathering keys")
struct KeyGatheringTests {
    @Test(
        "a page is that of all keys together, and asks for about what it shows",
        arguments: 1...40 as ClosedRange<UInt64>)
    func pages(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let shardCount = [1, 3, 16, 64][random.below(4)]
        var shards = [[LeaderboardKey]](repeating: [], count: shardCount)
        for number in 0..<random.below(3000) {
            // Now and then all are in one shard.
            let shard = seed % 5 == 0 ? 0 : random.below(shardCount)
            shards[shard].append(LeaderboardKey(project: "p", id: "\(number)"))
        }
        let all = shards.flatMap { $0 }
        for place in [KeyPlace.behind(id: nil), .behind(id: "1500"), .hash(0), .hash(1 << 52)] {
            let countMax = random.below(120)
            var gathering = KeyGathering(from: place, countMax: countMax, shards: Array(0..<shardCount))
            var shown = 0
            while true {
                let questions = gathering.nextQuestions()
                if questions.isEmpty { break }
                let answers = questions.map { question in
                    (
                        question: question,
                        keys: question.place.page(of: shards[question.shard], countMax: question.countMax)
                    )
                }
                shown += answers.reduce(0) { $0 + $1.keys.count }
                gathering.add(answers)
            }
            #expect(gathering.keys == place.page(of: all, countMax: countMax), "seed \(seed)")
            #expect(shown <= 6 * countMax + 4 * shardCount)
        }
    }
}
