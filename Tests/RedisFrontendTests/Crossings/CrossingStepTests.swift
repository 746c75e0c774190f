import Leaderboards
import NodeCalls
import RedisProtocol
import ShardModel
import Testing

@testable import RedisFrontend
@testable import ShardEngine

@Suite("Single steps of crossings and slow scripts")
struct CrossingStepTests {
    private let keys = ["a0", "b1"].map { LeaderboardKey(project: "p", id: $0) }

    private func admission() throws -> CrossingStep {
        let add = try PreparedCommand(arguments("ZADD a0 1 ann 2 bob"), project: "p")
        let request = CommandsRequest(project: "p", version: .v2, [add])
        return CrossingStep(crossing: 1, holder: 2, keys: add.keys, action: .admit(request, .kept))
    }

    @Test("Room is reserved once, although routing retries repeatable steps")
    func reservation() async throws {
        let (shards, step) = (MortalShards(count: 1), try admission())
        for _ in 0..<(step.isRepeatable ? 2 : 1) {
            _ = try await CrossingCourier(shards, MortalShards.configuration).send(step)
        }
        let reserved = shards.change(beside: "a0") { shard, key, _ in shard.holds.reservations[key]?.entries }
        #expect(reserved == 2)
    }

    @Test("Another node's request takes no keys after waiting too long")
    func lateHold() async throws {
        let shards = MortalShards(count: 1)
        let execution = CommandExecution(service: shards, configuration: MortalShards.configuration)
        let step = CrossingStep(crossing: 1, holder: 2, keys: keys, action: .hold(watched: [:], isCareful: false))
        let late = try? await execution.carryOut(step, holdingBefore: .now)
        #expect(late == nil && !shards.hasHolds)
        _ = try await execution.carryOut(step, holdingBefore: .now + .seconds(3600))
        #expect(shards.hasHolds)
    }

    @Test("A step with an unknown fate of a set is rejected")
    func unknownFate() throws {
        let bytes = Array(try admission().encoded.dropLast()) + [3]
        #expect(throws: (any Error).self) { try CrossingStep.decode(bytes) }
    }

    @Test("A slow script can't go on once a division has separated its keys")
    func separatedKeys() async {
        let shards = MortalShards(count: 2)
        let hasReachedShard = await shards.run(dyingAfter: 0) {
            #expect(throws: ServiceError.keysAreScattered) { try ShardLoan(of: keys, to: 1, changing: true, shards) }
        }
        #expect(!hasReachedShard)
    }

    @Test("A renewal keeps all keys of its holder, and doesn't bring back those that have lapsed")
    func renewal() {
        var holds = KeyHolds()
        holds.take(keys, for: 1)
        for (seconds, expected) in [(4, keys), (4, keys), (5, [])] {
            holds.pass(.seconds(seconds))
            holds.renew(1)
            #expect(keys.filter { holds.bars($0) } == expected)
        }
    }
}
