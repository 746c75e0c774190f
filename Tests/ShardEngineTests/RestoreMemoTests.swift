import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

@Suite("What a shard remembers for partial restores")
struct RestoreMemoTests {
    private let ann = Array("ann".utf8)
    private let definition = LeaderboardDefinition(columns: [Examples.column()])

    private func perform(_ step: RestoreStep, _ harness: ShardHarness) throws -> Refusal? {
        let key = ErasureList.key(of: "p")
        try harness.load(harness.shard.partialRestore.missing(for: step, of: key, at: harness.now))
        defer { harness.commit() }
        return harness.command { shard, record throws(Refusal) in
            try shard.partialRestore.perform(step, of: key, unpacked: nil, seed: 1, into: &record)
        }.refusal
    }

    @Test("Erasures wait for a lock until it expires, and leave the list after 400 days")
    func erasures() throws {
        let harness = Examples.harness(definition)
        let holdings = harness.shard.usage(of: "p").holdings
        #expect(try perform(.listErasure(user: ann), harness) == nil)
        #expect(try perform(.lockErasures(count: 1, until: harness.now.advanced(by: .seconds(60))), harness) == nil)
        harness.checkpoint()
        try harness.restart()
        #expect(try perform(.listErasure(user: ann), harness) == .objection(.busy))
        harness.now = harness.now.advanced(by: .seconds(401 * 86_400))
        #expect(try perform(.listErasure(user: ann), harness) == nil)
        let page = harness.shard.erasureLog.erasures(of: "p", from: 0)
        #expect(page.entries.count == 1 && page.next == 2)
        #expect(harness.shard.usage(of: "p").holdings == holdings)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("A full list of erasures drops its oldest, and says up to when")
    func fullList() throws {
        var log = Shard(id: ShardID(0)).erasureLog
        log.entryCountMax = 4
        let times = (0..<10).map { Examples.start.advanced(by: .seconds($0)) }
        for (number, time) in times.enumerated() {
            var record = log.shard.makeRecord(at: time)
            try log.listErasure(of: [UInt8(number)], .complete, in: "p", into: &record)
        }
        var list = ErasureList()
        let page = log.erasures(of: "p", from: 0)
        list.add(page)
        #expect(page.entries.map(\.at) == Array(times[6...]))
        #expect(list.hasGap(from: times[6]) && !list.hasGap(from: times[7]))
    }

    @Test("A long list of erasures is billed, but takes no room from scores")
    func billedList() throws {
        let shard = Shard(id: ShardID(0))
        for number in 0..<9000 {
            var record = shard.makeRecord(at: Examples.start)
            try shard.erasureLog.listErasure(of: Array("\(number)".utf8), .complete, in: "p", into: &record)
        }
        #expect(shard.usage(of: "p").holdings.storedBytes > 100_000)
        #expect(shard.usageOfAll.first?.usage == shard.usage(of: "p"))
        #expect(shard.account(of: "p").charged.storedBytes == 0)
        let last = shard.erasureLog.lastErasures(of: "p")
        #expect(last.entries.count == ErasureList.pageCountMax && last.next == 9000)
    }

    @Test("Beyond the limit of tombstones, commitments are unknown rather than absent")
    func overflow() throws {
        let shard = Shard(id: ShardID(0))
        var record = shard.makeRecord(at: Examples.start)
        func createBanAndDelete(_ record: inout RecordBuilder) throws {
            _ = try shard.create(Examples.key, definition, seed: 1, into: &record)
            let leaderboard = try shard.resident(Examples.key, at: Examples.start)
            shard.setMarks(HidingReason.leaderboard.rawValue, of: ann, on: leaderboard, into: &record)
            try shard.delete(Examples.key, into: &record)
        }
        try createBanAndDelete(&record)
        let stored = try #require(shard.tombstones.commitments(of: Examples.key, from: Examples.start)?.first)
        #expect(stored.banned == [IDHash(of: ann)] && stored.bannedNames == nil)
        for number in 1..<Tombstones.tombstoneCountMax {
            let memo = DeletedLeaderboard(
                LeaderboardKey(project: "p", id: "b\(number)"), deletedAt: Examples.start, expiresAt: .never,
                entryCount: TombstoneKind.deletion.rawValue)
            _ = shard.tombstones.create(memo, into: &record)
        }
        for _ in 0..<3 { try createBanAndDelete(&record) }
        #expect(shard.leaderboardCount == Tombstones.tombstoneCountMax + 1)
        #expect(shard.tombstones.commitments(of: Examples.key, from: Examples.start)?.count == nil)
    }
}
