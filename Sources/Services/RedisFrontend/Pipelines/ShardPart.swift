internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RESP
internal import ShardEngine

/// The commands of a run with keys in one shard.
///
/// The connection fills it, hands it to the shard and gets it back when it's finished. Sendable because only its
/// current holder accesses it. Its memory is reused for later runs.
final class ShardPart: ShardWork, @unchecked Sendable {
    private(set) var place: ShardPlace
    private(set) var project: String
    /// Contains the bytes of the direct commands.
    private let batch: CommandBatch
    /// The keys of the direct commands.
    private var keys = KeyTable()
    private(set) var commands: [PipelineCommand] = []
    private var prepared: [PreparedCommand] = []
    private var answered: [ByteBuffer] = []
    private var lastKey: Int32 = -1
    private(set) var isChanging = false
    var ageMax: Duration?
    private var filledCost = 0

    /// Number of commands whose replies were taken, number of commands that have run, and the end of each reply between
    /// them.
    private var takenCount = 0
    private(set) var doneCount = 0
    private var ends: [Int] = []
    /// Whether replies are taken one by one.
    var keepsEnds = false
    private var replies: ReplyWriter
    /// Notified when a round has ended.
    var run: CommandRun?

    /// Replies of more than this are sent before further commands run.
    static let roundByteCount = 1 << 20
    private let replyByteCountMax: Int
    let forwarder: CommandForwarder?

    init(
        at place: ShardPlace, project: String, _ batch: CommandBatch, replies: ReplyWriter, replyByteCountMax: Int,
        _ forwarder: CommandForwarder? = nil
    ) {
        self.forwarder = forwarder
        self.place = place
        self.project = project
        self.batch = batch
        self.replies = replies
        self.replyByteCountMax = replyByteCountMax
    }

    /// Prepares an empty part for another run.
    func prepare(at place: ShardPlace, project: String, version: ProtocolVersion) {
        self.place = place
        self.project = project
        replies.version = version
    }

    func reserve(_ count: Int) {
        commands.reserveCapacity(count)
        ends.reserveCapacity(count)
    }

    /// Releases everything except a little memory for the next run.
    func reset() {
        keys.removeAll()
        commands.removeAll(keepingCapacity: commands.capacity <= Self.keptCommandCount)
        if replies.buffer.capacity > Self.keptReplyByteCount {
            replies.buffer = ByteBuffer()
        } else {
            replies.buffer.clear()
        }
        if !ends.isEmpty { ends = [] }
        if !prepared.isEmpty { prepared = [] }
        if !answered.isEmpty { answered = [] }
        lastKey = -1
        (isChanging, keepsEnds) = (false, false)
        filledCost = 0
        (takenCount, doneCount) = (0, 0)
        replies.errorCount = 0
        hasFailed = false
    }

    /// Number of errors written here. If the results of a round were lost, its errors count again as the errors that
    /// replace them.
    var errorCount: Int { replies.errorCount }
    /// Whether the shard, or the way to it, has failed its commands.
    private(set) var hasFailed = false

    /// Multiplied by thousands of connections.
    private static let keptCommandCount = 64
    private static let keptReplyByteCount = 1 << 12

    var isDone: Bool { doneCount == commands.count }

    // MARK: Filling

    /// If `reference` is nil, the key is that of the previous command.
    func add(_ command: PipelineCommand, _ reference: KeyReference?) {
        if command.isDirectWrite { isChanging = true }
        filledCost += command.cost
        if let reference { lastKey = keys.add(reference) }
        var command = command
        command.key = lastKey
        commands.append(command)
    }

    func add(_ command: PreparedCommand) {
        if command.isWrite { isChanging = true }
        filledCost += command.command.cost
        commands.append(.prepared(prepared.count))
        prepared.append(command)
    }

    func add(answer: ByteBuffer) {
        commands.append(.answered(answered.count))
        answered.append(answer)
    }

    // MARK: At the shard

    /// After the first round, the number of remaining commands.
    var cost: Int { max(1, doneCount == 0 ? filledCost : commands.count - doneCount) }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool {
        rest.contains { $0.isDirect && isMeant(keys[$0.key].key) }
            || prepared.contains { $0.keys.contains(where: isMeant) }
    }

    func missing(in shard: Shard) -> [MissingPiece] {
        guard shard.hasStored else { return [] }
        var missing: [MissingPiece] = []
        var last: Int32 = -1
        for command in commands[doneCount...] {
            if command.isDirect {
                guard command.key != last else { continue }
                last = command.key
                missing += shard.missing(for: keys[command.key].key, withParts: false)
            } else if command.kind == .prepared {
                let other = prepared[Int(command.index)]
                for key in other.keys { missing += shard.missing(for: key, withParts: other.isWrite) }
            }
        }
        return missing
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        var runner = CommandRunner(
            step.shard, at: record.time, project: project, seed: step.seed, replies: replies,
            replyByteCountMax: replyByteCountMax)
        // The runner holds the only reference to the buffer, so it's modified in place.
        replies.buffer = ByteBuffer()
        batch.withContents { bytes, _ in
            let first = doneCount
            // When the record is full, the remaining commands wait for another round.
            while doneCount < commands.count, runner.reply.buffer.readableBytes < Self.roundByteCount,
                doneCount == first || !record.isFull
            {
                if commands[doneCount].isDirect {
                    // Blocked clients are served between any two commands.
                    runDirectCommands(countMax: step.hasBlockedClients ? 1 : Int.max, in: bytes, &runner, &record)
                } else {
                    runOther(commands[doneCount], &runner, &record)
                    doneCount += 1
                    if keepsEnds { ends.append(runner.reply.buffer.writerIndex) }
                }
                if step.hasBlockedClients { step.commandEnded(&record) }
            }
        }
        replies = runner.reply
    }

    private func runOther(_ command: PipelineCommand, _ runner: inout CommandRunner, _ record: inout RecordBuilder) {
        if command.kind == .answered {
            runner.reply.buffer.writeImmutableBuffer(answered[Int(command.index)])
        } else {
            runner.run(prepared[Int(command.index)].command, &record)
        }
    }

    /// Runs consecutive direct commands on the same key.
    private func runDirectCommands(
        countMax: Int, in bytes: UnsafeRawBufferPointer, _ runner: inout CommandRunner, _ record: inout RecordBuilder
    ) {
        let first = doneCount
        let key = commands[first].key
        var end = first + 1
        while end < commands.count, end - first < countMax, commands[end].isDirect, commands[end].key == key {
            end += 1
        }
        commands.withUnsafeBufferPointer { commands in
            runner.run(
                UnsafeBufferPointer(rebasing: commands[first..<end]), of: keys[key].key, in: bytes, &record
            ) { reply in
                doneCount += 1
                if keepsEnds { ends.append(reply.writerIndex) }
                return reply.readableBytes < Self.roundByteCount
            }
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure(let error) = result {
            if error.isRouted, forwarder != nil {
                discardRound()
                if forward(after: error) { return }
            }
            failRound(CommandError(error))
        }
        end()
    }

    func end() {
        let run = run
        self.run = nil
        run?.finished()
    }

    // MARK: At another node

    /// Discards the results of this round, which were lost.
    func discardRound() {
        replies.buffer.clear()
        ends = []
        doneCount = takenCount
    }

    var version: ProtocolVersion { replies.version }
    var roundIsOpen: Bool { replies.buffer.readableBytes < Self.roundByteCount }
    /// The commands that haven't run yet.
    var rest: ArraySlice<PipelineCommand> { commands[doneCount...] }
    func preparedCommand(_ command: PipelineCommand) -> PreparedCommand { prepared[Int(command.index)] }

    /// Calls `body` with the bytes of the direct commands and the places of their arguments.
    func withContents<Result>(_ body: (UnsafeRawBufferPointer, BatchContents) -> Result) -> Result {
        batch.withContents(body)
    }

    /// The next command was answered before the run began.
    var isNextAnswered: Bool { commands[doneCount].kind == .answered }
    func addAnswered() { add(reply: answered[Int(commands[doneCount].index)]) }

    func add(reply: ByteBuffer) {
        replies.buffer.writeImmutableBuffer(reply)
        doneCount += 1
        if keepsEnds { ends.append(replies.buffer.writerIndex) }
    }

    /// Adds the replies to the next commands.
    func add(_ other: CommandReplies) {
        if keepsEnds {
            let start = replies.buffer.writerIndex
            for end in other.ends { ends.append(start + end) }
        }
        replies.buffer.writeImmutableBuffer(other.bytes)
        doneCount += other.count
    }

    /// Adds an error reply for each remaining command.
    func fail(_ reply: ByteBuffer) {
        hasFailed = true
        while !isDone { if isNextAnswered { addAnswered() } else { add(reply: reply) } }
    }

    /// Replaces the replies of this round, and of all remaining commands, by an error: either nothing ran, or the
    /// results may be lost.
    private func failRound(_ error: CommandError) {
        hasFailed = true
        replies.buffer.clear()
        ends = []
        for command in commands[takenCount...] {
            if command.kind == .answered {
                replies.buffer.writeImmutableBuffer(answered[Int(command.index)])
            } else {
                replies.error(error)
            }
            if keepsEnds { ends.append(replies.buffer.writerIndex) }
        }
        doneCount = commands.count
    }

    /// The replies to the commands that have run. Precondition: `keepsEnds` is set, and no reply was taken.
    var repliesSoFar: CommandReplies { CommandReplies(replies.buffer, endingAt: ends) }

    // MARK: Back at the connection

    /// All available replies were taken.
    var isTaken: Bool { takenCount == doneCount }

    func takeAllReplies(into output: inout ByteBuffer) {
        takenCount = doneCount
        if output.readableBytes == 0 {
            // Reuses the buffer that was sent before.
            swap(&output, &replies.buffer)
        } else {
            output.writeImmutableBuffer(replies.buffer)
            replies.buffer.clear()
        }
    }

    /// Takes the next reply, if it's available.
    func takeReply(into output: inout ByteBuffer) -> Bool {
        guard takenCount < doneCount else { return false }
        let place = ends.count - (doneCount - takenCount)
        var reply = replies.buffer.readSlice(length: ends[place] - replies.buffer.readerIndex)!
        output.writeBuffer(&reply)
        takenCount += 1
        if isTaken {
            ends = []
            replies.buffer = ByteBuffer()
        }
        return true
    }
}

/// The keys of a run's direct commands. Consecutive commands on the same key share an entry.
struct KeyTable: Sendable {
    private var references: [KeyReference] = []

    subscript(index: Int32) -> KeyReference { references[Int(index)] }

    mutating func removeAll() { references.removeAll(keepingCapacity: references.capacity <= 16) }

    mutating func add(_ reference: KeyReference) -> Int32 {
        references.append(reference)
        return Int32(references.count - 1)
    }
}
