internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import Telemetry

/// Direct commands of several clients on one sorted set, which reach the shard as if they were one pipeline.
///
/// The clients share the way to the shard, and the cache misses of their members overlap. All commands have the same
/// key and either read or write, so no client waits or fails for a reason that it wouldn't have alone.
///
/// Sendable because only its current holder accesses it: the clients' event loop or the shard.
final class CoalescedBatch: BatchOwner, Deliverable, @unchecked Sendable {
    /// What all commands of a batch have in common.
    struct Subject {
        let reference: KeyReference
        let isChanging: Bool
        let version: ProtocolVersion
    }

    private(set) var subject: Subject
    /// Set while the batch is under way.
    private var home: CommandCoalescer?
    /// Each client, with the end of its commands.
    private var clients: [(connection: RedisConnection, end: Int)] = []
    private let part: ShardBatch
    private var byteCount = 0

    static let fullCommandCount = 128
    private static let fullByteCount = 12 << 10

    init(_ subject: Subject, replyByteCountMax: Int) {
        self.subject = subject
        part = ShardBatch(
            at: subject.reference.place, project: "", CommandBatch(), replies: ReplyWriter(),
            replyByteCountMax: replyByteCountMax)
        part.isCoalesced = true
    }

    var isFull: Bool { part.commands.count >= Self.fullCommandCount || byteCount >= Self.fullByteCount }

    /// Precondition: the batch is empty.
    func prepare(for subject: Subject) {
        self.subject = subject
        part.prepare(at: subject.reference.place, project: subject.reference.key.project, version: subject.version)
        part.keepsEnds = true
    }

    func add(
        _ more: UnsafeBufferPointer<PipelineCommand>, in source: UnsafeRawBufferPointer, of client: RedisConnection
    ) {
        let shift = part.batch.append(bytes: source)
        byteCount = shift + source.count
        for var command in more {
            command.member = command.member.shifted(by: shift)
            command.scoreText = command.scoreText.shifted(by: shift)
            part.add(command, part.commands.isEmpty ? subject.reference : nil)
        }
        clients.append((client, part.commands.count))
    }

    func start(from home: CommandCoalescer) {
        self.home = home
        part.owner = self
        home.service.enqueue(part, at: part.place)
    }

    func finished() {
        guard let eventLoop = home?.eventLoop else { return }
        if eventLoop.inEventLoop { deliver() } else { Courier.send(self, to: eventLoop) }
    }

    func deliver() {
        guard let home = home.take() else { return }
        part.keepReplies()
        guard part.isDone else { return start(from: home) }
        distribute(part.repliesSoFar, hasErrors: part.errorCount > 0)
        if Instrument.areOn {
            Instrument.redisBatches.add(.init(clients.count))
            if part.hasFailed { Instrument.redisFailures.add(.init(clients.count)) }
        }
        clients.removeAll(keepingCapacity: true)
        part.reset()
        part.batch.clearBytes()
        home.reuse(self)
    }

    private func distribute(_ replies: CommandReplies, hasErrors: Bool) {
        replies.bytes.withUnsafeReadableBytes { bytes in
            var first = 0
            for (connection, end) in clients {
                let errorCount =
                    hasErrors ? (first..<end).count { bytes[replies.start(of: $0)] == UInt8(ascii: "-") } : 0
                connection.coalescedBatchEnded(
                    .init(rebasing: bytes[replies.start(of: first)..<replies.start(of: end)]), errorCount: errorCount)
                first = end
            }
        }
    }
}

extension ArgumentRange {
    fileprivate func shifted(by distance: Int) -> ArgumentRange {
        ArgumentRange(start: Int(start) + distance, count: Int(count))
    }
}
