import Leaderboards
import ShardEngine
import Randomness
import ShardModel
import Testing

/// What contests leave in the log and in checkpoints. `Tests/API` compares their answers with a twin.
@Suite("Stored contests")
struct ContestTests {
    private static let key = Examples.key

    /// Has every rule.
    private static var definition: LeaderboardDefinition {
        var definition = LeaderboardDefinition(
            columns: [Examples.column("points", .integer, .descending, .sum)],
            windows: [WindowDefinition(name: "day", schedule: .every(CalendarCycle(.day)))],
            dimensions: ["clan", Tournament.cohortDimension])
        var (tournament, leagues) = (Tournament(window: "day"), Leagues(names: ["low", "high"]))
        (leagues.promoted, leagues.demoted, leagues.idleSeasons) = (1, 1, 2)
        (tournament.attempts, tournament.cohortSize, tournament.leagues) = (3, 4, leagues)
        var (reward, group) = (Reward(name: "gold", window: "day"), GroupRule(dimension: "clan"))
        (reward.rank, reward.prize, group.switchesNextSeason) = (2, Array("{}".utf8), true)
        definition.contest.tournament = tournament
        definition.contest.rewards = [reward]
        definition.contest.groups = [group]
        definition.contest.builds.refused = ["1.0"]
        return definition
    }

    /// Returns whether it was done.
    private func claim(_ user: [UInt8], in harness: ShardHarness) throws -> Bool {
        let board = BoardSelector(window: "day", season: BoardSelector.previousSeason)
        _ = try? harness.top(board)
        return harness.command { shard, record throws(Refusal) in
            try shard.paying.claim(Self.key, board, for: user, requestKey: nil, into: &record)
        }.refusal == nil
    }

    private func groups(of harness: ShardHarness) throws -> [GroupPage] {
        try harness.load(harness.shard.missing(for: Self.key))
        return try [BoardSelector(), BoardSelector(window: "day")].map {
            try harness.shard.groups.groups(Self.key, $0, at: 0..<10, now: harness.now)
        }
    }

    @Test("Replays and checkpoints lead to the same state, and leave no garbage", arguments: 0..<6)
    func history(seed: UInt64) throws {
        let harness = Examples.harness(Self.definition)
        var (chance, claimCount) = (SplitMix64(seed: seed), 0)
        for step in 0..<1200 {
            let name = "user-\(Int.random(in: 0..<40, using: &chance))"
            let (user, clan) = (Array(name.utf8), "clan-\(Int.random(in: 0..<4, using: &chance))")
            try harness.load(harness.shard.missing(for: Self.key))
            switch Int.random(in: 0..<100, using: &chance) {
            case 0..<2:
                _ = harness.command { shard, record throws(Refusal) in
                    try shard.setClock(of: Self.key, to: nil, advancedBy: .seconds(86400), into: &record)
                }
            case 2..<4:
                if harness.shard.isCheckpointing { harness.finishCheckpoint() } else { harness.beginCheckpoint() }
            case 4 where !harness.shard.isCheckpointing:
                let (hash, before) = (try harness.stateHash(), try groups(of: harness))
                try harness.restart()
                #expect(try harness.stateHash() == hash, "seed \(seed), step \(step)")
                #expect(try groups(of: harness) == before, "seed \(seed), step \(step)")
            case 5..<8:
                harness.shard.restAll()
                harness.shard.evictSealedSeasons()
                _ = harness.shard.evict(byteCount: .max)
            case 8..<10: _ = harness.removeEntry(of: name)
            case 10..<20:
                _ = harness.command { shard, record throws(Refusal) in
                    try shard.groups.setGroup(
                        GroupMembership(user: user, dimension: nil, group: Array(clan.utf8)), Self.key, into: &record)
                }
            case 20..<35: if try claim(user, in: harness) { claimCount += 1 }
            default: try harness.enter(name, .random(in: 0..<9, using: &chance), attributes: [("clan", clan)])
            }
            harness.commit()
            if harness.shard.isCheckpointing { _ = harness.storeSlice() }
        }
        if harness.shard.isCheckpointing { harness.finishCheckpoint() }
        #expect(claimCount > 10)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
        #expect(try harness.garbage() == [])
    }

    @Test("An ended season keeps its groups, except in older logs")
    func endedGroups() throws {
        let window = WindowDefinition(name: "day", schedule: .every(CalendarCycle(.day)), grace: .seconds(2 * 86400))
        var definition = LeaderboardDefinition(
            columns: Self.definition.columns, windows: [window], dimensions: ["clan"])
        definition.contest.groups = [GroupRule(dimension: "clan")]
        let harness = Examples.harness(definition)
        try harness.enter("ann", 1, attributes: [("clan", "owls")])
        harness.now = harness.now.advanced(by: .seconds(86400))
        try harness.enter("ann", 1, attributes: [("clan", "bees")])
        let ended = BoardSelector(window: "day", season: BoardSelector.previousSeason)
        let old = try ShardHarness(replaying: "unlocked-groups")
        for (harness, clan) in [(harness, "owls"), (old, "bees")] {
            let page = try harness.shard.groups.groups(Self.key, ended, at: 0..<10, now: harness.now)
            #expect(page.groups.map(\.name) == [Array(clan.utf8)])
        }
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("Rules, terms, notes, claims and memberships are stored as they always were")
    func bytes() throws {
        let (harness, ann) = (Examples.harness(Self.definition), Array("ann".utf8))
        harness.shard.limitWrites(toRevision: 3)
        var batch = SubmissionBatch([Entrant(user: "ann", score: [.integer(5)])])
        var submission = batch.submissions[0]
        batch.changeTerms(of: &submission) {
            ($0.build, $0.override, $0.condition) = ("1.1", .set, SubmissionTerms.Condition())
            $0.condition?.exists = false
        }
        batch.submissions = [submission]
        #expect(try harness.submit(batch)[0].status == .accepted)
        harness.commit()
        _ = harness.command { shard, record throws(Refusal) in
            try shard.groups.setGroup(
                GroupMembership(user: ann, dimension: nil, group: [0x61]), Self.key, into: &record)
            _ = try shard.setClock(of: Self.key, to: nil, advancedBy: .seconds(86400), into: &record)
        }
        #expect(try claim(ann, in: harness))
        harness.commit()
        #expect(try harness.payloads == RecordedLog("contest-revision-2").payloads)

        let old = try ShardHarness(replaying: "contest")
        old.checkpoint()
        let manifest = try #require(old.store.pieces.first { $0.kind == .leaderboardManifest })
        let stored = old.payloads + [try #require(old.store.bytes(of: manifest))]
        #expect(stored.map(StoredExamples.hex) == Self.golden)
    }

    @Test("Added leagues get numbers, up to a limit")
    func addedLeagues() throws {
        let harness = Examples.harness(Self.definition)
        try harness.enter("ann", 1)
        let refused = (UInt32(1)...400).first { version in
            var definition = Self.definition
            if version % 2 == 1 { definition.contest.tournament?.leagues?.names = ["lowest", "low", "high"] }
            defer { harness.commit() }
            return harness.command { shard, record throws(Refusal) in
                try shard.update(Self.key, definition, replacing: version, into: &record)
            }.refusal != nil
        }
        #expect(refused == 385)
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    @Test("An event moves, with or without a draft", arguments: [false, true])
    func movedEvent(hasDraft: Bool) throws {
        func event(hours: Int) -> LeaderboardDefinition {
            let until = Examples.start.advanced(by: .seconds(3600 * hours))
            let window = WindowDefinition(name: "cup", schedule: .fixed(from: Examples.start, until: until))
            return LeaderboardDefinition(columns: Self.definition.columns, windows: [window])
        }
        let harness = Examples.harness(event(hours: 1))
        try harness.enter("ann", 1)
        let result = harness.command { shard, record throws(Refusal) in
            if hasDraft {
                try shard.reranking.startDraft("r", of: Self.key, DraftPlan(rules: event(hours: 1)), into: &record)
            }
            _ = try shard.update(Self.key, event(hours: 2), replacing: hasDraft ? 2 : 1, into: &record)
        }
        harness.commit()
        #expect(result.refusal == nil)
        #expect(harness.shard.nextDeadline == Examples.start.advanced(by: .seconds(7200)))
        #expect(try harness.replayed().stateHash() == harness.stateHash())
    }

    private static let golden: [String] = [
        "010036c86da101000001010170016107000000000000000301000106706f696e747300010200010364617903555443000000"
            + "00000000000100010000000101010204636c616e06636f686f72740000000103312e30000103646179000000000004050001"
            + "02036c6f7704686967680101030104676f6c640364617903000001027b7d0104636c616e0000010000000000000000",
        "010036c86da101000015010401036461790a323032362d31302d32340008356ba101000000645b70a101000000645b70a101"
            + "00000c01010036c86da10100000a03616e6e0105000000000000000906636f686f72740131130103312e3101037365740100"
            + "010000000000000101050000000000000000010001000a323032362d31302d323401050000000000000001000001311c0100"
            + "0000057003616e6e011f0a323032362d31302d32340008356ba10100000036c86da1010000000201001c0100000014730364"
            + "61790a323032362d31302d32346f01000001070101036c6f77011c010000001373036461790a323032362d31302d32346b01"
            + "3101070101036c6f77011c010000001173036461790a323032362d31302d32346e01020101",
        "010036c86da10100001e0100000003616e6e04636c616e01610036c86da101000002010302000106706f696e747300010200"
            + "01036461790355544300000000000000000100010000000101010204636c616e06636f686f72740000000103312e30000103"
            + "64617900000000000405000102036c6f7704686967680101030104676f6c640364617903000001027b7d0104636c616e0000"
            + "01005c2605000000001801036461790a323032362d31302d323401405f1f368c01ffe3fb53e96fdb9f49d40103616e6e0105"
            + "000000000000001c010000001173036461790a323032362d31302d32347201110104676f6c640364617903000001027b7d1d"
            + "010000000a323032362d31302d323403616e6e04676f6c640364617903000001027b7d01010092ee72a101000000",
        "05010170016107000000000000000036c86da10100000036c86da10100000302000106706f696e7473000102000103646179"
            + "0355544300000000000000000100010000000101010204636c616e06636f686f72740000000103312e300001036461790000"
            + "0000000405000102036c6f7704686967680101030104676f6c640364617903000001027b7d0104636c616e000001005c2605"
            + "0000000001016101013101010201405f1f368c01ffe3fb53e96fdb9f49d4010301036461790a323032362d31302d32340008"
            + "356ba101000000645b70a101000000645b70a10100000101405f1f368c01ffe3fb53e96fdb9f49d401040001000000000105"
            + "449dc5bba5b07bf90957cc4daa9327ae",
    ]
}
