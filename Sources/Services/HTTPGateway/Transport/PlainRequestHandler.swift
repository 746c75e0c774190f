import Admission
import AsyncIO
import Formats
import HTTPServing
import NIOCore
import NodeCalls
import Tenancy

/// Answers plain requests that have arrived whole, which are nearly all, from the bytes that the socket got.
///
/// Everything else is passed on to the parser and to Hummingbird, whose sequences and tasks are made for bodies that are
/// read while they arrive, and cost more than a small request itself. Both ways lead to the same responder. Requests are
/// answered in their order: while Hummingbird is answering, it gets what comes, and while this handler is, the rest
/// waits. Only this handler sees both ways, so it has the idle timer.
final class PlainRequestHandler: ChannelDuplexHandler, RemovableChannelHandler, OutboxSender, ExchangeOwner,
    DirectReader
{
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = IOData
    typealias OutboundOut = IOData

    private let pool: ExchangePool
    private let outbox: Outbox
    private let eventLoop: any EventLoop
    private var context: ChannelHandlerContext?
    private var socket: (any DirectSocket)?
    private let passedOn: ParsedRequests
    private let idleTimeout: TimeAmount?
    private var idleTimer: Scheduled<Void>?
    /// When this handler last answered, or the connection began.
    private var lastAnswer = NIODeadline.distantPast
    private let reader: PlainHeadReader
    /// Nil until the first request: a connection learns its address late.
    private var peer: IPAddress?
    private let knownKey = KnownKey()

    /// What has arrived and belongs to nobody yet. Nil rather than empty: all empty buffers share one reference count.
    private var bytes: ByteBuffer?
    private var byteCount: Int { bytes?.readableBytes ?? 0 }
    /// Runs while a score's head waits for its body.
    private var bodyTimer: Scheduled<Void>?
    private var isBodyLate = false
    /// The connection ends after the current request.
    private var isLast = false
    /// The write of that request's response.
    private var lastWrite: EventLoopFuture<Void>?
    private var isActive = true
    /// How much of the last request is still to be passed on.
    private var restByteCount = 0
    /// The parser gets everything from here on: not all requests are plain, or the server is stopping.
    private var isOver = false
    private var isAnswering = false
    private var isProceeding = false
    /// Events that came while a request was being answered.
    private var events: [Any] = []
    /// Between the first part of a read and its end.
    private var isInRead = false
    /// Answers that were not sent yet.
    private var output = ByteBuffer()
    private var isInOutbox = false
    /// Cached, because asking the channel takes long.
    private var isWritable = true
    private var hasPassedOn = false
    private var isReadPutOff = false
    private var isInputClosed = false
    /// Once the client watches boards, the connection serves nothing else.
    private var live: LiveSender?

    /// How much a client may send ahead, and how many bytes of answers are collected.
    private static let byteCountMax = 64 << 10
    /// Multiplied by thousands of connections.
    private static let keptByteCount = 1 << 11
    /// Many clients write head and body separately, and a new connection reads a list in pieces. A body that takes
    /// longer is left to `SlowClientGuard`.
    private static let bodyPatience = TimeAmount.milliseconds(50)

    init(
        headerByteCountMax: Int, idleTimeout: TimeAmount?, passedOn: ParsedRequests, outbox: Outbox, pool: ExchangePool
    ) {
        reader = PlainHeadReader(byteCountMax: headerByteCountMax)
        eventLoop = pool.eventLoop
        self.idleTimeout = idleTimeout
        self.passedOn = passedOn
        self.outbox = outbox
        self.pool = pool
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        lastAnswer = context.eventLoop.now
        closeWhenIdle()
        if !pool.isSecure { context.triggerUserOutboundEvent(DirectSocketRequest(self), promise: nil) }
    }

    func use(_ socket: any DirectSocket) { self.socket = socket }

    func handlerRemoved(context: ChannelHandlerContext) {
        (self.context, socket) = (nil, nil)
        idleTimer?.cancel()
        idleTimer = nil
        stopWaitingForBody()
    }

    /// Requests only note the time, which is cheaper than moving a timer.
    private func closeWhenIdle() {
        guard let context, let idleTimeout else { return }
        let now = context.eventLoop.now
        let isClientWaiting = isAnswering || passedOn.openCount > 0 && !passedOn.isReadingBody
        let deadline = (isClientWaiting ? now : max(lastAnswer, passedOn.lastProgress)) + idleTimeout
        guard now < deadline else { return context.close(promise: nil) }
        let handler = NIOLoopBound(self, eventLoop: context.eventLoop)
        idleTimer = context.eventLoop.scheduleTask(deadline: deadline) { handler.value.closeWhenIdle() }
    }

    // MARK: Requests

    /// Takes exactly one whole request on a connection that has nothing else to do.
    func take(_ received: UnsafeRawBufferPointer) -> Bool {
        guard !isAnswering, !isProceeding, !isLast, !isOver, !passedOn.isOver, byteCount == 0, restByteCount == 0 else {
            return false
        }
        let exchange = pool.take()
        guard case .head(let head) = reader.read(received, into: &exchange.request),
            head.wholeByteCount == received.count,
            isAnswerable(head, exchange, among: received.count)
        else {
            pool.give(exchange)
            return false
        }
        exchange.request.appendBody(received.part(from: head.byteCount))
        start(exchange, head)
        return true
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard lastWrite == nil else { return }
        isInRead = true
        if byteCount == 0 {
            bytes = unwrapInboundIn(data)
        } else {
            // Or it would keep all that was ever sent by a client that is always ahead.
            bytes?.discardReadBytes()
            bytes?.writeImmutableBuffer(unwrapInboundIn(data))
        }
        proceed(context)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        isInRead = false
        // The other handlers have nothing to complete.
        guard hasPassedOn else { return }
        hasPassedOn = false
        context.fireChannelReadComplete()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        isWritable = context.channel.isWritable
        context.fireChannelWritabilityChanged()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if let live {
            if event is ChannelShouldQuiesceEvent { live.leaveSoon() }
            if case .inputClosed? = event as? ChannelEvent { context.close(promise: nil) }
            return
        }
        if lastWrite != nil { return closeAfterLastWrite(on: event, context) }
        events.append(event)
        if event as? ChannelEvent == .inputClosed { isInputClosed = true }
        if event is ChannelShouldQuiesceEvent { isOver = true }
        proceed(context)
    }

    func channelInactive(context: ChannelHandlerContext) {
        live = nil
        isActive = false
        context.fireChannelInactive()
    }

    /// The later handlers don't know of a live stream, so only its sender may end it.
    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        if live != nil {
            promise?.succeed()
        } else if isInputClosed, isActive, mode != .input {
            closeAfterOutput(context, promise: promise)
        } else {
            context.close(mode: mode, promise: promise)
        }
    }

    /// A client that has closed its side may still read, for as long as the idle timeout. NIO would drop pending writes,
    /// even when only the output is closed.
    private func closeAfterOutput(_ context: ChannelHandlerContext, promise: EventLoopPromise<Void>?) {
        let timer = idleTimeout.map { eventLoop.assumeIsolated().scheduleTask(in: $0) { context.close(promise: nil) } }
        context.writeAndFlush(wrapOutboundOut(.byteBuffer(ByteBuffer()))).assumeIsolated().whenComplete { _ in
            timer?.cancel()
            context.close(promise: promise)
        }
    }

    func read(context: ChannelHandlerContext) {
        isReadPutOff = isAnswering && byteCount > Self.byteCountMax
        if !isReadPutOff { context.read() }
    }

    /// Takes what has arrived, up to a request that must be waited for.
    private func proceed(_ context: ChannelHandlerContext) {
        // An answer may be there at once, and the loop below goes on.
        if isProceeding { return }
        isProceeding = true
        while !isAnswering, byteCount > 0, takeNext(context) {}
        isProceeding = false
        if isAnswering { return }
        if !events.isEmpty {
            // Hummingbird may close the connection now, and decides about a request that has only begun.
            sendOutput()
            if byteCount > 0 { isOver = true }
            passOn(byteCount, context)
        }
        if hasPassedOn, !isInRead || !events.isEmpty {
            // Hummingbird looks at what it got only then.
            hasPassedOn = false
            context.fireChannelReadComplete()
        }
        if !events.isEmpty {
            let events = events
            self.events = []
            for event in events { context.fireUserInboundEventTriggered(event) }
        }
        if isReadPutOff {
            isReadPutOff = false
            context.read()
        }
    }

    /// False if more bytes are needed.
    private func takeNext(_ context: ChannelHandlerContext) -> Bool {
        if passedOn.isOver { isOver = true }
        if isOver || restByteCount > 0 {
            passOn(isOver ? byteCount : min(restByteCount, byteCount), context)
            return true
        }
        let exchange = pool.take()
        let outcome = bytes!.withUnsafeReadableBytes { reader.read($0, into: &exchange.request) }
        if case .head(let head) = outcome, isAnswerable(head, exchange, among: byteCount) {
            moveBody(of: head, to: exchange)
            start(exchange, head)
            return true
        }
        defer { pool.give(exchange) }
        switch outcome {
        case .incomplete: return false
        case .other: isOver = true
        case .head(let head):
            if waitsForBody(head, exchange, context) { return false }
            if head.isLast { isOver = true } else { restByteCount = head.wholeByteCount }
        }
        return true
    }

    private func isAnswerable(_ head: PlainHead, _ exchange: Exchange, among byteCount: Int) -> Bool {
        guard head.wholeByteCount <= byteCount, passedOn.openCount == 0, isWritable else { return false }
        guard head.isLast else { return exchange.request.isAnsweredWhole }
        return head.wholeByteCount == byteCount && ShortTarget(exchange.request) != nil
    }

    private func waitsForBody(_ head: PlainHead, _ exchange: Exchange, _ context: ChannelHandlerContext) -> Bool {
        guard !isBodyLate, head.wholeByteCount > byteCount, head.wholeByteCount <= Self.byteCountMax,
            ShortTarget(exchange.request) != nil
        else { return false }
        guard bodyTimer == nil else { return true }
        bodyTimer = eventLoop.assumeIsolated().scheduleTask(in: Self.bodyPatience) {
            (self.bodyTimer, self.isBodyLate) = (nil, true)
            self.proceed(context)
        }
        return true
    }

    private func stopWaitingForBody() {
        isBodyLate = false
        if bodyTimer != nil { bodyTimer.take()?.cancel() }
    }

    private func moveBody(of head: PlainHead, to exchange: Exchange) {
        stopWaitingForBody()
        if head.bodyByteCount > 0 {
            bytes?.withUnsafeReadableBytes {
                exchange.request.appendBody($0.part(head.byteCount..<head.wholeByteCount))
            }
        }
        // Releasing the buffer lets the socket use it for its next read.
        if head.wholeByteCount == byteCount {
            bytes = nil
        } else {
            bytes?.moveReaderIndex(forwardBy: head.wholeByteCount)
        }
    }

    private func start(_ exchange: Exchange, _ head: PlainHead) {
        (isAnswering, isLast) = (true, head.isLast)
        if case .none = peer { peer = IPAddress(context?.channel.remoteAddress) }
        exchange.start(from: peer, knownKey, for: self)
    }

    private func passOn(_ byteCount: Int, _ context: ChannelHandlerContext) {
        guard byteCount > 0 else { return }
        // The next answer may be Hummingbird's.
        sendOutput()
        restByteCount = max(0, restByteCount - byteCount)
        stopWaitingForBody()
        let some = bytes!.readSlice(length: byteCount)!
        if self.byteCount == 0 { bytes = nil }
        hasPassedOn = true
        context.fireChannelRead(wrapInboundOut(some))
    }

    // MARK: Answers

    func send(_ reply: Reply, tag: Int) {
        guard isActive, let context else { return }
        let encoded = pool.plainReply.encode(reply, date: pool.date, isLast: isLast)
        // Replies to pipelined requests are collected.
        let isAlone = !isLast && byteCount == 0 && output.readableBytes == 0
        if !isAlone || socket?.send(encoded) != true { output.writeBytes(encoded) }
        didAnswer(context)
    }

    func send(_ response: Response, tag: Int) {
        guard isActive, let context else { return }
        if case .live(let stream) = response.body { return watch(stream, response, context) }
        // Uploads and exports are answered with a stream, but not here.
        guard case .complete(let body) = response.body else { return context.close(promise: nil) }
        output.writeHead(of: response, date: pool.date, isLast: isLast)
        output.writeImmutableBuffer(body)
        didAnswer(context)
    }

    private func didAnswer(_ context: ChannelHandlerContext) {
        isAnswering = false
        lastAnswer = eventLoop.now
        if isLast { return sendLastOutput(context) }
        if output.readableBytes >= Self.byteCountMax {
            sendOutput()
        } else if output.readableBytes > 0, !isInOutbox {
            isInOutbox = true
            outbox.add(self, byteCount: output.readableBytes)
        }
        proceed(context)
    }

    private func watch(_ stream: LiveStream, _ answer: Response, _ context: ChannelHandlerContext) {
        // `isAnswering` stays set: what else the client has sent isn't answered.
        output.writeHead(of: answer, date: pool.date, isLast: false)
        sendOutput()
        live = LiveSender(stream, context)
        live?.begin()
    }

    func sendOutput() {
        isInOutbox = false
        guard let context, output.readableBytes > 0 else { return }
        context.writeAndFlush(wrapOutboundOut(.byteBuffer(output)), promise: nil)
        // The kernel nearly always takes the data at once. The buffer is then used again.
        if output.capacity <= Self.keptByteCount { output.clear() } else { output = ByteBuffer() }
    }

    /// Closes only the output: if the client sent more, a full close would reset the connection and lose the response.
    private func sendLastOutput(_ context: ChannelHandlerContext) {
        let (last, earlier) = (output, events)
        (output, bytes, events) = (ByteBuffer(), nil, [])
        let written = eventLoop.makePromise(of: Void.self)
        lastWrite = written.futureResult
        context.writeAndFlush(wrapOutboundOut(.byteBuffer(last)), promise: written)
        written.futureResult.assumeIsolated().whenComplete { _ in context.close(mode: .output, promise: nil) }
        for event in earlier { closeAfterLastWrite(on: event, context) }
        if isReadPutOff { read(context: context) }
    }

    private func closeAfterLastWrite(on event: Any, _ context: ChannelHandlerContext) {
        guard event as? ChannelEvent == .inputClosed || event is ChannelShouldQuiesceEvent else { return }
        lastWrite?.assumeIsolated().whenComplete { _ in context.close(promise: nil) }
    }
}
