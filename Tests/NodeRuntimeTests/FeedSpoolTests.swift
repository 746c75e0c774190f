import ClusterTopology
import EventHistories
import Events
import InMemoryPorts
import Leaderboards
import NodeCalls
import NodeRuntime
import ShardModel
import StoragePorts
import Synchronization
import Testing

private final class InMemorySpool: SpoolStore {
    private let files = Mutex<[UInt64: [UInt8]]>([:])
    let isFull = Mutex(false)
    let failureCount = Mutex(0)

    func numbers() -> [UInt64] { files.withLock { Array($0.keys) } }
    func read(_ number: UInt64) -> [UInt8] { files.withLock { $0[number]! } }
    func write(_ bytes: [UInt8], as number: UInt64) throws {
        if isFull.withLock({ $0 }) {
            failureCount.withLock { $0 += 1 }
            throw FeedError.unavailable("full")
        }
        files.withLock { $0[number] = bytes }
    }
    func remove(_ number: UInt64) { files.withLock { $0[number] = nil } }
}

@Suite("The feed's spool", .timeLimit(.minutes(20)))
struct FeedSpoolTests {
    @Test("A cluster's log that is cut during an outage loses only the scores of the flooding project")
    func cutDuringOutage() async throws {
        let (history, spool) = (InMemoryHistory(), InMemorySpool())
        let place = ClusterPlace(shardCount: 1, keep: .zero, checkpointAge: .seconds(2))
        var feed = NodeFeed(reader: history)
        // Each project may keep 500 bytes of scores.
        (feed.spool, feed.heldBytesMax) = (spool, 128 * 500)
        let member = place.member(1, feed: feed)
        let (node, quiet) = (member.node, LeaderboardKey(project: "quiet", id: "cup"))
        try await place.run(member) {
            try await place.pass { await holder(of: .a, among: [member]) != nil }
            for key in [.a, quiet] { _ = try await node.create(key, .points()) }
            try await place.pass { history.all.count == 2 }
            history.fail(with: .unavailable("away"))
            for _ in 0..<30 {
                try await node.add("ann")
                await place.pass(.milliseconds(500))
            }
            try await node.add("zoe", to: quiet)
            let removal = try await node.removeEntry(.a, user: Array("ann".utf8))
            spool.isFull.withLock { $0 = true }
            place.records.limit(byteCount: try await place.records.fill().byteCount * 100 / 88)
            try await place.pass { await node.historyLag()?["quiet"].isNearLimit == true }
            try await place.pass {
                if spool.failureCount.withLock({ $0 }) >= 2 { spool.isFull.withLock { $0 = false } }
                // Refused while the log has no room.
                _ = try? await node.add("bob")
                return place.records.firstPosition(of: ShardID(0))! > removal
            }
            place.records.limit(byteCount: nil)
            history.fail(with: nil)
            try await place.pass { spool.numbers().isEmpty }
            try await place.pass { await node.feedStatus()?.waitingRecords == 0 }
        }
        #expect(history.all.count { $0.type == .entryRemoved } == 1)
        #expect(history.all.count { $0.type == .scoreChanged && $0.user == "zoe" } == 1)
        let gaps = try await history.gaps()
        #expect(Set(gaps.map(\.gap.project)) == ["p"])
    }

    @Test("Rare events survive damage to the spool of the node that cut the log")
    func secondCopy() async throws {
        let history = InMemoryHistory()
        let place = ClusterPlace(shardCount: 1, keep: .zero, checkpointAge: .seconds(2))
        let spools = [InMemorySpool(), InMemorySpool()]
        let members = spools.enumerated().map { index, spool in
            var feed = NodeFeed(reader: history)
            feed.spool = spool
            return place.member(UInt64(index + 1), feed: feed)
        }
        try await place.run(members) {
            await place.pass(.seconds(10))
            try await place.pass { await holder(of: .a, among: members) != nil }
            let owner = try #require(await holder(of: .a, among: members))
            _ = try await owner.node.create(.a, .points())
            try await place.pass { history.all.count == 1 }
            history.fail(with: .unavailable("away"))
            for _ in 0..<30 { try await owner.node.add("ann") }
            let removal = try await owner.node.removeEntry(.a, user: Array("ann".utf8))
            place.records.limit(byteCount: try await place.records.fill().byteCount * 100 / 88)
            try await place.pass {
                _ = try? await owner.node.add("bob")
                return place.records.firstPosition(of: ShardID(0))! > removal
            }
            place.records.limit(byteCount: nil)
            let lost = spools[Int(owner.id.number) - 1]
            for number in lost.numbers() { try lost.write([], as: number) }
            history.fail(with: nil)
            try await place.pass { await owner.node.feedStatus()?.waitingRecords == 0 }
        }
        #expect(history.all.count { $0.type == .entryRemoved } == 1)
        #expect(try await history.gaps() == [])
    }
}
