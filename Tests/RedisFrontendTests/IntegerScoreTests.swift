import Leaderboards
import ShardEngine
import NIOCore
import ShardModel
import Testing

@testable import RedisFrontend

/// Columns can have 64-bit integers, which doubles can't all represent.
@Suite("Scores beyond 2^53")
struct IntegerScoreTests {
    private static let large = "9007199254740993"

    /// Leaderboards `best` and `total` with integers, `decimals`, and the plain set `plain`.
    private func run(
        version: Int = 2, order: Column.Order = .descending, _ body: (TestClient) async throws -> Void
    ) async throws {
        let shards = HandShards()
        var record = shards.shards[0].makeRecord(at: shards.now)
        for (id, type, combining) in [
            ("best", Column.ValueType.integer, Column.Operator.best), ("total", .integer, .sum),
            ("runs", .integer, .count), ("decimals", .decimal, .latest), ("latest", .integer, .latest),
        ] {
            let column = Column(name: "points", type: type, order: order, operator: combining)
            _ = try shards.shards[0].create(
                LeaderboardKey(project: "p", id: id), LeaderboardDefinition(columns: [column]), seed: 1, into: &record)
        }
        try await TestClient.connect(to: shards) { client in
            if version == 3 {
                try await client.send("HELLO 3")
                _ = try await client.reply()
            }
            try await body(client)
        }
    }

    /// Sends the commands one by one and checks their replies.
    private func expect(_ client: TestClient, _ conversation: [(line: String, reply: String)]) async throws {
        for (line, expected) in conversation {
            try await client.send(line)
            let reply = try await client.reply()
            #expect(reply == expected, "\(line)")
        }
        // The same as a pipeline, which runs the commands together.
        try await client.send(conversation.map(\.line).filter { $0.hasPrefix("ZSCORE") })
        let replies = conversation.filter { $0.line.hasPrefix("ZSCORE") }.map(\.reply)
        #expect(try await client.reply() == replies.joined(separator: " "))
    }

    @Test("Scores are returned as they were entered", arguments: [Column.Order.ascending, .descending])
    func exact(order: Column.Order) async throws {
        let (large, larger) = (Self.large, "9007199254740994")
        let first = order == .descending ? larger : large
        try await run(order: order) { client in
            try await expect(
                client,
                [
                    ("ZADD total \(large) ann", ":1"), ("ZSCORE total ann", "$16 \(large)"),
                    ("ZINCRBY total 1 ann", "$16 \(larger)"), ("ZADD total INCR -1 ann", "$16 \(large)"),
                    ("ZADD total CH \(larger) bob", ":1"), ("ZSCORE total ann", "$16 \(large)"),
                    ("ZMSCORE total ann bob", "*2 $16 \(large) $16 \(larger)"),
                    ("ZRANGE total 0 -1 WITHSCORES", "*4 $3 ann $16 \(large) $3 bob $16 \(larger)"),
                    ("ZRANK total ann WITHSCORE", "*2 :0 $16 \(large)"),
                    ("ZSCAN total 0", "*2 $1 0 *4 $3 ann $16 \(large) $3 bob $16 \(larger)"),
                    ("ZADD best \(large) ann", ":1"),
                    ("ZADD best CH \(larger) ann", order == .descending ? ":1" : ":0"),
                    ("ZSCORE best ann", "$16 \(first)"), ("ZPOPMAX total", "*2 $3 bob $16 \(larger)"),
                    ("ZADD total 9223372036854775807 max", ":1"), ("ZSCORE total max", "$19 9223372036854775807"),
                    ("ZADD total -9223372036854775808 min", ":1"), ("ZSCORE total min", "$20 -9223372036854775808"),
                ])
        }
    }

    @Test(
        "Ranges by score distinguish neighbours that are the same double",
        arguments: [Column.Order.ascending, .descending])
    func ranges(order: Column.Order) async throws {
        try await run(order: order) { client in
            try await client.send("ZADD total 9007199254740992 a 9007199254740993 b 9007199254740994 c")
            #expect(try await client.reply() == ":3")
            try await expect(
                client,
                [
                    ("ZCOUNT total \(Self.large) \(Self.large)", ":1"), ("ZCOUNT total (\(Self.large) +inf", ":1"),
                    ("ZCOUNT total -inf (\(Self.large)", ":1"), ("ZCOUNT total 9007199254740992.5 +inf", ":2"),
                    ("ZCOUNT total (9007199254740992.5 9007199254740993.5", ":1"), ("ZCOUNT total 1e300 inf", ":0"),
                    ("ZRANGEBYSCORE total \(Self.large) \(Self.large)", "*1 $1 b"),
                    ("ZRANGE total \(Self.large) 0 BYSCORE REV", "*2 $1 b $1 a"),
                    ("ZREMRANGEBYSCORE total \(Self.large) \(Self.large)", ":1"), ("ZCARD total", ":2"),
                    ("ZSCORE total b", "$-1"),
                ])
        }
    }

    @Test("In version 3 a score is a double if that is exact, and otherwise a bulk string")
    func version3() async throws {
        try await run(version: 3) { client in
            try await expect(
                client,
                [
                    ("ZADD total \(Self.large) ann 4 bob 9007199254740994 eve", ":3"), ("ZSCORE total bob", ",4"),
                    ("ZSCORE total eve", ",9007199254740994"), ("ZSCORE total ann", "$16 \(Self.large)"),
                    (
                        "ZRANGE total 0 -1 WITHSCORES",
                        "*3 *2 $3 bob ,4 *2 $3 ann $16 \(Self.large) *2 $3 eve ,9007199254740994"
                    ),
                ])
        }
    }

    @Test(
        "A score that isn't a 64-bit integer is refused and changes nothing",
        arguments: ["1.5", "1.00000000000000000000000001", "9223372036854775808", "inf", "1e19", "9007199254740992.5"])
    func refused(score: String) async throws {
        let denial = "-ERR the leaderboard's column doesn't accept this number"
        try await run { client in
            for line in [
                "ZADD total \(score) ann", "ZINCRBY total \(score) ann", "ZADD total INCR \(score) ann",
                "ZADD total 1 bob \(score) ann",
            ] {
                try await client.send(line)
                #expect(try await client.reply() == denial, "\(line)")
            }
            // A count column ignores the score; a decimal column accepts any finite one.
            let isFinite = score != "inf"
            try await client.send(
                "ZCARD total", "ZADD runs \(score) ann", "ZSCORE runs ann", "ZADD decimals \(score) ann")
            #expect(try await client.reply(lines: 5) == ":0 :1 $1 1 " + (isFinite ? ":1" : denial))
        }
    }

    @Test(
        "Entering the same score again counts as no change, whatever the column's type",
        arguments: ["latest", "decimals"])
    func enteredAgain(key: String) async throws {
        try await run { client in
            try await client.send(
                "ZADD \(key) CH 5 ann", "ZADD \(key) CH 5 ann", "ZADD \(key) CH 6 ann", "ZADD \(key) CH 5 ann")
            #expect(try await client.reply() == ":1 :0 :1 :1")
        }
    }

    @Test("A sum that is too large is refused")
    func overflow() async throws {
        try await run { client in
            try await client.send("ZADD total 9223372036854775807 ann", "ZINCRBY total 1 ann", "ZADD total INCR 1 ann")
            let denial = "-ERR the sum is out of range for the leaderboard's column"
            #expect(try await client.reply() == ":1 \(denial) \(denial)")
        }
    }

    @Test("Commands that convert scores to doubles refuse only scores that would change")
    func copies() async throws {
        try await run { client in
            try await client.send(
                "ZADD total 9007199254740992 ann", "COPY total a", "ZSCORE a ann", "ZINCRBY total 1 ann")
            #expect(try await client.reply(lines: 5) == ":1 :1 $16 9007199254740992 $16 \(Self.large)")
            for line in [
                "COPY total b", "ZRANGESTORE b total 0 -1", "ZUNIONSTORE b 1 total", "ZUNION 1 total WITHSCORES",
            ] {
                try await client.send(line)
                #expect(
                    try await client.reply().hasPrefix("-ERR a score of the leaderboard has more digits"), "\(line)")
            }
            try await client.send("ZINTERCARD 1 total", "EXISTS b")
            #expect(try await client.reply() == ":1 :0")
        }
    }

    @Test(
        "A decimal column accepts whole numbers of any size and notation, like a plain set",
        arguments: ["decimals", "plain"])
    func decimals(key: String) async throws {
        try await run { client in
            for (score, kept) in [
                ("9007199254740993", "9007199254740992"), ("123456789012345678901234567890", "1.2345678901234568e+29"),
                ("0x10", "16"), ("1e3", "1000"), ("+5", "5"), ("007", "7"),
            ] {
                try await client.send("ZADD \(key) \(score) m", "ZSCORE \(key) m", "DEL none", "ZREM \(key) m")
                #expect(try await client.reply(lines: 5) == ":1 $\(kept.utf8.count) \(kept) :0 :1", "\(score)")
            }
        }
    }
}
