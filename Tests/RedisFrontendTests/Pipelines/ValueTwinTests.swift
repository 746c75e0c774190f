import ControlPlane
import Leaderboards
import NIOCore
import RedisProtocol
import ShardEngine
import ShardModel
import TestSupport
import Testing

@testable import RedisFrontend

@Suite("Direct commands on values compared with the general path")
struct ValueTwinTests {
    private static let keys = ["a", "b", "c", "d", "", "{t}player:0123456789abcdef", "schlüssel", "leaderboard"]

    @Test(
        "Random commands give the same replies, records, usage and state, also at the limits", arguments: UInt64(0)..<16
    )
    func twin(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let (direct, full) = (makeTwin(seed, isDirect: true), makeTwin(seed, isDirect: false))
        for _ in 0..<80 {
            let commands = (0...random.below(40)).map { _ in randomCommand(&random) }
            let watched = LeaderboardKey(project: "p", id: random.pick(Self.keys))
            let (time, expires) = (direct.shards.now.advanced(by: .milliseconds(random.below(900))), random.chance(4))
            let outcomes = [direct, full].map { twin in
                twin.shards.now = time
                var record = twin.shard.makeRecord(at: time)
                let expiredCount = expires ? twin.shard.doDueWork(into: &record) : 0
                let before = twin.shard.keyspace.fingerprint(of: watched, at: time)
                let replies = twin.replies(to: commands)
                return "\(replies) \(expiredCount) \(twin.shard.keyspace.fingerprint(of: watched, at: time) == before)"
            }
            try #require(outcomes[0] == outcomes[1], "seed \(seed): \(commands)")
            try #require(direct.shard.stateHash() == full.shard.stateHash(), "seed \(seed): \(commands)")
            try #require(direct.shard.usage(of: "p") == full.shard.usage(of: "p"), "seed \(seed): \(commands)")
        }
        #expect(direct.payloads == full.payloads)
        #expect(direct.directCount > 500)
    }

    @Test("They need the scope of the command table, and have the same cost")
    func scopes() throws {
        var (random, verbs) = (SplitMix64(seed: 1), Set<ValueVerb>())
        for _ in 0..<1000 {
            let words = randomCommand(&random).map { ArraySlice($0.utf8) }
            var (writer, parser, batch) = (ReplyWriter(), CommandParser(), CommandBatch())
            writer.array(Arguments(words))
            parser.append(writer.buffer)
            _ = try parser.next(into: batch)
            let command = batch.withContents { PipelineCommand.parse($1[0], in: $0)?.command }
            guard let command, command.kind == .value else { continue }
            verbs.insert(command.verb)
            let prepared = try PreparedCommand(Arguments(words), project: "p")
            #expect(command.cost == prepared.command.cost && command.isDirectWrite == prepared.isWrite)
            for scope in [Scopes.read, .write, .admin] {
                let rights = DirectRights(reads: scope == .read, writes: scope == .write, replaces: scope == .admin)
                #expect(rights.allow(command) == (prepared.name.definition.scopes == scope), "\(prepared.name)")
            }
        }
        #expect(verbs.count == Int(ValueVerb.expire.rawValue) + 1)
    }

    /// The seed's bits choose the protocol and the tight limits.
    private func makeTwin(_ seed: UInt64, isDirect: Bool) -> TwinShard {
        let records = seed & 2 == 0 ? RecordRoom() : RecordRoom(byteCountMax: 12_000)
        let twin = TwinShard(seed & 1 == 0 ? .v2 : .v3, isDirect: isDirect, records: records)
        if seed & 4 != 0 { twin.replyByteCountMax = 2000 }
        if seed & 8 != 0 {
            let used = twin.shard.usage(of: "p").holdings
            twin.shard.quotas.setBudgets { _ in Budget(PlanLimits(storedBytesMax: used.storedBytes + 5000), used: used)
            }
        }
        return twin
    }

    private func randomCommand(_ random: inout SplitMix64) -> [String] {
        let number = random.pick(["1", "2", "1", "900", "-7", "0", "01", "x", "", "9223372036854775807"])
        let length: Int? = random.chance(5) ? random.pick([126, 128, 2950 + random.below(30), 8170]) : nil
        // `String(repeating:count:)` would append one character at a time.
        let text = length.map { String(decoding: [UInt8](repeating: UInt8(ascii: "v"), count: $0), as: UTF8.self) }
        return randomCommand(number: number, text: text ?? number, &random)
    }

    private func randomCommand(number: String, text: String, _ random: inout SplitMix64) -> [String] {
        let names = (0...random.below(random.chance(6) ? 200 : 3)).map { "f\(random.below(4 + 4 * $0))" }
        let pairs = [names[0], text] + names.dropFirst().flatMap { [$0, number] }
        let options = (0..<random.below(3)).flatMap { _ in
            random.pick([["NX"], ["xx"], ["EX", number], ["px", number], ["KEEPTTL"], ["GET"]])
        }
        let families: [[[String]]] = [
            [
                ["GET"], ["SET", text], ["set", text] + options, ["SET", text] + options, ["SETEX", number, text],
                ["INCR"], ["DECR"], ["INCRBY", number],
            ],
            [
                ["HSET"] + pairs, ["HMSET"] + pairs, ["HGET", names[0]], ["hmget"] + names, ["HGETALL"], ["HLEN"],
                ["HEXISTS", names[0]], ["HINCRBY", names[0], number], ["HDEL", names[0]],
            ],
            [["SADD"] + names, ["SISMEMBER", names[0]], ["SCARD"], ["SREM", names[0]]],
            [["EXPIRE", number], ["PTTL"], ["DEL"], ["DEL"], ["ZADD", "1", "m"]],
        ]
        // Each key mostly gets commands of one type, so that values grow.
        let key = random.below(Self.keys.count)
        let family = random.chance(6) ? 3 : random.chance(15) ? random.below(3) : key % 3
        var command = random.pick(families[family])
        command.insert(Self.keys[key], at: 1)
        if random.chance(30) { command.append("more") }
        if random.chance(30) { command.removeLast() }
        return command
    }
}
