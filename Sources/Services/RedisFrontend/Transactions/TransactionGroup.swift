internal import ControlPlane
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import Synchronization
internal import Tenancy

/// Runs a client's transactions on a standalone node without a task: as work of one shard, or as joint work.
///
/// Transactions that follow each other in a pipeline run as one, and so share a sync. A connection reuses one object,
/// and accesses it only while no shard does, which makes it Sendable.
final class TransactionGroup: JointWork, Deliverable, @unchecked Sendable {
    private let service: any SortedSetService
    private let batch: CommandBatch
    private let eventLoop: any EventLoop
    private let replyByteCountMax: Int
    /// So small that no limit of transactions can be reached.
    private let weightMax: Int
    private var reader: TransactionReader
    /// The first ones are in use, one for each of `shards`.
    private var parts: [TransactionPart] = []
    private var shards: [Int] = []
    private var partCount: Int { shards.count }
    /// The part of each command, and the number of commands of each transaction.
    private var order: [Int32] = []
    private var lengths: [Int] = []
    private var version = ProtocolVersion.v2
    private let pendingCount = Atomic(0)
    private var connection: RedisConnection?

    private(set) var weight = 0
    private(set) var readCount = 0
    /// Number of the batch's commands that it answers.
    private(set) var commandCount = 0

    /// Each command weighs at least 1.
    private static let lengthMax = 256
    /// Multiplied by thousands of connections.
    private static let keptPartCount = 8

    init(_ batch: CommandBatch, _ shared: SessionContext, on eventLoop: any EventLoop) {
        let configuration = shared.configuration
        self.batch = batch
        self.eventLoop = eventLoop
        service = shared.service
        replyByteCountMax = configuration.replyByteCountMax
        weightMax = min(
            Self.lengthMax, configuration.transactionCommandCountMax, configuration.transactionByteCountMax / 8192)
        reader = TransactionReader(service, shared.keyCaches[eventLoop])
    }

    /// Whether it answers only EXEC, because the session has queued the commands.
    var isQueued: Bool { commandCount == 1 }

    /// Whether one part has the replies of one transaction, so that they needn't be taken apart.
    private var isWhole: Bool { partCount == 1 && lengths.count == 1 }

    // MARK: Filling

    /// Takes the whole transactions at the start of `range`. False if there is no suitable one.
    func take(_ range: Range<Int>, by caller: Caller, version: ProtocolVersion) -> Bool {
        defer { reader.removeAll() }
        while commandCount < range.count,
            reader.read(
                range.lowerBound + commandCount..<range.upperBound, of: batch, by: caller, weightMax: weightMax - weight
            )
        {
            addTransaction(of: caller.project.text, version)
            commandCount += reader.items.count + 2
            // The client must read them before more is run.
            if reader.hasLongReplies { break }
        }
        return commandCount > 0
    }

    /// False if the transaction isn't suitable.
    func take(_ transaction: Transaction, by caller: Caller, version: ProtocolVersion) -> Bool {
        defer { reader.removeAll() }
        guard reader.read(transaction, weightMax: weightMax) else { return false }
        addTransaction(of: caller.project.text, version)
        commandCount = 1
        return true
    }

    private func addTransaction(of project: String, _ version: ProtocolVersion) {
        self.version = version
        for item in reader.items {
            let index = shards.firstIndex(of: item.place.index) ?? addPart(at: item.place, project)
            let part = parts[index]
            order.append(Int32(index))
            if item.command.isDirect {
                part.commands.add(item.command, item.reference)
            } else {
                let command = reader.prepared[Int(item.command.index)]
                part.commands.add(command)
                if command.trims { part.trimmedKeys += command.keys }
            }
        }
        for (shard, keys) in reader.scanned { parts[shards.firstIndex(of: shard)!].scannedKeys += keys }
        lengths.append(reader.items.count)
        weight += reader.weight
        readCount += reader.readCount
    }

    private func addPart(at place: ShardPlace, _ project: String) -> Int {
        if partCount == parts.count {
            let commands = ShardBatch(
                at: place, project: project, batch, replies: ReplyWriter(), replyByteCountMax: replyByteCountMax)
            parts.append(TransactionPart(commands))
        }
        let commands = parts[partCount].commands
        commands.prepare(at: place, project: project, version: version)
        commands.isAtomic = true
        shards.append(place.index)
        return partCount - 1
    }

    // MARK: Running

    /// Calls back before it returns if there is nothing to wait for.
    func start(for connection: RedisConnection) {
        self.connection = connection
        pendingCount.store(partCount, ordering: .relaxed)
        for index in 0..<partCount {
            let part = parts[index]
            (part.run, part.isMerged, part.commands.keepsEnds) = (self, lengths.count > 1, !isWhole)
            part.isAlone = partCount == 1
        }
        guard partCount == 1 else { return service.enqueue(self) }
        let part = parts[0]
        service.enqueue(part, at: part.place)
    }

    var jointParts: [any JointPart] { parts[..<partCount].map { $0 } }

    func decline() { returnToConnection() }

    /// Called on any event loop.
    func partEnded() {
        if pendingCount.subtract(1, ordering: .acquiringAndReleasing).newValue == 0 { returnToConnection() }
    }

    private func returnToConnection() {
        if eventLoop.inEventLoop { return deliver() }
        Courier.send(self, to: eventLoop)
    }

    func deliver() { connection.take()?.transactionsEnded(self) }

    // MARK: Back at the connection

    /// False if no shard has run anything, so that the commands must be run in another way.
    var hasRun: Bool { parts[..<partCount].contains { $0.commands.isDone } }

    /// Returns the number of errors among the replies.
    func takeReplies(into output: inout ByteBuffer) -> Int {
        let failure = failure
        var first = 0
        for length in lengths {
            writePreamble(ofLength: length, hasArray: failure == nil, into: &output)
            if let failure {
                output.writeImmutableBuffer(ByteBuffer(failure))
            } else if isWhole {
                parts[0].commands.takeAllReplies(into: &output)
            } else {
                for part in order[first..<first + length] { _ = parts[Int(part)].commands.takeReply(into: &output) }
            }
            first += length
        }
        return failure == nil ? parts[..<partCount].reduce(0) { $0 + $1.commands.errorCount } : lengths.count
    }

    /// Writes what comes before the replies to the commands.
    private func writePreamble(ofLength length: Int, hasArray: Bool, into output: inout ByteBuffer) {
        let preamble = Self.preambles[length]
        let arrayStart = "+OK\r\n".utf8.count + length * "+QUEUED\r\n".utf8.count
        let range = (isQueued ? arrayStart : 0)..<(hasArray ? preamble.count : arrayStart)
        preamble.withUnsafeBytes { _ = output.writeBytes(UnsafeRawBufferPointer(rebasing: $0[range])) }
    }

    /// By the number of commands.
    private static let preambles = (0...lengthMax).map { length in
        Array("+OK\r\n\(String(repeating: "+QUEUED\r\n", count: length))*\(length)\r\n".utf8)
    }

    /// Parts that change something fail together. One that only reads can fail while they succeed.
    private var failure: CommandError? {
        let used = parts[..<partCount]
        guard let error = used.first(where: { $0.failure != nil })?.failure else { return nil }
        return used.contains { $0.isChanging && $0.failure == nil } ? .unfinished(error.text) : CommandError(error)
    }

    /// Releases everything except a little memory for the next run.
    func end() {
        for part in parts[..<partCount] { part.reset() }
        if parts.count > Self.keptPartCount { parts.removeLast(parts.count - Self.keptPartCount) }
        order.removeAll(keepingCapacity: true)
        lengths.removeAll(keepingCapacity: true)
        shards.removeAll(keepingCapacity: true)
        (weight, readCount, commandCount) = (0, 0, 0)
    }
}
