import EventHistories
import Events
import InMemoryPorts
import Leaderboards
import NodeCalls
import NodeRuntime
import ShardModel
import StoragePorts
import Testing

/// How the events of a node's log reach its history.
@Suite("Feed", .timeLimit(.minutes(20)))
struct FeedTests {
    private func place(_ history: InMemoryHistory, shardCount: Int = 1) -> NodePlace {
        let place = NodePlace(shardCount: shardCount)
        place.feed = NodeFeed(reader: history)
        return place
    }

    /// Lets time pass until the history has so many events.
    private func wait(for count: Int, in history: InMemoryHistory, _ place: NodePlace) async {
        while history.all.count < count, !Task.isCancelled { await place.pass(.milliseconds(250)) }
    }

    private func users(_ history: InMemoryHistory) -> [String] {
        history.all.filter { $0.type == .scoreChanged }.compactMap(\.user)
    }

    @Test("every score of several runs is told once, in the order of its leaderboard")
    func runs() async throws {
        let history = InMemoryHistory()
        let place = place(history, shardCount: 3)
        let keys = LeaderboardKey.spread(over: 3)
        for run in 0..<3 {
            try await place.run { node async throws in
                for (index, key) in keys.enumerated() {
                    if run == 0 { _ = try await node.create(key, .points()) }
                    for step in 0..<4 { try await node.add("u\(run)\(step)", to: key, points: Int64(1 + index)) }
                }
                // The last run ends before its events were taken, perhaps.
                if run < 2 { await wait(for: (run + 1) * 12, in: history, place) }
            }
        }
        try await place.run { node async throws in
            while users(history).count < 36, !Task.isCancelled { await place.pass(.milliseconds(250)) }
            for _ in 0..<5 { await place.pass(.milliseconds(250)) }
        }
        let expected = (0..<3).flatMap { run in (0..<4).map { "u\(run)\($0)" } }
        for key in keys {
            let events = history.all.filter { $0.leaderboard == key.id && $0.type == .scoreChanged }
            #expect(events.compactMap(\.user) == expected)
        }
        #expect(Set(history.all.map(\.id)).count == history.all.count)
        #expect(try await history.gaps() == [])
    }

    @Test("while the history is away nothing is lost, and it says why it waits")
    func outage() async throws {
        let history = InMemoryHistory()
        let place = place(history)
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            try await node.add("ann")
            await wait(for: 3, in: history, place)
            history.fail(with: .unavailable("the disk is gone"))
            try await node.add("bob")
            while await node.feedStatus()?.problem == nil, !Task.isCancelled { await place.pass(.milliseconds(250)) }
            #expect(await node.feedStatus()?.problem == "the disk is gone")
            try await node.add("cid")
            history.fail(with: nil)
            while users(history).count < 3, !Task.isCancelled { await place.pass(.seconds(1)) }
            #expect(users(history) == ["ann", "bob", "cid"])
            while await node.feedStatus()?.problem != nil, !Task.isCancelled { await place.pass(.seconds(1)) }
        }
    }

    @Test("a new history that fails as soon as the node is ready gets the events from before the first checkpoint")
    func earlyOutage() async throws {
        let history = InMemoryHistory()
        let place = place(history, shardCount: 256)
        try await place.run { node async throws in
            history.fail(with: .unavailable("away"))
            _ = try await node.create(.a, .points())
            try await node.add("ann")
        }
        history.fail(with: nil)
        try await place.run { node async throws in
            try await node.add("bob")
            while users(history).last != "bob", !Task.isCancelled { await place.pass(.milliseconds(250)) }
        }
        #expect(users(history) == ["ann", "bob"])
    }

    @Test("a history that begins late begins behind the newest checkpoint, and knows the leaderboards in it")
    func lateBeginning() async throws {
        let history = InMemoryHistory()
        let place = place(history)
        let feed = place.feed
        place.feed = nil
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            try await node.add("ann")
        }
        place.feed = feed
        try await place.run { node async throws in
            try await node.add("bob")
            while users(history).isEmpty, !Task.isCancelled { await place.pass(.milliseconds(250)) }
            #expect(users(history) == ["bob"])
        }
    }

    @Test("the log is kept for a history that is behind, up to the limit; then the gap is written down")
    func limit() async throws {
        let history = InMemoryHistory()
        let place = place(history)
        // Positions of the log in memory are numbers of records.
        place.feed?.heldBytesMax = 40
        place.configuration.checkpointAge = .seconds(1)
        try await place.run { node async throws in
            _ = try await node.create(.a, .points())
            try await node.add("ann")
            await wait(for: 3, in: history, place)
            history.fail(with: .unavailable("away"))
            for _ in 0..<10 {
                try await node.add("bob")
                await place.pass(.seconds(2))
            }
            let kept = await place.records.firstPosition()
            #expect(kept.value < 10, "nothing that it needs was cut: \(kept)")
            while await place.records.firstPosition() <= LogPosition(12), !Task.isCancelled {
                try await node.add("cid")
                await place.pass(.seconds(2))
            }
            history.fail(with: nil)
            while try await history.gaps().isEmpty, !Task.isCancelled { await place.pass(.seconds(10)) }
            let countBefore = users(history).count
            try await node.add("dan")
            while users(history).last != "dan", !Task.isCancelled { await place.pass(.milliseconds(250)) }
            #expect(users(history).count > countBefore)
            #expect(try await history.gaps().map(\.gap.reason) == [.cut])
        }
    }
}
