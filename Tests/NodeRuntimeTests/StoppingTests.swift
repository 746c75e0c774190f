import NodeCalls
import ShardEngine
import Leaderboards
import ServiceLifecycle
import ShardModel
import Synchronization
import Testing

@testable import NodeRuntime

/// A node that is told to stop finishes what it has begun.
@Suite("Stopping", .timeLimit(.minutes(20)))
struct StoppingTests {
    @Test("what is on its way is finished and answered, and what comes later is refused")
    func drains() async throws {
        let place = NodePlace(shardCount: 3)
        let keys = LeaderboardKey.spread(over: 3)
        let end = try await place.run { node, group async throws in
            for key in keys { _ = try await node.create(key, .points()) }
            place.log.step()
            async let first = node.add("ann", to: keys[0])
            await place.log.arrival()
            async let second = node.add("bob", to: keys[0])
            try await until { try await node.table(keys[0], relaxed: true) == "ann 1, bob 1" }
            await group.triggerGracefulShutdown()
            await until { await node.readiness() == .stopping }
            #expect(
                await problem { try await node.add("cid", to: keys[1]) }
                    == .unavailable("the node is stopping", retryAfter: 2))
            place.log.run()
            _ = try await (first, second)
        }
        #expect(end.error == nil)
        try await place.run { node async throws in #expect(try await node.table(keys[0]) == "ann 1, bob 1") }
    }

    @Test("a last checkpoint is taken, so that nothing has to be replayed")
    func lastCheckpoint() async throws {
        let place = NodePlace(shardCount: 2)
        let keys = LeaderboardKey.spread(over: 2)
        let first = try await place.run { node async throws in
            for key in keys {
                _ = try await node.create(key, .points())
                try await node.add("ann", to: key)
            }
        }
        #expect(first.replayedCount == 0)
        let second = try await place.run { node async throws in
            for key in keys { #expect(try await node.table(key) == "ann 1") }
        }
        #expect(second.replayedCount == 0)
        #expect(await place.verify() == [])
    }

    @Test("a task that is cancelled begins no checkpoint, since it can't store any")
    func cancelledCheckpoint() async throws {
        let place = NodePlace()
        place.configuration.checkpointBytes = 1
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            let shard = try node.shards()[0]
            let written = await shard.checkpoint.bytesSinceLast
            #expect(written > 0)
            let housekeeping = await Housekeeping(environment: shard.environment)
            let task = Task {
                withUnsafeCurrentTask { $0?.cancel() }
                return await housekeeping.takeDueCheckpoints()
            }
            #expect(await task.value == false)
            #expect(await shard.checkpoint.bytesSinceLast == written)
        }
    }

    @Test(
        "who still asks for what is on disk only hears that the node has stopped, and not that a checkpoint is damaged")
    func afterwards() async throws {
        let place = NodePlace()
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            try await node.add("ann")
        }
        let kept = Mutex<ShardActor?>(nil)
        try await place.run { node async throws in
            let shard = try node.shards()[0]
            kept.withLock { $0 = shard }
        }
        let shard = try #require(kept.withLock { $0 })
        let found = await problem { try await shard.loadMissing(of: .a) }
        #expect(found == .unavailable("the node is stopping", retryAfter: 2))
    }

    @Test("a node whose task is cancelled ends in the same way")
    func cancelled() async throws {
        let place = NodePlace(shardCount: 3)
        let node = place.open()
        let running = Task { try await node.run() }
        await place.clock.waitForSleepers(2)
        _ = try await node.create(.a, .points())
        running.cancel()
        try await running.value
        #expect(await node.readiness() == .stopping)
        try await place.run { node async throws in #expect(try await node.table() == "") }
    }
}

extension ShardActor {
    fileprivate func loadMissing(of key: LeaderboardKey) async throws {
        let missing = shard.missing(for: key)
        assert(!missing.isEmpty)
        try await load(missing)
    }
}
