internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Commands for one shard, or those of a `MultiShardBatch`. Every pipelined or forwarded command runs in one.
///
/// Its owner fills it, hands it to the shard and gets it back when it's finished. Sendable because only its
/// current holder accesses it. Its memory is reused for later runs.
final class ShardBatch: ShardWork, @unchecked Sendable {
    private(set) var place: ShardPlace
    private(set) var project: String
    /// Contains the bytes of the direct commands. Nil while the part is among the `SpareParts`.
    var batch: CommandBatch!
    /// The keys of the direct commands on sorted sets.
    private var keys = KeyTable()
    private(set) var commands: [PipelineCommand] = []
    private var prepared: [PreparedCommand] = []
    private var answered: [ByteBuffer] = []
    private var lastKey: Int32 = -1
    private(set) var isChanging = false
    var ageMax: Duration?
    private var filledCost = 0
    private(set) var scripts: PipelinedScripts?

    /// Number of commands whose replies were taken, number of commands that have run, and the end of each reply between
    /// them.
    private var takenCount = 0
    private(set) var doneCount = 0
    private var ends: [Int] = []
    /// Whether replies are taken one by one.
    var keepsEnds = false
    /// Whether all commands run in one round, however large the replies or the record get.
    var isAtomic = false
    private var replies: ReplyWriter
    /// Stands in while a runner has the replies. Kept, because all threads count references to one empty buffer.
    private var placeholder: ReplyWriter?
    /// Where the last reply was. Only for prefetching, because the memory may be gone.
    private var replyAddress: UnsafeRawPointer?
    /// The same for the key of the last value.
    var keyAddress: UnsafeRawPointer?
    /// Notified when a round has ended.
    var owner: CommandGroup?

    /// Replies of more than this are sent before further commands run.
    static let roundByteCount = 1 << 20
    let replyByteCountMax: Int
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
        keys.reserve(min(count, 16))
    }

    /// Releases everything except a little memory for the next run.
    func reset() {
        if lastKey >= 0 { keys.removeAll() }
        commands.removeAll(keepingCapacity: commands.capacity <= Self.keptCommandCount)
        clearReplies()
        if !prepared.isEmpty { (prepared, scripts) = ([], nil) }
        if !answered.isEmpty { answered = [] }
        lastKey = -1
        (isChanging, keepsEnds, isAtomic) = (false, false, false)
        filledCost = 0
        (takenCount, doneCount) = (0, 0)
        replies.errorCount = 0
        hasFailed = false
    }

    private func clearReplies() {
        if replies.buffer.capacity > Self.keptReplyByteCount {
            replies.buffer = ByteBuffer()
        } else if replies.buffer.writerIndex > 0 {
            replies.buffer.moveReaderIndex(to: 0)
            replies.buffer.moveWriterIndex(to: 0)
        }
        if !ends.isEmpty { ends.removeAll(keepingCapacity: ends.capacity <= Self.keptCommandCount) }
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

    /// If `reference` is nil, the key is that of the previous command on a sorted set. A command on a value needs no
    /// reference, but its index in the batch.
    func add(_ command: PipelineCommand, _ reference: KeyReference?) {
        if command.isDirectWrite { isChanging = true }
        filledCost += command.cost
        if let reference { lastKey = keys.add(reference) }
        var command = command
        if command.kind != .value { command.key = lastKey }
        commands.append(command)
    }

    /// Precondition: the part is empty, and all commands are direct ones on these keys.
    func fill(with commands: [PipelineCommand], on keys: KeyTable) {
        (self.commands, self.keys, lastKey) = (commands, keys, 0)
        isChanging = commands.contains(where: \.isDirectWrite)
        filledCost = commands.reduce(0) { $0 + $1.cost }
        keepsEnds = true
        ends.reserveCapacity(commands.count)
    }

    func add(_ command: PreparedCommand) {
        if command.isWrite { isChanging = true }
        if command.isScript, scripts == nil { (scripts, keepsEnds) = (PipelinedScripts(), true) }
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

    var pipelinedCount: Int { commands.count }
    /// A long pipeline may have only a few costly commands for each shard.
    var isBulk: Bool { filledCost >= TimeSlice.costMin || (!prepared.isEmpty && batch.count >= TimeSlice.costMin) }

    var operation: String { CommandName.operation(commands.compactMap(\.directName) + prepared.map(\.name)) }

    var scatteredValue: UInt64? {
        keepsEnds && !isDone && commands[doneCount].kind == .value ? commands[doneCount].scanPlace : nil
    }

    /// Another core has usually had the part's memory last.
    func prefetch() {
        Prefetch.storage(of: &commands, byteCount: 80)
        Prefetch.storage(of: &ends, byteCount: 40)
        Prefetch.storage(of: &replies.buffer, byteCount: 32)
        Prefetch.bytes(at: keyAddress, count: 32)
        Prefetch.bytes(at: replyAddress)
    }

    /// Precedes `prefetch`.
    static func prefetch(_ part: ObjectIdentifier) { Prefetch.object(part, byteCount: 320) }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool {
        rest.contains { $0.isDirect && isMeant(key(of: $0)) }
            || prepared.contains { $0.keys.contains(where: isMeant) }
            || scripts?.missingKeys.contains(where: isMeant) == true
    }

    func key(of command: PipelineCommand) -> LeaderboardKey {
        guard command.kind == .value else { return keys[command.key].key }
        return LeaderboardKey(project: project, id: String(decoding: id(ofValue: command), as: UTF8.self))
    }

    func id(ofValue command: PipelineCommand) -> UnsafeRawBufferPointer {
        batch.bytes[batch.contents[Int(command.index)][1]]
    }

    func missing(in shard: Shard) -> [MissingPiece] {
        guard shard.hasStored else { return [] }
        var missing: [MissingPiece] = []
        var last: Int32 = -1
        for command in commands[doneCount...] {
            if command.kind == .value {
                missing += shard.missing(for: id(ofValue: command), of: project, withLevels: command.isDirectWrite)
            } else if command.isDirect {
                guard command.key != last else { continue }
                last = command.key
                missing += shard.missing(for: keys[command.key].key, withLevels: false)
            } else if command.kind == .prepared {
                let other = prepared[Int(command.index)]
                for key in other.keys { missing += shard.missing(for: key, withLevels: other.isWrite) }
            }
        }
        for key in scripts?.missingKeys ?? [] { missing += shard.missing(for: key, withLevels: false) }
        return missing
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        let first = doneCount
        scripts?.beginRound()
        while mayContinue(replies.buffer.readableBytes, record, since: first) {
            if commands[doneCount].kind == .value, runValues(step.shard, &record, since: first) { continue }
            runUpToValue(step, &record, since: first)
            if scripts?.isDeferred == true || step.slice?.isPaused == true { return }
        }
    }

    /// When the record is full, the remaining commands wait for another round.
    @inline(__always)
    private func mayContinue(_ replyByteCount: Int, _ record: borrowing RecordBuilder, since first: Int) -> Bool {
        if isDone || isAtomic { return !isDone }
        guard replyByteCount < Self.roundByteCount else { return false }
        if doneCount == first { return true }
        return !record.isFull
    }

    /// Runs consecutive direct commands on values. False if the next one has declined.
    private func runValues(_ shard: Shard, _ record: inout RecordBuilder, since first: Int) -> Bool {
        guard let store = OpenValueStore(of: project, in: shard, at: record.time) else { return false }
        let (bytes, contents) = (batch.bytes, batch.contents)
        var fetchedCount = doneCount
        repeat {
            if doneCount == fetchedCount { fetchedCount += prefetchValues(on: store) }
            guard runValue(on: store, bytes, contents, &record) else { return false }
        } while mayContinue(replies.buffer.readableBytes, record, since: first) && commands[doneCount].kind == .value
        return true
    }

    @inline(__always)
    private func runValue(
        on store: OpenValueStore, _ bytes: UnsafeRawBufferPointer, _ contents: BatchContents,
        _ record: inout RecordBuilder
    ) -> Bool {
        let next = commands[doneCount]
        let command = DirectValueCommand(
            verb: next.verb, operand: next.operand, scanPlace: next.scanPlace, arguments: contents[Int(next.index)],
            bytes: bytes, replyByteCountMax: replyByteCountMax)
        guard command.run(on: store, &replies, &record) else { return false }
        doneCount += 1
        if keepsEnds { ends.append(replies.buffer.writerIndex) }
        return true
    }

    /// Returns how many of the next commands it has covered.
    private func prefetchValues(on store: OpenValueStore) -> Int {
        var count = 1
        while doneCount + count < commands.count, count < ValueLookahead.groupSize,
            commands[doneCount + count].kind == .value
        { count += 1 }
        if count > 1 { store.prefetch(count: count) { commands[doneCount + $0].scanPlace } }
        return count
    }

    /// Runs the next command, and those up to a direct command on a value.
    private func runUpToValue(_ step: ShardStep, _ record: inout RecordBuilder, since first: Int) {
        var runner = CommandRunner(
            shard: step.shard, now: record.time, project: project, seed: step.seed,
            reply: placeholder.take() ?? ReplyWriter(),
            replyByteCountMax: replyByteCountMax)
        swap(&runner.reply, &replies)
        var mayInterleave =
            commands.count >= CommandRunner.interleavedCountMin && keys.count > 1 && !step.hasBlockedClients
        var checkedCount = doneCount
        repeat {
            if let slice = step.slice, doneCount > first, !isAtomic {
                let count = doneCount - exchange(&checkedCount, with: doneCount)
                if slice.pause(after: commands[doneCount].isDirect ? max(count, 1) : TimeSlice.costMin) { break }
            }
            if commands[doneCount].key >= 0 {
                mayInterleave = mayInterleave && runInterleaved(&runner, &record)
                if mayInterleave { continue }
                // Blocked clients are served between any two commands.
                runDirectCommands(countMax: step.hasBlockedClients ? 1 : 128, in: batch.bytes, &runner, &record)
            } else {
                runOther(commands[doneCount], isFirst: doneCount == first, &runner, &record)
                if scripts?.isDeferred == true { break }
                doneCount += 1
                if keepsEnds { ends.append(runner.reply.buffer.writerIndex) }
            }
            if step.hasBlockedClients { step.commandEnded(&record) }
        } while mayContinue(runner.reply.buffer.readableBytes, record, since: first)
            && commands[doneCount].kind != .value
        swap(&runner.reply, &replies)
        placeholder = runner.reply
    }

    private func runOther(
        _ command: PipelineCommand, isFirst: Bool, _ runner: inout CommandRunner, _ record: inout RecordBuilder
    ) {
        let index = Int(command.index)
        switch command.kind {
        case .answered: runner.reply.buffer.writeImmutableBuffer(answered[index])
        case .prepared:
            guard let scripts, case .script(let call) = prepared[index].command else {
                return runner.run(prepared[index].command, &record)
            }
            scripts.run(call, isFirst: isFirst, &runner, &record)
        default:
            do throws(CommandError) {
                runner.run(try PreparedCommand(Arguments(batch[index]), project: project).command, &record)
            } catch {
                runner.reply.error(error)
            }
        }
    }

    /// Runs consecutive `ZADD`s to several keys. False if none has run.
    private func runInterleaved(_ runner: inout CommandRunner, _ record: inout RecordBuilder) -> Bool {
        rest.withUnsafeBufferPointer { rest in
            let (count, start) = (CommandRunner.interleavedCount(in: rest), runner.reply.buffer.writerIndex)
            guard count >= CommandRunner.interleavedCountMin,
                let length = runner.addInterleaved(
                    UnsafeBufferPointer(rebasing: rest[..<count]), keys, in: batch.bytes, &record)
            else { return false }
            doneCount += count
            if keepsEnds { for number in 1...count { ends.append(start + number * length) } }
            return true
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
                return isAtomic || reply.readableBytes < Self.roundByteCount
            }
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure(let error) = result {
            // Either nothing ran, or the results may be lost.
            discardRound()
            if error.isRouted, forwarder != nil, forward(after: error) { return }
            replies.errorCount += rest.count { $0.kind != .answered }
            fail(error)
        }
        end()
    }

    func end() { owner.take()?.finished() }

    // MARK: In several shards

    /// Runs one command, and returns the place of its reply. Precondition: all are direct commands on values.
    func runNextValue(_ step: ShardStep, into record: inout RecordBuilder) -> Range<Int> {
        let start = replies.buffer.writerIndex
        if let store = OpenValueStore(of: project, in: step.shard, at: record.time),
            runValue(on: store, batch.bytes, batch.contents, &record)
        {
            return start..<replies.buffer.writerIndex
        }
        runUpToValue(step, &record, since: doneCount)
        return start..<replies.buffer.writerIndex
    }

    /// Answers the next command without running it.
    func failNext(_ error: CommandError) {
        hasFailed = true
        replies.errorCount += 1
        add(reply: ByteBuffer(error))
    }

    /// For a command whose result may be lost. Later replies move.
    func replaceReply(at bytes: Range<Int>, with error: CommandError) {
        hasFailed = true
        let later = replies.buffer.getBytes(at: bytes.upperBound, length: replies.buffer.writerIndex - bytes.upperBound)
        replies.buffer.moveWriterIndex(to: bytes.lowerBound)
        replies.error(error)
        let growth = replies.buffer.writerIndex - bytes.upperBound
        replies.buffer.writeBytes(later!)
        for index in ends.indices where ends[index] >= bytes.upperBound { ends[index] += growth }
    }

    // MARK: At another node

    /// Ends a round whose replies stay here. Precondition: `keepsEnds` is set.
    func keepRound() { takenCount = doneCount }

    /// Discards the results of this round, which were lost.
    func discardRound() {
        if keepsEnds { ends.removeLast(doneCount - takenCount) }
        replies.buffer.moveWriterIndex(to: ends.last ?? replies.buffer.readerIndex)
        doneCount = takenCount
    }

    var version: ProtocolVersion { replies.version }
    var roundIsOpen: Bool { replies.buffer.readableBytes < Self.roundByteCount }
    /// The commands that haven't run yet.
    var rest: ArraySlice<PipelineCommand> { commands[doneCount...] }
    func preparedCommand(_ command: PipelineCommand) -> PreparedCommand { prepared[Int(command.index)] }

    /// The next command was answered before the run began.
    var isNextAnswered: Bool { commands[doneCount].kind == .answered }
    func addAnswered() { add(reply: answered[Int(commands[doneCount].index)]) }

    func add(reply: ByteBuffer) {
        replies.buffer.writeImmutableBuffer(reply)
        doneCount += 1
        if keepsEnds { ends.append(replies.buffer.writerIndex) }
    }

    /// Adds the replies to the next commands.
    func add(_ other: CommandReplies, _ indices: Range<Int>) {
        let bytes = other.start(of: indices.lowerBound)..<other.start(of: indices.upperBound)
        if keepsEnds {
            let shift = replies.buffer.writerIndex - bytes.lowerBound
            for index in indices { ends.append(shift + other.ends[index]) }
        }
        other.bytes.withUnsafeReadableBytes {
            _ = replies.buffer.writeBytes(UnsafeRawBufferPointer(rebasing: $0[bytes]))
        }
        doneCount += indices.count
    }

    /// Adds an error reply for each remaining command.
    func fail(_ error: ServiceError) {
        hasFailed = true
        let reply = ByteBuffer(CommandError(error))
        while !isDone { if isNextAnswered { addAnswered() } else { add(reply: reply) } }
    }

    /// The replies to the commands that have run. Precondition: `keepsEnds` is set, and no reply was taken.
    var repliesSoFar: CommandReplies { CommandReplies(replies.buffer, endingAt: ends) }

    // MARK: Back at the connection

    /// All available replies were taken.
    var isTaken: Bool { takenCount == doneCount }

    func takeAllReplies(into output: inout ByteBuffer) {
        if scripts != nil {
            while takeReply(into: &output) {}
            return
        }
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
        scripts?.receipt.collect(from: &replies.buffer)
        let count = ends[place] - replies.buffer.readerIndex
        replies.buffer.readWithUnsafeReadableBytes { bytes in
            replyAddress = bytes.baseAddress
            return output.writeBytes(UnsafeRawBufferPointer(rebasing: bytes[..<count]))
        }
        takenCount += 1
        if isTaken { clearReplies() }
        return true
    }
}
