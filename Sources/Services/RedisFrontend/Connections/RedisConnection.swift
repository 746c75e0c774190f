internal import Leaderboards
internal import Admission
internal import AsyncIO
internal import ControlPlane
internal import Logging
internal import NIOCore
internal import NIOExtras
import NodeCalls
internal import RedisProtocol
internal import Telemetry
internal import Tenancy

/// A client's connection: parses commands, has them run, and sends the replies in order.
///
/// All commands from one read go to their shards together, as a *run*. The connection doesn't read further until the
/// run is answered. This bounds the work in progress per client: a client that sends faster than the node works fills
/// its own socket buffer. Commands that need a task, or that wait for entries, run alone between runs.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class RedisConnection: ChannelDuplexHandler, OutboxSender, @unchecked Sendable {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    let shared: SessionContext
    let eventLoop: any EventLoop
    let keyCache: KeyCache
    private let outbox: Outbox
    let coalescer: CommandCoalescer
    var socket: (any DirectSocket)?
    var readAhead: ReadAhead?
    /// The result of a charge for commands that then couldn't join a coalesced batch.
    var earlyCharge: CommandCharge?
    private var isInOutbox = false
    private(set) var parser: CommandParser
    var session: ClientSession
    let batch = CommandBatch()
    let inFlight = RequestInFlight()
    var state = ConnectionState()
    /// The reply to commands beyond the rate limits.
    private var refusal = ByteBuffer()
    let run: CommandGroup
    private lazy var transactions = TransactionGroup(batch, shared, on: eventLoop)
    /// The batch's transactions before this index were declined, so the session queues their commands.
    private var declinedEnd = 0
    /// The command that is waiting for entries, if any.
    private var blockedPop: BlockedPop?
    /// Replies that haven't been sent yet.
    var output = ByteBuffer()
    private(set) var context: ChannelHandlerContext?
    var listening: Listening?
    /// `work` is on the stack.
    private var isWorking = false
    private var incompleteCommand: BufferReservation?
    var progressTimeout = ProgressTimeout()

    init(_ shared: SessionContext, on eventLoop: any EventLoop) {
        self.shared = shared
        self.eventLoop = eventLoop
        keyCache = shared.keyCaches[eventLoop]
        run = CommandGroup(batch, replyByteCountMax: shared.configuration.replyByteCountMax, shared.forwarder)
        outbox = shared.outboxes[eventLoop]
        coalescer = shared.coalescers[eventLoop]
        session = ClientSession(context: shared)
        var limits = CommandParser.Limits()
        limits.bulkBytesMax = shared.configuration.argumentByteCountMax
        limits.isAuthenticated = false
        parser = CommandParser(limits: limits)
    }

    // MARK: The channel

    func channelActive(context: ChannelHandlerContext) {
        self.context = context
        session.address = IPAddress(context.channel.remoteAddress)
        session.localHost = context.channel.localAddress?.ipAddress
        shared.clients.enter()
        do throws(CommandError) {
            try session.useImplicitKey()
            guard takeSeat() else { throw Self.tooManyClients }
            parser.limits.isAuthenticated = session.isAuthenticated
            requestSocket(context)
            watch()
        } catch {
            output.writeImmutableBuffer(ByteBuffer(error))
            state.input = .ended
            send()
        }
        context.fireChannelActive()
    }

    func channelInactive(context: ChannelHandlerContext) {
        self.context = nil
        blockedPop?.cancel()
        if state.activity != .task { updateListening() }
        shared.clients.leave()
        leaveSeat()
        incompleteCommand = nil
        progressTimeout.end()
        context.fireChannelInactive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if state.input == .ended { return }
        parser.append(unwrapInboundIn(data))
        if state.isIdle { work() }
    }

    func channelReadComplete(context: ChannelHandlerContext) { send(soon: true) }

    /// While commands are in progress, reads once more but not further. Turning reads off and on for each command would
    /// cost more than the memory for one read.
    func read(context: ChannelHandlerContext) {
        if mayRead { context.read() } else { state.isReadWanted = true }
    }

    private var mayRead: Bool {
        state.input == .open && state.isWritable
            && (state.isIdle || (!state.isBatchLeft && parser.pendingByteCount == 0))
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        progressTimeout.noteProgress()
        state.isWritable = context.channel.isWritable
        if state.isWritable {
            if listening != nil { pushMessagesSoon() }
            if state.activity == .stalled {
                state.activity = .running
                run.startRound(shared.service)
            } else if state.isIdle {
                work()
                send()
            }
        } else {
            startReadingAhead(context)
        }
        watch()
        context.fireChannelWritabilityChanged()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        switch event {
        case ChannelEvent.inputClosed where state.input != .ended && blockedPop == nil:
            state.input = .draining
            if state.isIdle { resume() }
        case is ChannelShouldQuiesceEvent, ChannelEvent.inputClosed: end()
        default: context.fireUserInboundEventTriggered(event)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // Clients may disconnect at any time.
        shared.logger.debug("a client's connection failed: \(error)")
        context.close(promise: nil)
    }

    /// Closes the connection after the commands in progress. A wait for entries is cancelled, since it could last
    /// forever.
    private func end() {
        state.input = .ended
        blockedPop?.cancel()
        if state.isIdle { send() }
    }

    // MARK: Sending

    /// Sends the collected replies, then resumes reading.
    ///
    /// - Parameter soon: batch them with the replies to other clients that are ready now
    private func send(soon: Bool = false) {
        guard let context else { return }
        if state.isDrained { state.input = .ended }
        if !soon || state.input == .ended {
            sendOutput()
        } else if output.readableBytes > 0, !isInOutbox {
            isInOutbox = true
            outbox.add(self, byteCount: output.readableBytes)
        }
        watch()
        if state.isIdle, state.input == .ended {
            // Completes when the kernel has everything that was written before.
            return context.writeAndFlush(wrapOutboundOut(ByteBuffer())).whenComplete { [self] _ in
                self.context?.close(promise: nil)
            }
        }
        readIfWanted(context)
    }

    private func readIfWanted(_ context: ChannelHandlerContext) {
        guard state.isReadWanted, mayRead else { return }
        state.isReadWanted = false
        context.read()
    }

    func sendOutput() {
        isInOutbox = false
        if let context, output.readableBytes > 0 { write(context) }
    }

    private func write(_ context: ChannelHandlerContext) {
        if output.withUnsafeReadableBytes({ socket?.send($0) }) != true {
            // A large write changes writability at once, and that handler must not send the same bytes again.
            let sent = exchange(&output, with: ByteBuffer())
            let promise = sent.readableBytes > Self.unchargedByteCount ? reserve(untilSent: sent) : nil
            context.writeAndFlush(Self.wrapOutboundOut(sent), promise: promise)
            guard output.readableBytes == 0 else { return }
            output = consume sent
        }
        // The kernel nearly always takes the data at once. The buffer is then reused for the next replies.
        if output.capacity <= Self.keptByteCount { output.clear() } else { output = ByteBuffer() }
    }

    /// Starts the timeout if the client owes something, and charges an incomplete command.
    private func watch() {
        guard context != nil else { return }
        if incompleteCommand != nil { incompleteCommand = nil }
        if parser.pendingByteCount > Self.unchargedByteCount { incompleteCommand = reserve(parser.pendingByteCount) }
        let owes =
            !isAuthenticated || !state.isWritable
            || (state.isIdle && (state.input == .ended || parser.pendingByteCount > 0))
        progressTimeout.watch(owes: owes, seconds: shared.configuration.patienceSeconds, on: eventLoop) { [self] in
            if progressTimeout.isOver { self.context?.close(promise: nil) } else { watch() }
        }
    }

    private var isAuthenticated: Bool { parser.limits.isAuthenticated }

    /// Whether nothing is left to run or to send, and the connection reads on.
    var isAtRest: Bool {
        state.isIdle && !state.isBatchLeft && !state.isReadWanted && mayRead && parser.pendingByteCount == 0
            && output.readableBytes == 0 && context != nil && readAhead?.isEmpty != false
    }

    // MARK: Commands

    /// Processes what has arrived, until no complete command is left or there is something to wait for.
    private func work() {
        isWorking = true
        defer { isWorking = false }
        while state.isIdle, state.takesOutput, let context {
            if output.readableBytes >= ShardBatch.roundByteCount {
                state.activity = .replying
                write(context)
                becomeIdle()
                continue
            }
            if state.isBatchLeft {
                if let end = state.allowedEnd {
                    takeCommands(allowedUpTo: end)
                } else {
                    charge(state.batchEnd - state.next)
                }
                continue
            }
            // A violation stays among the pending bytes.
            if parser.pendingByteCount == 0 { return }
            var problem: ProtocolError?
            do throws(ProtocolError) { _ = try parser.next(into: batch) } catch { problem = error }
            (state.next, state.batchEnd, state.allowedEnd, declinedEnd) = (0, batch.count, nil, 0)
            if !state.isBatchLeft {
                if let problem { fail(problem) }
                return
            }
        }
    }

    /// Takes the commands that waited for their charge, as `work` would have, even if the client has since closed.
    func chargeArrived(_ charge: CommandCharge) {
        allow(charge)
        becomeIdle()
        isWorking = true
        takeCommands(allowedUpTo: state.next + charge.count)
        isWorking = false
        if state.input == .ended || context == nil { blockedPop?.cancel() }
        work()
        send()
    }

    func allow(_ charge: CommandCharge) {
        state.allowedEnd = state.next + charge.count
        guard let denial = charge.denial else { return }
        refusal = ByteBuffer(CommandError(denial))
        if case .rateLimited = denial { pauseReading() }
    }

    private func pauseReading() {
        guard state.input == .open, let time = shared.holdingTimes.next() else { return }
        state.input = .throttled
        eventLoop.scheduleTask(in: TimeAmount(time)) { [self] in
            if state.input == .throttled { state.input = .open }
            if let context { readIfWanted(context) }
        }
    }

    private func fail(_ problem: ProtocolError) {
        session.writer.error(problem)
        note()
        output.writeImmutableBuffer(session.takeReplies())
        state.input = .ended
    }

    /// Takes the batch's commands up to one that must run alone, and starts them.
    private func takeCommands(allowedUpTo allowedEnd: Int) {
        if isAuthenticated {
            progressTimeout.noteProgress()
            // Checked each time, because the previous commands may have taken long.
            session.revalidate()
            parser.limits.isAuthenticated = session.pass != nil
        }
        keyCache.refresh()
        beginFlight()
        defer { if state.isIdle { inFlight.end() } }
        if isAtTransaction, startTransactions(allowedUpTo: allowedEnd) { return }
        run.begin(
            project: session.pass?.caller.project.text ?? "", version: session.version,
            ageMax: session.isReadOnly ? session.ageMax : nil)
        fillRun(allowedUpTo: allowedEnd)
    }

    func fillRun(allowedUpTo allowedEnd: Int) {
        var alone: ClientSession.Routed?
        let (first, count) = (state.next, state.batchEnd)
        var (readCount, deadline, isPaused) = (0, NIODeadline?.none, false)
        batch.withContents { bytes, contents in
            // Read once for many commands: the session is large, and each access to a computed property copies it.
            var (rights, named) = (directRights, NamedCommands())
            while state.next < count {
                if state.next >= allowedEnd {
                    session.transaction.fail()
                    answer(refusal)
                    state.next += 1
                    continue
                }
                if rights.any, let (command, key) = PipelineCommand.parse(contents[state.next], in: bytes),
                    rights.allow(command),
                    run.add(command, at: state.next, key: UnsafeRawBufferPointer(rebasing: bytes[key.range]), keyCache)
                {
                    named.name(command, bytes[contents[state.next][0]], in: inFlight)
                    if !command.isDirectWrite { readCount += 1 }
                    state.next += 1
                    continue
                }
                if state.next > first, isAtTransaction { break }
                let routedReadCount = session.readCount
                alone = take(Arguments(batch[state.next]))
                // A command that must run alone is routed again after the current run.
                if alone == nil || run.isEmpty { state.next += 1 } else { session.readCount = routedReadCount }
                if alone != nil || session.isClosing { break }
                if output.readableBytes + run.answeredByteCount >= ShardBatch.roundByteCount { break }
                isPaused = count - state.next >= 4 && pauseFilling(at: &deadline, allowedUpTo: allowedEnd)
                if isPaused { break }
                rights = directRights
            }
        }
        note(reads: readCount)
        shared.clients.noteCommands(state.next - first)
        if session.isClosing { state.input = .ended }
        if run.isEmpty {
            endRun()
            switch alone {
            case .slow(let arguments): startTask(arguments)
            case .waiting(let command, let place, let timeout):
                // Only authenticated clients get here.
                let pass = session.pass!
                start(BlockedPop(command, timeout, at: place, shared, pass: pass, version: session.version))
            default: if session.transaction.isOpen { pause(afterQueuing: state.next - first) }
            }
        } else if !isPaused {
            startRun()
        }
    }

    private func answer(_ reply: ByteBuffer) {
        if run.isEmpty { output.writeImmutableBuffer(reply) } else { run.add(answer: reply) }
    }

    /// Returns how to run a command that can't be part of a run; nil if it's done or added to the run.
    private func take(_ arguments: Arguments) -> ClientSession.Routed? {
        name(arguments)
        let routed = session.route(arguments)
        if session.ageMax == nil { run.disallowStaleReads() }
        switch routed {
        case .answered(let reply): answer(reply)
        case .prepared(let command, let place): if !run.add(command, at: place, keyCache) { return routed }
        case .waiting, .slow: return routed
        }
        return nil
    }

    /// Called when some or all commands of the run are answered.
    func roundEnded() {
        guard state.activity == .running else { return }
        run.takeReplies(into: &output)
        if run.hasScripts { session.note(run.takeReceipt()) }
        if let context, output.readableBytes >= Self.outputByteCountMax { write(context) }
        if run.isDone {
            note(errors: run.errorCount)
            run.measure()
            endRun()
            return session.receipt.publications.isEmpty ? resume() : startTask(nil)
        }
        guard context != nil else { return }
        if state.isWritable { run.startRound(shared.service) } else { state.activity = .stalled }
    }

    private func endRun() {
        run.end()
        if !state.isBatchLeft { batch.removeAll(keepingCapacity: true) }
    }

    /// False if the session must take the next command.
    private func startTransactions(allowedUpTo allowedEnd: Int) -> Bool {
        guard state.next < allowedEnd, session.transaction.isPlain, let caller = session.pass?.caller else {
            return false
        }
        inFlight.add(command: "multi")
        let transactions = transactions
        let isTaken =
            session.transaction.isOpen
            ? transactions.take(session.transaction, by: caller, version: session.version)
            : state.next >= declinedEnd && session.allowsDirectCommands
                && transactions.take(state.next..<allowedEnd, by: caller, version: session.version)
        guard isTaken else { return false }
        state.activity = .transaction
        state.next += transactions.commandCount
        transactions.start(for: self)
        return true
    }

    func transactionsEnded(_ transactions: TransactionGroup) {
        if transactions.hasRun {
            note(reads: transactions.readCount, errors: transactions.takeReplies(into: &output))
            shared.clients.noteCommands(transactions.commandCount)
            if transactions.isQueued { session.transaction.end() }
        } else {
            if transactions.isQueued { session.transaction.isDeclined = true } else { declinedEnd = state.next }
            state.next -= transactions.commandCount
        }
        transactions.end()
        if !state.isBatchLeft { batch.removeAll(keepingCapacity: true) }
        if let context, output.readableBytes >= Self.outputByteCountMax { write(context) }
        resume()
    }

    private func start(_ pop: BlockedPop) {
        state.activity = .blocked
        blockedPop = pop
        pop.start(on: eventLoop) { [self] reply in
            blockedPop = nil
            note(errors: reply.isErrorReply ? 1 : 0)
            output.writeImmutableBuffer(reply)
            resume()
        }
        if state.input == .draining, blockedPop != nil { end() }
    }

    /// - Parameter arguments: nil only to publish the messages of scripts
    private func startTask(_ arguments: Arguments?) {
        state.activity = .task
        let session = session
        // The task frees the commands of a large transaction, not the event loop.
        self.session.transaction.end()
        let isStarted = shared.background.run { [self] in
            inFlight.adoptTask()
            var session = session
            let replies = if let arguments { await session.runSlowly(arguments) } else { ByteBuffer() }
            await session.settleScripts()
            eventLoop.execute { [session] in self.taskEnded(session, replies) }
        }
        if !isStarted { state.input = .ended }
    }

    private func taskEnded(_ session: ClientSession, _ replies: ByteBuffer) {
        let isOther = session.caller !== self.session.caller
        (self.session, state.activity) = (session, .replying)
        updateListening()
        note()
        let isRefused = isOther && context != nil && !takeSeat()
        output.writeImmutableBuffer(isRefused ? ByteBuffer(Self.tooManyClients) : replies)
        parser.limits.isAuthenticated = session.isAuthenticated
        if session.isAuthenticated { progressTimeout.noteProgress() }
        // Commands after AUTH in the same batch count towards the limits of the new API key.
        if isOther { state.allowedEnd = nil }
        if session.isClosing || isRefused { state.input = .ended }
        resume()
    }

    /// Called when whatever the connection waited for is complete. Inside `work`, its loop continues by itself.
    func resume() {
        becomeIdle()
        if isWorking { return }
        work()
        send()
    }

    func becomeIdle() {
        state.activity = .idle
        inFlight.end()
    }
}
