import AsyncIO
package import Leaderboards
package import NodeCalls
import ShardEngine
package import ShardModel

/// Gathers the next keys of a project from all shards. Each shard is asked for about as many as it is likely to
/// contribute, so a page costs what it shows.
///
/// The keys of a shard come in order, so nothing is missing before the last key of any shard that has more.
package struct KeyGathering {
    /// A question for one shard.
    package struct Question: Hashable {
        package let shard: Int
        package let place: KeyPlace
        package let countMax: Int
    }

    private struct Share {
        var last: LeaderboardKey?
        /// The place of the shard's next key; nil if it has no more.
        var next: KeyPlace?
    }

    private let place: KeyPlace
    private let countMax: Int
    private let shards: [Int]
    private var shares: [Int: Share]
    private var portion: Int
    /// Sorted.
    private var known: [LeaderboardKey] = []

    /// - Parameter shards: the numbers of their places
    package init(from place: KeyPlace, countMax: Int, shards: [Int]) {
        self.shards = shards
        self.place = place
        self.countMax = min(max(countMax, 0), 1 << 40)
        shares = Dictionary(uniqueKeysWithValues: shards.map { ($0, Share(next: place)) })
        portion = min(self.countMax / shards.count * 2 + 2, Self.portionMax)
    }

    /// Few enough for an answer to another node.
    static let portionMax = 4096

    /// The next questions, for all shards at the same time; none when `keys` is complete.
    package mutating func nextQuestions() -> [Question] {
        defer { portion = min(portion * 2, Self.portionMax) }
        let end = known.count >= countMax ? known[..<countMax].last : nil
        return shards.compactMap { shard in
            guard countMax > 0, let next = shares[shard]?.next else { return nil }
            if let end, let last = shares[shard]?.last, !place.areInOrder(last, end) { return nil }
            return Question(shard: shard, place: next, countMax: portion)
        }
    }

    /// Takes the answers to all questions.
    package mutating func add(_ answers: [(question: Question, keys: [LeaderboardKey])]) {
        for (question, keys) in answers {
            let hasMore = keys.count >= question.countMax
            shares[question.shard]?.next = hasMore ? keys.last.map(place.following) : nil
            if let last = keys.last { shares[question.shard]?.last = last }
            known += keys
        }
        known.sort(by: place.areInOrder)
    }

    /// The first `countMax` keys, and those at the same place as the last one.
    package var keys: [LeaderboardKey] {
        var end = min(countMax, known.count)
        while end > 0, end < known.count, place.areOnePlace(known[end - 1], known[end]) { end += 1 }
        return Array(known[..<end])
    }
}

extension Node {
    package func keys(
        of project: String, from place: KeyPlace, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey] {
        try await gatherKeys(of: project, from: place, countMax: countMax) { questions async throws(ServiceError) in
            try await keys(KeysQuestion(project: project, questions)).map { answer throws(ServiceError) in
                try answer.get()
            }
        }
    }

    package func gatherKeys(
        of project: String, from place: KeyPlace, countMax: Int,
        asking ask: ([KeyGathering.Question]) async throws(ServiceError) -> [PeerList<LeaderboardKey>]
    ) async throws(ServiceError) -> [LeaderboardKey] {
        var gathering = KeyGathering(from: place, countMax: countMax, shards: places.all(of: project).map(\.number))
        while case let questions = gathering.nextQuestions(), !questions.isEmpty {
            let answers = try await ask(questions)
            gathering.add(zip(questions, answers).map { ($0, $1.elements) })
        }
        return gathering.keys
    }

    package func keyCounts(of project: String) async throws(ServiceError) -> KeyCounts {
        KeyCounts(summing: try await askShards { shard throws(ServiceError) in try await shard.keyCounts(of: project) })
    }

    /// Asks all shards at the same time, so that one sync makes all answers durable.
    func askShards<Answer: Sendable>(
        _ body: @escaping @Sendable (ShardActor) async throws(ServiceError) -> Answer
    ) async throws(ServiceError) -> [Answer] {
        try await shards().concurrentResults(body).map { answer throws(ServiceError) in try answer.get() }
    }
}

extension ShardActor {
    func keys(
        of project: String, from place: KeyPlace, countMax: Int, at keys: ShardPlace
    ) async throws(ServiceError) -> [LeaderboardKey] {
        let now = environment.clock.now()
        return try await showKeys(of: project, at: keys) {
            $0.keys(of: project, from: place, countMax: countMax, at: now)
        }
    }

    func keyCounts(of project: String, at keys: ShardPlace? = nil) async throws(ServiceError) -> KeyCounts {
        let now = environment.clock.now()
        return try await showKeys(of: project, at: keys) { $0.keyCounts(of: project, at: now) }
    }
}
