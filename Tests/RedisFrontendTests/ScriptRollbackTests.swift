import ControlPlane
import Leaderboards
import NIOCore
import Randomness
import RedisProtocol
import ShardEngine
import ShardModel
import Testing

@testable import RedisFrontend

@Suite("Scripts on a shard")
struct ScriptRollbackTests {
    /// `k` stands for a key, and `n` for a number.
    private static let forms = """
        ZADD k n n n n|ZADD k n n|ZINCRBY k n n|ZREM k n|ZPOPMIN k n|ZREMRANGEBYRANK k 0 n|ZUNIONSTORE k 2 k k|DEL k|\
        RENAME k k|COPY k k REPLACE|EXPIRE k n|PERSIST k|SET k n EX 2|INCR k|HSET k n n|HDEL k n|SADD k n n|SPOP k|\
        ZADD k n string.rep('m',20000)|ZADD k GT INCR n n|ZPOPMAX k|ZMPOP 2 k k MAX COUNT n|UNLINK k|\
        ZREMRANGEBYSCORE k n n|ZREMRANGEBYLEX k - +|ZRANGESTORE k k 0 n|ZINTERSTORE k 2 k k|ZDIFFSTORE k 2 k k|\
        RENAMENX k k|PEXPIREAT k 1|MSET k n k n|SUNIONSTORE k k
        """.split(separator: "|")

    private static func call(_ chance: inout SplitMix64) -> String {
        let words = forms.randomElement(using: &chance)!.split(separator: " ").map { word in
            let number = Int.random(in: 0..<5, using: &chance)
            return word == "k"
                ? "'key\(number)'" : word == "n" ? "\(number)" : word.hasSuffix(")") ? "\(word)" : "'\(word)'"
        }
        return "redis.pcall(\(words.joined(separator: ",")))\n"
    }

    /// Does what the HTTP API can do to sorted sets, and counts the scores that were accepted with metadata.
    private static func useHTTP(on shard: Shard, at now: Timestamp, asOlderRelease: Bool, _ chance: inout SplitMix64)
        throws -> (payloads: [[UInt8]], acceptedCount: Int)
    {
        func user() -> [UInt8] { Array("\(Int.random(in: 0..<5, using: &chance))".utf8) }
        var record = shard.makeRecord(at: now)
        if !asOlderRelease {
            let adoption = SetAdoption(pattern: "key*", rules: [ReviewRule(.beyond, 6, .hide)])
            try shard.adoptions.adopt(adoption, in: project, into: &record)
            let key = LeaderboardKey(project: project, id: "key\(Int.random(in: 0..<5, using: &chance))")
            try shard.setHidden(.random(using: &chance), key, user: user(), into: &record)
        }
        try shard.setBanned(.random(using: &chance), project: project, user: user(), isTold: true, into: &record)
        var (payloads, acceptedCount) = (record.isEmpty ? [] : [record.payload], 0)
        for number in 0..<5 {
            var (batch, outcomes) = (SubmissionBatch(), [SubmissionOutcome]())
            var submission = Submission()
            submission.leaderboard = batch.append("key\(number)".utf8)
            submission.user = batch.append(user())
            submission.score = Score([.decimal([-0.0, 1, 2.5, 9].randomElement(using: &chance)!)])
            submission.metadata = batch.append(#"{"skin":\#(chance.next() % 1000)}"#.utf8)
            batch.submissions.append(submission)
            record = shard.makeRecord(at: now)
            shard.submitter.submitBatch(batch, project: project, outcomes: &outcomes, into: &record)
            if outcomes[0].isAccepted { acceptedCount += 1 }
            if record.isEmpty { continue }
            // Without adoptions, only operation 79 follows a score. Its five bytes remove the marks.
            let keepsMarks = asOlderRelease && record.operationCount > 1 && record.payload.suffix(5).first == 79
            payloads.append(record.payload.dropLast(keepsMarks ? 5 : 0))
        }
        return (payloads, acceptedCount)
    }

    private static let project = "p~redis"

    /// - Parameter seed: from 8 on, the sets have metadata and bans. From 16 on, they have the marks of older releases.
    @Test("A stopped script leaves no trace, and the log of the others gives the same shard", arguments: 0..<20)
    func rollback(seed: Int) throws {
        var (chance, metadataCount) = (SplitMix64(seed: UInt64(seed)), 0)
        let (owner, follower) = (Shard(id: ShardID(0)), Shard(id: ShardID(0)))
        var log: [[UInt8]] = []
        func apply(_ payloads: [[UInt8]], to shard: Shard) throws {
            for payload in payloads { try payload.withUnsafeBytes { try shard.apply(payload: $0) } }
        }
        defer { #expect((metadataCount > 20) == (seed >= 8)) }
        for second in 0..<Int64(100) {
            if seed >= 8 {
                let (isOld, now) = (seed >= 16, Timestamp(seconds: 1_800_000_000 + second))
                let writer = isOld ? Shard(id: ShardID(0)) : owner
                if isOld { try apply(log, to: writer) }
                let (payloads, count) = try Self.useHTTP(on: writer, at: now, asOlderRelease: isOld, &chance)
                for shard in [owner, follower] where shard !== writer { try apply(payloads, to: shard) }
                log += payloads
                metadataCount += count
            }
            let stops = Bool.random(using: &chance)
            let source = (0..<6).map { _ in Self.call(&chance) }.joined() + (stops ? "string.rep('x', 2^27)" : "")
            let call = try ScriptCall(
                Script(source: Array(source.utf8)), Arguments([Argument("0".utf8)])[0...], project: Self.project,
                grant: ScriptGrant(scopes: .all))
            var record = owner.makeRecord(at: Timestamp(seconds: 1_800_000_000 + second))
            var runner = CommandRunner(
                shard: owner, now: record.time, project: call.project, seed: 1,
                replyByteCountMax: 1 << 20)
            runner.scriptTimeMax = ScriptTimer.limit
            var (reply, receipt) = (runner.reply(to: .script(call), &record), ScriptReceipt())
            receipt.collect(from: &reply)
            let isEmpty = record.isEmpty
            try #require(receipt.commandCount == 6 && reply.isErrorReply == stops && (isEmpty || !stops), "\(source)")
            let payloads = isEmpty ? [] : [record.payload]
            try apply(payloads, to: follower)
            log += payloads
            try #require(owner.stateHash() == follower.stateHash() && owner.quotas.usageProblems().isEmpty, "\(source)")
        }
    }

    @Test("A project waits for other projects until it has paid for a long script")
    func fairness() {
        var queue = FairQueue(FairQueue.Bounds(quantum: 10, countMax: 10))
        queue.charge("scripts", cost: 100)
        queue.beginTurn()
        let isAdmitted = queue.admits("scripts", cost: 1)
        let (late, other) = (queue.enter("scripts", cost: 1), queue.enter("other", cost: 1))
        var served: [FairQueue.Ticket?] = []
        for _ in 0..<2 {
            queue.beginTurn()
            served += [queue.next(), queue.next()]
        }
        #expect(!isAdmitted && served == [other, nil, late, nil])
    }

    @Test("A full node evicts the scripts of its largest projects")
    func cache() throws {
        var cache = ScriptCache()
        let (small, large) = (try Script(source: [32]), try Script(source: Array(repeating: 32, count: 1 << 20)))
        cache.add(small, to: "small")
        for project in 0..<70 { cache.add(large, to: "\(project)") }
        let keptCount = (0..<70).count { cache.script(large.digest, of: "\($0)") != nil }
        let isSmallKept = cache.script(small.digest, of: "small") != nil
        #expect(keptCount == 63 && isSmallKept)
    }
}
