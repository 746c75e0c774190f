import Leaderboards
import NodeCalls
import RedisProtocol
import ShardEngine
import ShardModel
import TestSupport
import Testing

@testable import RedisFrontend

/// `LaureldTests/Redis` compares their replies with Redis, and runs many at once.
@Suite("Transactions with keys in several shards")
struct CrossingTests {
    private static let transactions: [[String]] = [
        ["ZINCRBY day0 1 ann", "ZINCRBY week1 1 ann", "HINCRBY ann2 games 1", "ZINCRBY day0 1 ann", "ZCARD day0"],
        ["RENAME day0 week1"],
        ["RENAMENX day0 last2", "ZADD day0 1 new", "RENAMENX week1 last2"],
        ["RENAME ann2 bob0", "RENAME text1 text2", "APPEND text2 !"],
        ["ZINCRBY day0 5 m1", "ZUNIONSTORE week1 2 week1 day0", "DEL day0 ann2", "ZINCRBY week1 1 m1"],
        [
            "COPY day0 copy1", "ZINCRBY copy1 1 m1", "ZRANGESTORE top2 copy1 0 150 REV",
            "ZINTERSTORE both0 2 top2 friends1",
        ],
        ["SMOVE friends1 foes2 m1", "SMOVE foes2 friends1 nobody", "SUNIONSTORE all0 friends1 foes2"],
        ["MSETNX one0 1 two1 2 one0 3", "INCR one0", "MSET two1 5 three2 6", "INCR three2"],
        ["ZMPOP 3 none2 day0 week1 MIN COUNT 2", "BZPOPMAX none2 week1 0"],
        // Long ones.
        ["DEL day0"] + (0..<90).map { "ZINCRBY day0 1 m\($0 % 7)" },
        (0..<4).map { "APPEND text\($0) \(String(repeating: "x", count: 2500))" } + ["RENAME day0 week1"],
    ]

    private func prepared(shards count: Int = 3) async throws -> MortalShards {
        let shards = MortalShards(count: count)
        for part in 0..<3 {
            let entries = (0..<80).map { "\($0 % 9) m\(part * 80 + $0)" }.joined(separator: " ")
            try await shards.transaction(["ZADD day0 \(entries)"])
            try await shards.transaction(["APPEND text1 \(String(repeating: "\(part)", count: 3000))"])
        }
        for line in [
            "ZADD week1 7 m1 8 ann", "HSET ann2 games 1", "SADD friends1 m1 m7 m8", "EXPIREAT day0 4000000000",
        ] {
            try await shards.transaction([line])
        }
        return shards
    }

    @Test(
        "Wherever a node dies, and those that go on after it, all of it is done once, or nothing",
        arguments: transactions)
    func deaths(transaction: [String]) async throws {
        let twin = try await prepared(shards: 1)
        let (before, replies, after) = (twin.contents, try await twin.transaction(transaction), twin.contents)
        #expect(before != after && !replies.contains("-"))
        var (chance, hasSeenPart) = (SplitMix64(seed: 1), false)
        for steps in 0... {
            let shards = try await prepared()
            var answer = ""
            let hasDied = try await shards.run(dyingAfter: steps) { answer = try await shards.transaction(transaction) }
            let isUntouched = shards.contents == before
            if !isUntouched, shards.contents != after { hasSeenPart = true }
            for life in [chance.below(12), chance.below(24), .max] {
                _ = await shards.run(dyingAfter: life) { await shards.finish(shards.wait(.seconds(6))) }
            }
            #expect(answer == replies || answer.hasPrefix("-"), "after \(steps) steps")
            #expect(
                shards.contents == after || (answer != replies && isUntouched && shards.contents == before),
                "after \(steps) steps")
            // Nothing hidden is left for ever.
            #expect(
                shards.wait(.seconds(8 * 24 * 3600)) + shards.wait(.seconds(3600)) == [] && shards.isAtRest,
                "after \(steps) steps")
            #expect(
                shards.holdings.entries
                    == shards.contents.values.reduce(0) { $0 + ($1.kind == .sortedSet ? $1.count : 0) })
            if !hasDied { break }
        }
        #expect(hasSeenPart, "without a finisher, some death leaves a part")
    }

    @Test("Wherever a node dies, an MSET beyond the plan sets no key", arguments: ["MSET", "MSETNX"])
    func refusedStrings(command: String) async throws {
        let text = String(repeating: "x", count: 1200)
        for steps in 0... {
            let shards = MortalShards(count: 3)
            for id in ["a0", "b1"] {
                shards.change(beside: id) { shard, _, _ in
                    shard.quotas.follow(budgets: { _ in Budget(PlanLimits(storedBytesMax: 2400)) }, tallies: nil)
                }
            }
            let hasDied = try await shards.run(dyingAfter: steps) {
                try await shards.transaction(["INCR c2", "\(command) a0 \(text) b1 \(text)", "INCR d2"])
            }
            await shards.finish(shards.wait(.seconds(6)))
            let keys = shards.contents.keys.sorted()
            #expect(keys == ["c2", "d2"] || (keys.isEmpty && hasDied), "after \(steps) steps")
            if !hasDied { break }
        }
    }

    @Test("Wherever a script's node dies, new owners show all of its writes or none, or make readers wait")
    func scriptDeaths() async throws {
        let (keys, writes) = (["a0", "b1", "c2"], ["INCR a0", "INCR b1", "INCR c2"])
        var hasSeenPart = false
        for steps in 0... {
            let shards = MortalShards(count: 3)
            let hasDied = try await shards.run(dyingAfter: steps) {
                try await shards.transaction(writes, isScripted: true)
            }
            shards.changeOwners()
            let unwritten = keys.filter { shards.contents[$0] == nil }
            let hasBegun = unwritten != keys
            if hasBegun, !unwritten.isEmpty { hasSeenPart = true }
            #expect(!hasBegun || unwritten == keys.filter { shards.isBarred($0) }, "after \(steps) steps")
            await shards.finish(shards.wait(.seconds(6)))
            #expect(!shards.hasHolds, "after \(steps) steps")
            let next = try await shards.transaction(writes)
            #expect(next == ":2 :2 :2" || (next == ":1 :1 :1" && !hasBegun), "after \(steps) steps")
            if !hasDied { break }
        }
        #expect(hasSeenPart)
    }

    @Test("One that ends well leaves nothing to wait for", arguments: transactions)
    func tidiness(transaction: [String]) async throws {
        let shards = try await prepared()
        try await shards.transaction(transaction)
        let byteCount = shards.holdings.storedBytes
        #expect(!shards.hasHolds && shards.wait(.seconds(8 * 24 * 3600)) + shards.wait(.seconds(3600)) == [])
        #expect(shards.holdings.storedBytes == byteCount, "nothing was left to expire")
    }

    @Test("A long one in an old backup is finished, and its project waits for that")
    func oldBackup() async throws {
        let shards = MortalShards(count: 1)
        _ = try await shards.run(dyingAfter: 7) {
            try await shards.transaction((0..<200).map { "ZINCRBY day0 1 m\($0)" })
        }
        #expect((1..<200).contains(shards.contents["day0"]?.count ?? 0))
        let intents = shards.wait(.seconds(30 * 24 * 3600))
        #expect(shards.hasHolds)
        await shards.finish(intents)
        #expect(!shards.hasHolds)
        #expect(try await shards.transaction(["ZCOUNT day0 1 1"]) == ":200")
    }

    @Test("What is written after a death in the middle of RENAME stays")
    func writeAfterDeath() async throws {
        let shards = try await prepared()
        _ = try await shards.run(dyingAfter: 6) { try await shards.transaction(["RENAME day0 week1"]) }
        let intents = shards.wait(.seconds(6))
        #expect(try await shards.transaction(["ZADD day0 1 late", "ZCARD week1"]) == ":1 :2")
        await shards.finish(intents)
        #expect(try await shards.transaction(["ZCARD day0", "ZCARD week1"]) == ":1 :240")
    }

    @Test("A write that comes in while the holds have lapsed isn't overwritten", arguments: [[], ["INCR other2"]])
    func lapse(more: [String]) async throws {
        for steps in 0... {
            let shards = try await prepared()
            let wasInterrupted = try await shards.run(interruptedAfter: steps, by: "ZINCRBY week1 100 ann") {
                let replies = try await shards.transaction(["ZUNIONSTORE week1 2 week1 day0"] + more)
                #expect(replies.hasPrefix(":241"))
            }
            guard wasInterrupted else { return #expect(steps > 8) }
            #expect(
                try await shards.transaction(["ZSCORE week1 ann", "ZSCORE week1 m1"]) == "$3 108 $1 8",
                "after \(steps) steps")
        }
    }

    @Test("An MSET sets all keys or none if the plan fills while its holds have lapsed", arguments: ["MSET", "MSETNX"])
    func lapsedStrings(command: String) async throws {
        let text = String(repeating: "x", count: 1200)
        for steps in 0... {
            let shards = MortalShards(count: 3)
            shards.change(beside: "b1") { shard, _, _ in
                shard.quotas.follow(budgets: { _ in Budget(PlanLimits(storedBytesMax: 2400)) }, tallies: nil)
            }
            let wasInterrupted = try await shards.run(interruptedAfter: steps, by: "SET other1 \(text)") {
                try await shards.transaction(["\(command) a0 1 b1 \(text)"])
            }
            let count = ["a0", "b1"].count { shards.contents[$0] != nil }
            #expect(count == 2 || (count == 0 && wasInterrupted), "after \(steps) steps")
            if !wasInterrupted { break }
        }
    }

    @Test("A command that has failed isn't tried again on what later ones have left")
    func failedPiece() async throws {
        for steps in 0... {
            let shards = try await prepared()
            let hasDied = try await shards.run(dyingAfter: steps) {
                try await shards.transaction(["ZUNIONSTORE week1 2 day0 ann2", "DEL ann2 text1"])
            }
            await shards.finish(shards.wait(.seconds(6)))
            #expect(shards.contents["week1"]?.count == 2, "after \(steps) steps")
            if !hasDied { break }
        }
    }

    @Test("A copy's bans arrive together with its members, or not at all")
    func bansOfCopy() async throws {
        let banned = stride(from: 0, to: 240, by: 40).map { Array("m\($0)".utf8) }
        for steps in 0... {
            let shards = try await prepared()
            shards.change(beside: "day0") {
                $0.adoptions.inherit(banned.map(HidingCause.init(banOf:)), under: $1, into: &$2)
            }
            let hasDied = try await shards.run(dyingAfter: steps) { try await shards.transaction(["COPY day0 copy1"]) }
            let inherited = shards.change(beside: "copy1") { shard, key, _ in
                banned.filter { shard.adoptions.hides($0, under: key) }
            }
            #expect(inherited == (hasDied && shards.contents["copy1"] == nil ? [] : banned), "after \(steps) steps")
            if !hasDied { break }
        }
    }

    @Test("A set that was on its way goes in the end, even if nobody finishes its RENAME")
    func orphan() async throws {
        let shards = try await prepared()
        _ = try await shards.run(dyingAfter: 6) { try await shards.transaction(["RENAME day0 week1"]) }
        #expect(shards.holdings.entries > 240)
        _ = shards.wait(.seconds(8 * 24 * 3600))
        #expect(shards.holdings.entries == 2)
    }

    @Test("What is too large is refused at once")
    func refusals() async throws {
        let shards = try await prepared()
        let (before, long) = (shards.contents, String(repeating: "x", count: 5000))
        #expect(
            try await shards.transaction(["SET a0 1", "SET b1 \(long + long)"]).hasPrefix("-ERR one command can change")
        )
        // Each key would get a footprint.
        let pairs = (0..<60).map { "key\($0) ''" }.joined(separator: " ")
        #expect(try await shards.transaction(["MSETNX \(pairs)"]).hasPrefix("-ERR one command can change"))
        #expect(shards.contents == before)
        #expect(try await shards.transaction(["ZINTERSTORE both2 2 day0 week1"]) == ":1")
    }

    @Test("Steps are read back as they were written, and damaged ones never trap")
    func messages() throws {
        let key = LeaderboardKey(project: "p", id: "a")
        let commands = CommandsRequest(
            project: "p", version: .v3, [try PreparedCommand(arguments("get a"), project: "p")])
        var contents = KeyContents(kind: .sortedSet, count: 2, deadline: Timestamp(seconds: 1), next: 7)
        contents.add(ScoredMember(member: [1], score: 1.5))
        let part = CrossingStep.Part(contents: contents, isFirst: true, isLast: false, isMoved: true)
        var (last, withOrigins) = (part, part)
        last.causes = [HidingCause(banOf: [1]), HidingCause(banOf: [2, 3])]
        withOrigins.causes = last.causes + [.concealment]
        let scopes: [CrossingStep.Scope] = [.outline, .all, .members([[1], []]), .range(commands), .aside(3)]
        let actions: [CrossingStep.Action] =
            [
                .intend([1]), .hold(watched: [key: .absent(lastDeleted: 1)], isCareful: true),
                .run(commands, [nil, 4]),
                .store(part, 5), .store(last, nil), .setAside(1), .putBack(2), .dropAside(3), .dropIntent,
                .dropFootprints, .release, .store(withOrigins, nil),
                .renew, .skip(6), .admit(commands, .deleted), .intendPart([1], index: 2, isLast: true),
                .runPart(commands, [4]),
                .renewIntent, .commit(commands, [4]), .lock, .unlock, .survey,
            ] + scopes.map { .read($0, cursor: 1, byteCount: 2) }
        var chance = SplitMix64(seed: 2)
        for step in actions.map({ CrossingStep(crossing: 1, holder: 2, keys: [key], action: $0, released: [key]) }) {
            #expect(try CrossingStep.decode(step.encoded) == step)
            for _ in 0..<200 {
                var bytes = step.encoded
                bytes[chance.below(bytes.count)] = chance.pick([0, 1, 4, 0x7F, 0xFF])
                _ = try? CrossingStep.decode(bytes)
            }
        }
        let answer = CrossingAnswer(replies: CommandReplies([.ok]), contents: contents, done: [1, 9], hasIntent: true)
        #expect(try CrossingAnswer.decode(answer.encoded) == answer)
        // Intents are stored.
        #expect(CrossingIntent(crossing: 1, commands: commands).encoded == [1, 0, 0, 0, 0, 0, 0, 0] + commands.encoded)
    }
}
