import Leaderboards
import NIOCore
import NodeCalls
import RedisProtocol
import ShardEngine
import ShardModel
import Synchronization

@testable import RedisFrontend

/// Shards that a node loses after so many steps, as if it had died.
///
/// Sendable because everything is done under one lock.
final class MortalShards: SortedSetService, @unchecked Sendable {
    private let lock = Mutex(())
    private let shards: [Shard]
    private var now = Timestamp(seconds: 1_800_000_000)
    private var stepsLeft = Int.max
    private var hasRefused = false
    private var interruption: (stepsLeft: Int, line: String)?

    /// Small, so that a few hundred members take several pages.
    static var configuration: RedisConfiguration {
        var configuration = RedisConfiguration()
        configuration.transactionByteCountMax = 8192
        return configuration
    }

    init(count: Int) { shards = (0..<count).map { Shard(id: ShardID(UInt16($0))) } }

    /// Returns whether a step was lost.
    func run(dyingAfter steps: Int, _ body: () async throws -> Void) async rethrows -> Bool {
        lock.withLock { _ in (stepsLeft, hasRefused) = (steps, false) }
        try await body()
        return lock.withLock { _ in
            stepsLeft = .max
            return hasRefused
        }
    }

    /// After so many steps all holds lapse, and another client's command comes between. Returns whether it did.
    func run(interruptedAfter steps: Int, by line: String, _ body: () async throws -> Void) async rethrows -> Bool {
        lock.withLock { _ in interruption = (steps, line) }
        try await body()
        return lock.withLock { _ in exchange(&interruption, with: nil) == nil }
    }

    private func interrupt() {
        interruption?.stepsLeft -= 1
        guard let (stepsLeft, line) = interruption, stepsLeft < 0,
            let command = try? PreparedCommand(arguments(line), project: "p")
        else { return }
        interruption = nil
        for shard in shards { shard.holds.releaseAll() }
        let shard = shards[place(of: command.keys[0]).index]
        var runner = runner(on: shard)
        var record = shard.makeRecord(at: now)
        runner.run(command.command, &record)
    }

    private func runner(on shard: Shard) -> CommandRunner {
        CommandRunner(shard: shard, now: now, project: "p", seed: 1, replyByteCountMax: 1 << 20)
    }

    /// Does what the owners of overdue intents do, as far as the shards let them.
    func finish(_ intents: [[UInt8]]) async {
        for intent in intents { try? await CrossingCourier(self, Self.configuration).finish(intent) }
    }

    /// Runs commands as a transaction. Returns their replies on one line.
    @discardableResult
    func transaction(_ lines: [String], isScripted: Bool = false) async throws -> String {
        let commands = try lines.map { try PreparedCommand(arguments($0), project: "p") }
        let background = BackgroundTasks()
        let courier = CrossingCourier(self, Self.configuration)
        var holds = isScripted ? Crossing(commands, version: .v2, by: courier).holds : nil
        _ = try? await holds?.take(unlessChanged: [:], isCareful: false)
        let replies: [ByteBuffer]
        do throws(CommandError) {
            replies = try await Crossing(commands, version: .v2, continuing: holds, by: courier).run(background) ?? []
        } catch {
            replies = [ByteBuffer(error)]
        }
        background.finish()
        await background.runAll()
        return replies.map { String(buffer: $0) }.joined().split(separator: "\r\n").joined(separator: " ")
    }

    /// Lets holds lapse, and returns the intents that are overdue.
    func wait(_ time: Duration) -> [[UInt8]] {
        lock.withLock { _ in
            now = now.advanced(by: time)
            return shards.flatMap { shard in
                shard.holds.pass(time)
                var record = shard.makeRecord(at: now)
                _ = shard.keyspace.deleteExpired(
                    shard.keyspace.expiredSets(at: now, countMax: 100).numbers, into: &record)
                shard.doDueWork(into: &record)
                return exchange(&shard.transactions.overdue, with: [])
            }
        }
    }

    /// Every key with all that it has.
    var contents: [String: KeyContents] {
        lock.withLock { _ in
            var all: [String: KeyContents] = [:]
            for shard in shards {
                let runner = runner(on: shard)
                for key in shard.keys(of: "p", at: now) {
                    all[key.id] = runner.page(of: key, from: 0, byteCount: .max)
                    all[key.id]?.fields.sort { $0.name.lexicographicallyPrecedes($1.name) }
                }
            }
            return all
        }
    }

    /// Of hidden keys, too.
    var holdings: Holdings {
        lock.withLock { _ in shards.reduce(into: Holdings()) { $0 += $1.usage(of: "p").holdings } }
    }
    var hasHolds: Bool { lock.withLock { _ in shards.contains { !$0.holds.isEmpty } } }
    /// Whether nothing waits for its deadline.
    var isAtRest: Bool { lock.withLock { _ in shards.allSatisfy { $0.nextDeadline == nil } } }

    func isBarred(_ id: String) -> Bool {
        lock.withLock { _ in shards.contains { $0.holds.bars(LeaderboardKey(project: "p", id: id)) } }
    }

    func change<Value>(beside id: String, _ body: (Shard, LeaderboardKey, inout RecordBuilder) throws -> Value) rethrows
        -> Value
    where Value: Sendable {
        let key = LeaderboardKey(project: "p", id: id)
        return try lock.withLock { _ in
            let shard = shards[place(of: key).index]
            var record = shard.makeRecord(at: now)
            return try body(shard, key, &record)
        }
    }

    func changeOwners() { lock.withLock { _ in for shard in shards { shard.transactions.holdInterruptedProjects() } } }

    // MARK: SortedSetService

    /// The last digit of a key names its shard.
    func place(of key: LeaderboardKey) -> ShardPlace { ShardPlace(index: Int(key.id.utf8.last! % 48) % shards.count) }

    func enqueue(_ work: any ShardWork, at place: ShardPlace) {
        let isDone = lock.withLock { _ in
            interrupt()
            stepsLeft -= 1
            if stepsLeft < 0 { hasRefused = true }
            guard stepsLeft >= 0 else { return false }
            var record = shards[place.index].makeRecord(at: now)
            work.run(ShardStep(shard: shards[place.index], seed: 7, waiting: nil), into: &record)
            return true
        }
        work.finish(isDone ? .success(.start) : .failure(.outcomeUnknown("the node has died")))
    }

    func perform<Value: Sendable>(
        at place: ShardPlace, loading keys: [LeaderboardKey], changing: Bool,
        _ body: @escaping @Sendable (Shard, inout RecordBuilder, _ seed: UInt64) -> Value
    ) async throws(ServiceError) -> Value { throw .stopping }

    func wait(_ work: any WaitingWork, at place: ShardPlace) { work.finish(.failure(.stopping)) }
    func endWait(of work: any WaitingWork, at place: ShardPlace) {}
    func waitingCount() async -> Int { 0 }
    func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] { [] }
    func deletePlainSets(of project: String, database: Int?, at place: ShardPlace) async throws(ServiceError) {}
    func readiness() async -> Readiness { .ready }
}
