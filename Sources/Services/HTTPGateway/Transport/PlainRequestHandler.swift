import HTTPConventions
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import NIOHTTP1
import NodeCalls
import Tenancy

/// Answers plain requests that have arrived whole, which are nearly all, from the bytes that the socket got.
///
/// Everything else is passed on to the parser and to Hummingbird, whose sequences and tasks are made for bodies that are
/// read while they arrive, and cost more than a small request itself. Both ways lead to the same responder. Requests are
/// answered in their order: while Hummingbird is answering, it gets what comes, and while this handler is, the rest
/// waits. Only this handler sees both ways, so it has the idle timer.
final class PlainRequestHandler: ChannelDuplexHandler, RemovableChannelHandler, OutboxSender {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = IOData
    typealias OutboundOut = IOData

    typealias Responder = @Sendable (Request, GatewayContext, @escaping Progress.Receiver) -> Void

    /// The requests that Hummingbird got. Counted by `RequestGuard`.
    final class PassedOn {
        /// How many have no complete answer yet.
        var openCount = 0
        /// One of them was refused, and the connection ends.
        var isOver = false
        /// The body of the last one is still arriving.
        var isReadingBody = false
        /// When the parser last got a whole head or part of a body, or an answer ended.
        var lastProgress = NIODeadline.distantPast
    }

    private let begin: Responder
    private let logger: Logger
    private let outboxes: PerEventLoop<Outbox>
    private var outbox: Outbox!
    private var context: ChannelHandlerContext?
    private let clock: any NodeClock
    private let passedOn: PassedOn
    private let idleTimeout: TimeAmount?
    private var idleTimer: Scheduled<Void>?
    /// When this handler last answered, or the connection began.
    private var lastAnswer = NIODeadline.distantPast
    private var reader: PlainHeadReader
    private var date = HTTPDate()
    /// Nil until the first request: a connection learns its address late.
    private var client: GatewayContext?
    private var actor: ConnectionActor?

    /// What has arrived and belongs to nobody yet.
    private var bytes = ByteBuffer()
    /// The last request's body. Its memory is used again, unless that request still needs it.
    private var body = ByteBuffer()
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
    /// Once the client watches boards, the connection serves nothing else.
    private var live: LiveSender?

    /// How much a client may send ahead, and how many bytes of answers are collected.
    private static let byteCountMax = 64 << 10
    /// Multiplied by thousands of connections.
    private static let keptByteCount = 1 << 11

    init(
        headerByteCountMax: Int, idleTimeout: TimeAmount?, clock: any NodeClock, passedOn: PassedOn, logger: Logger,
        outboxes: PerEventLoop<Outbox>, begin: @escaping Responder
    ) {
        reader = PlainHeadReader(byteCountMax: headerByteCountMax)
        self.idleTimeout = idleTimeout
        self.clock = clock
        self.passedOn = passedOn
        self.logger = logger
        self.outboxes = outboxes
        self.begin = begin
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        outbox = outboxes[context.eventLoop]
        lastAnswer = context.eventLoop.now
        closeWhenIdle()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        idleTimer?.cancel()
        idleTimer = nil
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

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        isInRead = true
        if bytes.readableBytes == 0 {
            bytes = unwrapInboundIn(data)
        } else {
            // Or it would keep all that was ever sent by a client that is always ahead.
            bytes.discardReadBytes()
            bytes.writeImmutableBuffer(unwrapInboundIn(data))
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
        events.append(event)
        if event is ChannelShouldQuiesceEvent { isOver = true }
        proceed(context)
    }

    func channelInactive(context: ChannelHandlerContext) {
        live = nil
        context.fireChannelInactive()
    }

    /// The later handlers don't know of a live stream, so only its sender may end it.
    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        if live == nil { context.close(mode: mode, promise: promise) } else { promise?.succeed() }
    }

    func read(context: ChannelHandlerContext) {
        isReadPutOff = isAnswering && bytes.readableBytes > Self.byteCountMax
        if !isReadPutOff { context.read() }
    }

    /// Takes what has arrived, up to a request that must be waited for.
    private func proceed(_ context: ChannelHandlerContext) {
        // An answer may be there at once, and the loop below goes on.
        if isProceeding { return }
        isProceeding = true
        while !isAnswering, bytes.readableBytes > 0, takeNext(context) {}
        isProceeding = false
        if isAnswering { return }
        if !events.isEmpty {
            // Hummingbird may close the connection now, and decides about a request that has only begun.
            sendOutput()
            if bytes.readableBytes > 0 { isOver = true }
            passOn(bytes.readableBytes, context)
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
            passOn(isOver ? bytes.readableBytes : min(restByteCount, bytes.readableBytes), context)
            return true
        }
        switch bytes.withUnsafeReadableBytes({ reader.read($0) }) {
        case .incomplete: return false
        case .other: isOver = true
        case .head(let head):
            let byteCount = head.byteCount + head.bodyByteCount
            guard byteCount <= bytes.readableBytes, isAnswerable(head.target) else {
                restByteCount = byteCount
                return true
            }
            bytes.moveReaderIndex(forwardBy: head.byteCount)
            // A copy, or the socket would need other memory for its next read.
            if body.capacity <= Self.keptByteCount { body.clear() } else { body = ByteBuffer() }
            body.writeBytes(bytes.readableBytesView.prefix(head.bodyByteCount))
            bytes.moveReaderIndex(forwardBy: head.bodyByteCount)
            if bytes.readableBytes == 0 { bytes = ByteBuffer() }
            answer(head, context)
        }
        return true
    }

    private func isAnswerable(_ target: String) -> Bool {
        // Uploads are answered while they arrive, and exports while they are read.
        passedOn.openCount == 0 && isWritable
            && (target.utf8.starts(with: "/v1/".utf8) || target.utf8.starts(with: "/b/".utf8))
            && !target.utf8.starts(with: "/v1/scores/bulk".utf8) && !target.utf8.starts(with: "/v1/events/export".utf8)
            && !target.utf8.starts(with: "/v1/users/".utf8)
    }

    private func passOn(_ byteCount: Int, _ context: ChannelHandlerContext) {
        guard byteCount > 0 else { return }
        // The next answer may be Hummingbird's.
        sendOutput()
        restByteCount = max(0, restByteCount - byteCount)
        let some = bytes.readSlice(length: byteCount)!
        if bytes.readableBytes == 0 { bytes = ByteBuffer() }
        hasPassedOn = true
        context.fireChannelRead(wrapInboundOut(some))
    }

    // MARK: Answers

    private func answer(_ head: PlainHead, _ context: ChannelHandlerContext) {
        isAnswering = true
        var client = client ?? newClient(context)
        self.client = client
        client.body = body
        let request = Request(
            method: head.method, target: head.target, headers: head.headers, body: RequestBody(buffer: body))
        let eventLoop = context.eventLoop
        let connection = NIOLoopBound((self, context), eventLoop: eventLoop)
        begin(request, client) { progress in
            // A shard may be on another event loop.
            if eventLoop.inEventLoop { return connection.value.0.take(progress, connection) }
            Courier.send(to: eventLoop) { connection.value.0.take(progress, connection) }
        }
    }

    private func newClient(_ context: ChannelHandlerContext) -> GatewayContext {
        var client = GatewayContext(peer: context.channel.remoteAddress)
        client.knownKey = KnownKey()
        return client
    }

    private func take(_ progress: Progress, _ connection: NIOLoopBound<(PlainRequestHandler, ChannelHandlerContext)>) {
        let context = connection.value.1
        if case .answered(let answer) = progress { return finish(answer, context) }
        let actor = actor ?? ConnectionActor(context.eventLoop)
        self.actor = actor
        actor.assumeIsolated {
            $0.end(progress) { result in
                let (handler, context) = connection.value
                do {
                    handler.finish(try result.get(), context)
                } catch {
                    handler.logger.error("a request has failed: \(error)")
                    handler.finish(Response(status: .internalServerError), context)
                }
            }
        }
    }

    private func finish(_ answer: Response, _ context: ChannelHandlerContext) {
        isAnswering = false
        lastAnswer = context.eventLoop.now
        // Uploads and exports are answered with a stream, but not here.
        if context.channel.isActive, case .live(let stream) = answer.body { return watch(stream, answer, context) }
        guard context.channel.isActive, case .complete(let body) = answer.body else {
            return context.close(promise: nil)
        }
        output.writeHead(of: answer, date: date.text(at: clock.now()))
        output.writeImmutableBuffer(body)
        if output.readableBytes >= Self.byteCountMax {
            sendOutput()
        } else if !isInOutbox {
            isInOutbox = true
            outbox.add(self, byteCount: output.readableBytes)
        }
        proceed(context)
    }

    private func watch(_ stream: LiveStream, _ answer: Response, _ context: ChannelHandlerContext) {
        // What else the client has sent isn't answered.
        isAnswering = true
        output.writeHead(of: answer, date: date.text(at: clock.now()))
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
}

/// Waits for answers on a connection's event loop. A shard on the same event loop is then called without anything being
/// scheduled.
private actor ConnectionActor {
    nonisolated let eventLoop: any EventLoop
    nonisolated var unownedExecutor: UnownedSerialExecutor { eventLoop.executor.asUnownedSerialExecutor() }

    init(_ eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// Runs until it has to wait for something, and then goes on by itself.
    func end(_ progress: Progress, _ finish: @escaping @Sendable (Result<Response, any Error>) -> Void) {
        Task.immediate { await self.wait(for: progress, finish) }
    }

    private func wait(for progress: Progress, _ finish: @Sendable (Result<Response, any Error>) -> Void) async {
        do { finish(.success(try await progress.end())) } catch { finish(.failure(error)) }
    }
}
