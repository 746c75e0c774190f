internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import Telemetry

/// Direct commands of several clients on one sorted set, which reach the shard as if they were one pipeline.
///
/// The clients share the way to the shard, and the cache misses of their members overlap. All commands have the same
/// key and either read or write, so no client waits or fails for a reason that it wouldn't have alone.
///
/// Sendable because only its current holder accesses it: the clients' event loop or the shard.
final class CoalescedBatch: ShardWork, Deliverable, @unchecked Sendable {
    /// What all commands of a batch have in common.
    struct Subject {
        let reference: KeyReference
        let isChanging: Bool
        let version: ProtocolVersion
    }

    private(set) var subject: Subject
    /// Set while the batch is under way.
    private var home: CommandCoalescer?
    /// Each client, with the end of its part of `commands`.
    private var clients: [(connection: RedisConnection, end: Int)] = []
    private var commands: [PipelineCommand] = []
    private var bytes: [UInt8] = []
    private var replies = ReplyWriter()
    /// Stands in for `replies` while a runner has them.
    private let placeholder = ReplyWriter()
    /// Where each reply starts, and the last one ends.
    private var offsets = [0]
    /// Number of commands whose replies are final.
    private var settledCount = 0
    private var hasFailed = false
    private let replyByteCountMax: Int

    static let fullCommandCount = 128
    private static let fullByteCount = 12 << 10

    init(_ subject: Subject, replyByteCountMax: Int) {
        self.subject = subject
        self.replyByteCountMax = replyByteCountMax
    }

    private var doneCount: Int { offsets.count - 1 }
    var isFull: Bool { commands.count >= Self.fullCommandCount || bytes.count >= Self.fullByteCount }

    /// Precondition: the batch is empty.
    func prepare(for subject: Subject) { self.subject = subject }

    func add(
        _ more: UnsafeBufferPointer<PipelineCommand>, in source: UnsafeRawBufferPointer, of client: RedisConnection
    ) {
        let shift = bytes.count
        source.withMemoryRebound(to: UInt8.self) { bytes.append(contentsOf: $0) }
        for var command in more {
            command.member = command.member.shifted(by: shift)
            command.scoreText = command.scoreText.shifted(by: shift)
            commands.append(command)
        }
        clients.append((client, commands.count))
    }

    func start(from home: CommandCoalescer) {
        self.home = home
        replies.version = subject.version
        home.service.enqueue(self, at: subject.reference.place)
    }

    // MARK: At the shard

    var project: String { subject.reference.key.project }
    var operation: String { CommandName.operation(commands.compactMap(\.directName)) }
    var cost: Int { commands.count - doneCount }
    var isChanging: Bool { subject.isChanging }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { isMeant(subject.reference.key) }

    func missing(in shard: Shard) -> [MissingPiece] {
        shard.hasStored ? shard.missing(for: subject.reference.key, withLevels: false) : []
    }

    /// When the record is full, the remaining commands wait for another round.
    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        var runner = CommandRunner(
            shard: step.shard, now: record.time, project: project, seed: step.seed, reply: placeholder,
            replyByteCountMax: replyByteCountMax)
        swap(&runner.reply, &replies)
        repeat {
            // Blocked clients are served between any two commands.
            run(doneCount..<(step.hasBlockedClients ? doneCount + 1 : commands.count), &runner, &record)
            step.commandEnded(&record)
            if record.isFull { break }
        } while doneCount < commands.count
        swap(&runner.reply, &replies)
    }

    private func run(_ range: Range<Int>, _ runner: inout CommandRunner, _ record: inout RecordBuilder) {
        commands.withUnsafeBufferPointer { commands in
            bytes.withUnsafeBytes { bytes in
                runner.run(.init(rebasing: commands[range]), of: subject.reference.key, in: bytes, &record) { reply in
                    offsets.append(reply.writerIndex)
                    return true
                }
            }
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure(let error) = result { fail(CommandError(error)) }
        settledCount = doneCount
        guard let eventLoop = home?.eventLoop else { return }
        if eventLoop.inEventLoop { deliver() } else { Courier.send(self, to: eventLoop) }
    }

    /// Replaces the replies of this round, and of all remaining commands: nothing ran, or the results may be lost.
    private func fail(_ error: CommandError) {
        hasFailed = true
        offsets.removeLast(doneCount - settledCount)
        replies.buffer.moveWriterIndex(to: offsets[settledCount])
        while doneCount < commands.count {
            replies.error(error)
            offsets.append(replies.buffer.writerIndex)
        }
    }

    // MARK: Back at the clients

    func deliver() {
        guard let home = home.take() else { return }
        guard doneCount == commands.count else { return start(from: home) }
        let hasErrors = replies.errorCount > 0
        replies.buffer.withUnsafeReadableBytes { replies in
            var first = 0
            for (connection, end) in clients {
                let errorCount = hasErrors ? offsets[first..<end].count { replies[$0] == UInt8(ascii: "-") } : 0
                connection.coalescedBatchEnded(
                    .init(rebasing: replies[offsets[first]..<offsets[end]]), errorCount: errorCount)
                first = end
            }
        }
        if Instrument.areOn {
            Instrument.redisBatches.add(.init(clients.count))
            if hasFailed { Instrument.redisFailures.add(.init(clients.count)) }
        }
        removeAll()
        home.reuse(self)
    }

    private func removeAll() {
        clients.removeAll(keepingCapacity: true)
        commands.removeAll(keepingCapacity: true)
        bytes.removeAll(keepingCapacity: true)
        offsets.removeLast(doneCount)
        replies.buffer.clear()
        (replies.errorCount, settledCount, hasFailed) = (0, 0, false)
    }
}

extension ArgumentRange {
    fileprivate func shifted(by distance: Int) -> ArgumentRange {
        ArgumentRange(start: Int(start) + distance, count: Int(count))
    }
}
