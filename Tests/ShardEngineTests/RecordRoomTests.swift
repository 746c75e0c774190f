import Leaderboards
import Testing

@testable import ShardEngine
@testable import ShardModel

/// Commands with the longest names and texts, in short records.
@Suite("Room in a record")
struct RecordRoomTests {
    private let key = Examples.key
    private let room = RecordRoom.small
    private let dimensions = ["a", "b", "c", "d"].map { long($0, 64) }

    private func user(_ number: Int) -> String { long("u\(number)", 255) }

    private func harness(windowCount: Int = 8, rewardCount: Int = 0) -> ShardHarness {
        let windows = (0..<windowCount).map { WindowDefinition(name: long("w\($0)", 64), schedule: .every(.daily)) }
        var definition = LeaderboardDefinition(
            columns: (0..<5).map { Examples.column(long("c\($0)", 64)) }, windows: windows, dimensions: dimensions,
            runDimensions: Set(dimensions))
        definition.contest.rewards = (0..<rewardCount).map { number in
            var reward = Reward(name: long("r\(number)", 64), window: windows[0].name)
            (reward.rank, reward.prize) = (100 + number, Array(long("prize", Reward.prizeByteCountMax).utf8))
            return reward
        }
        var settings = ShardSettings()
        settings.records = room
        return Examples.harness(definition, settings: settings)
    }

    /// - Parameter value: of all run dimensions
    private func run(of user: String, _ value: Int? = nil, line: Int = 0) -> Entrant {
        Entrant(
            user: user, score: Array(repeating: .integer(1), count: 5), metadata: long("m", 1024),
            attributes: dimensions.compactMap { name in value.map { (name, long("v\($0)", 64)) } }, line: UInt64(line))
    }

    /// Submits the rest until all have outcomes, as a node does.
    @discardableResult
    private func submit(_ entrants: [Entrant], upload: String? = nil, to harness: ShardHarness) throws
        -> [SubmissionOutcome]
    {
        var outcomes: [SubmissionOutcome] = []
        while outcomes.count < entrants.count {
            outcomes += try harness.submit(SubmissionBatch(Array(entrants[outcomes.count...])), upload: upload)
            harness.commit()
        }
        return outcomes
    }

    /// Repeats a command while it is put off, as a node does. Returns the number of attempts.
    private func attempts(in harness: ShardHarness, _ body: (Shard, inout RecordBuilder) throws(Refusal) -> Void) throws
        -> Int
    {
        for count in 1...64 {
            let result = harness.command { shard, record throws(Refusal) -> Bool in
                do throws(Refusal) { try body(shard, &record) } catch { if !record.isPutOff { throw error } }
                return !record.isPutOff
            }
            harness.commit()
            if try result.get() { return count }
        }
        throw room.refusal
    }

    private func expectSoundLog(_ harness: ShardHarness) throws {
        #expect(harness.payloads.allSatisfy { $0.count <= room.byteCountMax })
        #expect(try harness.replayed().stateHash() == harness.shard.stateHash())
    }

    @Test("A batch is spread over records that leave room for other requests", arguments: [String?.none, "upload"])
    func batch(upload: String?) throws {
        let harness = harness()
        let outcomes = try submit((1...30).map { run(of: user($0), $0, line: $0) }, upload: upload, to: harness)
        #expect(outcomes.allSatisfy { $0.isAccepted })
        #expect(try harness.top().count == 30)
        #expect(harness.payloads.allSatisfy { $0.count < room.pendingByteCountMax })
        try expectSoundLog(harness)
    }

    @Test("The longest score and the longest closing stay within their bounds")
    func bounds() throws {
        let harness = harness(rewardCount: Reward.countMax)
        try submit([run(of: user(0), 0)], to: harness)
        #expect(try #require(harness.payloads.last).count < room.scoreByteCountMax)
        try submit((1...FeedEvent.End.firstCountMax).map { run(of: user($0)) }, to: harness)
        let whole = try #require(harness.shard.inMemory(key))
        _ = harness.command { shard, record in shard.close(whole.seasons[0], of: whole, into: &record) }
        harness.commit()
        #expect(try #require(harness.payloads.last).count + room.scoreByteCountMax < room.closingByteCountMax)
    }

    @Test(
        "A score that has many seasons to close first is put off, and counts once", arguments: [String?.none, "upload"])
    func closings(upload: String?) throws {
        let harness = harness()
        try submit((1...FeedEvent.End.firstCountMax).map { run(of: user($0)) }, to: harness)
        var late = [run(of: "ann", 1, line: 1), run(of: "bob", 1, line: 2)]
        for index in late.indices { late[index].at = harness.now }
        harness.now = harness.now.advanced(by: .seconds(86_400))
        let count = harness.payloads.count
        #expect(try submit(late, upload: upload, to: harness).map(\.status) == [.accepted, .accepted])
        #expect(harness.payloads.count > count + 1)
        try expectSoundLog(harness)
    }

    @Test("An atomic submission logs no more than it reserves, and one that fits no record changes nothing")
    func atomic() throws {
        let harness = harness()
        let whole = try #require(harness.shard.inMemory(key))
        func decide(_ count: Int) -> Result<(logged: Int, reserved: Int), Refusal> {
            let batch = SubmissionBatch((0..<count).map { run(of: user($0), $0) })
            defer { harness.commit() }
            return harness.command { shard, record throws(Refusal) in
                let (start, reserved) = (record.byteCount, shard.byteCount(toEnter: batch, in: whole, &record))
                _ = try shard.jointSubmitter.decide(
                    Transaction(startedAt: record.time, number: 1), batch, in: key, for: [], into: &record)
                return (record.byteCount - start, reserved)
            }
        }
        #expect(decide(30).refusal == room.refusal)
        #expect(harness.payloads.count == 1)
        let (logged, reserved) = try decide(10).get()
        #expect(logged <= reserved && reserved < logged / 2 * 3)
        try expectSoundLog(harness)
    }

    @Test(
        "A player in more parts than a record has room for is hidden, shown, and removed or erased",
        arguments: [false, true])
    func everywhere(erases: Bool) throws {
        let harness = harness(windowCount: 0)
        let name = Array(user(0).utf8)
        try submit((0..<260).map { run(of: user(0), $0) }, to: harness)
        let parts = harness.shard.levelNumbers(of: try #require(harness.shard.inMemory(key)))
        func all() -> [Leaderboard] { parts.map(harness.shard.residentLeaderboard) }
        for isHidden in [true, false] {
            let count = try attempts(in: harness) { shard, record throws(Refusal) in
                try shard.setHidden(isHidden, key, user: name, into: &record)
            }
            #expect(count > 1)
            #expect(all().allSatisfy { $0.allTime.visibleCount == (isHidden ? 0 : 1) })
        }
        let count = try attempts(in: harness) { shard, record throws(Refusal) in
            guard erases else { return try shard.removeEntry(key, user: name, into: &record) }
            _ = try shard.erase(key, user: name, into: &record)
        }
        #expect(count > 1)
        #expect(try harness.top().isEmpty && all().allSatisfy { $0.allTime.count == 0 })
        try expectSoundLog(harness)
    }

    @Test("A test clock for more parts than fit is refused before anything changes")
    func clock() throws {
        let harness = harness()
        try submit((0..<80).map { run(of: "ann", $0) }, to: harness)
        let before = harness.shard.stateHash()
        let result = harness.command { shard, record throws(Refusal) in
            try shard.setClock(of: key, to: nil, advancedBy: .seconds(1), into: &record)
        }
        #expect(result.refusal == room.refusal)
        #expect(harness.shard.stateHash() == before)
    }
}

private func long(_ start: String, _ count: Int) -> String {
    start + String(repeating: "_", count: count - start.count)
}
