internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Sorts what the clients of one event loop send into coalesced batches, and starts those once everything that has arrived
/// was read. Only a standalone node has them, since they aren't forwarded.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class CommandCoalescer: @unchecked Sendable {
    /// The commands of one read. Valid until the next call of `parse`.
    struct Request {
        let bytes: UnsafeRawBufferPointer
        let commands: UnsafeBufferPointer<PipelineCommand>
        let key: UnsafeRawBufferPointer
    }

    let service: any SortedSetService
    let eventLoop: any EventLoop
    private let replyByteCountMax: Int
    private var filling: [CoalescedBatch] = []
    private var spares: [CoalescedBatch] = []
    private var isStartScheduled = false
    private let arguments = UnsafeMutableBufferPointer<ArgumentRange>.allocate(capacity: 4)
    private let commands = UnsafeMutableBufferPointer<PipelineCommand>.allocate(capacity: commandCountMax)

    /// Longer pipelines gain nothing by sharing.
    static let commandCountMax = 32
    private static let byteCountMax = 4 << 10
    static let fillingCountMax = 8
    private static let spareCountMax = 128

    init(_ service: any SortedSetService, on eventLoop: any EventLoop, replyByteCountMax: Int) {
        self.service = service
        self.eventLoop = eventLoop
        self.replyByteCountMax = replyByteCountMax
    }

    deinit {
        arguments.deallocate()
        commands.deallocate()
    }

    /// Nil unless the bytes are whole commands about members of one sorted set, which all read or all write.
    func parse(_ bytes: UnsafeRawBufferPointer, _ limits: CommandParser.Limits) -> Request? {
        var position = 0
        guard bytes.count <= Self.byteCountMax, let (first, key) = command(in: bytes, at: &position, limits) else {
            return nil
        }
        commands[0] = first
        var count = 1
        while position < bytes.count {
            guard count < Self.commandCountMax, let (next, nextKey) = command(in: bytes, at: &position, limits),
                next.isDirectWrite == first.isDirectWrite, bytes[nextKey].hasBytes(of: bytes[key])
            else { return nil }
            commands[count] = next
            count += 1
        }
        return Request(bytes: bytes, commands: UnsafeBufferPointer(rebasing: commands[..<count]), key: bytes[key])
    }

    @inline(__always)
    private func command(
        in bytes: UnsafeRawBufferPointer, at position: inout Int, _ limits: CommandParser.Limits
    ) -> (command: PipelineCommand, key: ArgumentRange)? {
        guard let arguments = CommandBatch.readCommand(in: bytes, at: &position, into: arguments, limits),
            let parsed = PipelineCommand.parse(arguments, in: bytes), parsed.command.hasMember
        else { return nil }
        return parsed
    }

    /// The client may get its replies before this returns.
    func add(_ request: Request, about subject: CoalescedBatch.Subject, of client: RedisConnection) {
        let index = index(of: subject) ?? begin(subject)
        let batch = filling[index]
        batch.add(request.commands, in: request.bytes, of: client)
        if batch.isFull { filling.remove(at: index).start(from: self) }
    }

    func reuse(_ batch: CoalescedBatch) { if spares.count < Self.spareCountMax { spares.append(batch) } }

    private func index(of subject: CoalescedBatch.Subject) -> Int? {
        filling.firstIndex { batch in
            batch.subject.reference === subject.reference && batch.subject.isChanging == subject.isChanging
                && batch.subject.version == subject.version
        }
    }

    /// Returns the index of a new batch.
    private func begin(_ subject: CoalescedBatch.Subject) -> Int {
        if filling.count == Self.fillingCountMax { startAll() }
        let batch = spares.popLast() ?? CoalescedBatch(subject, replyByteCountMax: replyByteCountMax)
        batch.prepare(for: subject)
        filling.append(batch)
        if !isStartScheduled {
            isStartScheduled = true
            eventLoop.execute {
                self.isStartScheduled = false
                self.startAll()
            }
        }
        return filling.count - 1
    }

    private func startAll() {
        while !filling.isEmpty { filling.removeFirst().start(from: self) }
    }
}
