import Codecs
import HTTPServing
import NIOCore
import NIOSSL
import NodeCalls

/// An HTTP/2 connection: moves bytes between TLS and the session, and keeps the timers. Each stream is an `HTTP2Request`.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class HTTP2Handler: ChannelDuplexHandler, OutboxSender, @unchecked Sendable {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = Never
    typealias OutboundOut = ByteBuffer

    let clients: ClientChannels
    let eventLoop: any EventLoop
    let session: HTTP2Session
    let exchanges: ExchangePool
    let client: GatewayContext
    /// The head of the response that is being written.
    var head = FieldList()
    private let outbox: Outbox
    private var context: ChannelHandlerContext?
    private var frameLimits = FrameLimits()
    /// For frames that follow the retirement. No request can cause many of those.
    private var lastFrameLimits = FrameLimits()
    private var strayResets = StrayResets()
    /// By the slots of their streams.
    private var requests: [HTTP2Request?] = []
    /// When a request last ended, or the connection began.
    private var lastRequest: NIODeadline

    private var output = ByteBuffer()
    private var isInOutbox = false
    private var isProceeding = false
    private var isSending = false
    /// Nil while the socket takes output.
    private var blockedSince: NIODeadline?
    private var isReadPutOff = false
    /// When to look at the connection's window; never while the client has left some of it.
    private var windowCheck = NIODeadline.distantFuture
    /// When new requests are ignored, even if the client hasn't confirmed that it was told to leave.
    private var retiring = NIODeadline.distantFuture
    /// When the connection closes, whether or not its requests have ended.
    private var closing = NIODeadline.distantFuture
    private var idleTimer: Scheduled<Void>?
    /// For deadlines that come before the idle timer's.
    private var alarm: (deadline: NIODeadline, task: Scheduled<Void>)?

    /// How long a client that was told to leave may send requests, and how long they may take if the node stops.
    private static let grace = TimeAmount.seconds(5)
    private static let windowPatience = TimeAmount.seconds(1)
    private static let writtenByteCountMax = 32 << 10
    private static let keptByteCount = 8 << 10

    init(_ clients: ClientChannels, on channel: any Channel) {
        self.clients = clients
        eventLoop = channel.eventLoop
        session = HTTP2Session(fieldByteCountMax: clients.limits.headerByteCountMax)
        exchanges = clients.exchanges[eventLoop]
        client = GatewayContext(connection: channel.remoteAddress)
        outbox = clients.outboxes[eventLoop]
        lastRequest = eventLoop.now
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        watchIdleness()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        idleTimer?.cancel()
        alarm?.task.cancel()
        (idleTimer, alarm) = (nil, nil)
        session.end()
        proceed()
        requests = []
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let wasRetired = session.isRetired
        var bytes = unwrapInboundIn(data)
        let strayCount = strayResets.scan(&bytes, hides: retiring != .distantFuture)
        let overheadCount = strayCount + session.receive(bytes)
        if overheadCount > 0, wasRetired {
            guard lastFrameLimits.admit(overheadCount, at: eventLoop.now) else { return close(.enhanceYourCalm) }
        } else if overheadCount > 0, !frameLimits.admit(overheadCount, at: eventLoop.now) {
            retire()
        }
        if windowCheck != .distantFuture, !session.isWindowUsedUp { windowCheck = .distantFuture }
        proceed()
        if session.isCrowded {
            retire()
            sendSoon()
        }
    }

    /// A client that doesn't read can't make the session queue more frames.
    func read(context: ChannelHandlerContext) {
        isReadPutOff = blockedSince != nil
        if !isReadPutOff { context.read() }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        blockedSince = context.channel.isWritable ? nil : blockedSince ?? eventLoop.now
        if isReadPutOff { read(context: context) }
        sendSoon()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .inputClosed? = event as? ChannelEvent { return closeSocket(context) }
        if event is ChannelShouldQuiesceEvent { shutDown() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { close() }

    // MARK: Requests and output

    private func proceed() {
        if isProceeding { return }
        isProceeding = true
        while let stream = session.nextChanged() {
            while requests.count <= stream.slot { requests.append(nil) }
            if requests[stream.slot] == nil { requests[stream.slot] = HTTP2Request(stream, on: self) }
            requests[stream.slot]?.proceed()
        }
        isProceeding = false
        sendSoon()
    }

    /// - Parameter isReusable: false if a task may still refer to the request
    func release(_ stream: HTTP2Stream, isReusable: Bool) {
        if !isReusable, stream.slot < requests.count { requests[stream.slot] = nil }
        session.release(stream)
        lastRequest = eventLoop.now
    }

    /// Sends `head` with the date.
    func respond(on stream: HTTP2Stream, body: UnsafeRawBufferPointer, isComplete: Bool) {
        if !stream.isClosed { frameLimits.noteResponse() }
        head.write("Date", exchanges.date)
        session.respond(on: stream, head, body: body, isComplete: isComplete)
        head.removeAll()
    }

    func sendSoon() {
        guard !isInOutbox, !isProceeding, !isSending, context != nil else { return }
        if session.isOver { return close() }
        guard blockedSince == nil, session.hasOutput else { return }
        isInOutbox = true
        // Without a size, so that the responses of all streams are collected first.
        outbox.add(self, byteCount: 0)
    }

    func sendOutput() {
        isInOutbox = false
        if isSending { return }
        isSending = true
        var hasMore = true
        while hasMore, blockedSince == nil, let context {
            hasMore = session.send(to: &output, upTo: Self.writtenByteCountMax)
            guard output.readableBytes > 0 else { break }
            context.writeAndFlush(wrapOutboundOut(output), promise: nil)
            if output.capacity <= Self.keptByteCount { output.clear() } else { output = ByteBuffer() }
        }
        isSending = false
        if windowCheck == .distantFuture, session.isWindowUsedUp {
            windowCheck = eventLoop.now + Self.windowPatience
            wake(at: windowCheck)
        }
        proceed()
    }

    // MARK: Timers

    /// Requests only note the time, which is cheaper than moving a timer. A deadline that is a whole idle timeout away
    /// needs no alarm, because this runs before it.
    private func watchIdleness() {
        let now = eventLoop.now
        let isBusy = requests.contains { $0?.isOpen == true }
        let deadline = (isBusy ? now : lastRequest) + clients.limits.idleTimeout
        guard now < deadline else { return shutDown() }
        idleTimer = eventLoop.scheduleTask(deadline: deadline) { self.watchIdleness() }
        checkDeadlines()
    }

    func wake(at deadline: NIODeadline) {
        guard context != nil, deadline < alarm?.deadline ?? .distantFuture else { return }
        alarm?.task.cancel()
        let task = eventLoop.scheduleTask(deadline: deadline) {
            self.alarm = nil
            self.checkDeadlines()
        }
        alarm = (deadline, task)
    }

    private func checkDeadlines() {
        let now = eventLoop.now
        var next = min(closing, blockedSince.map { $0 + clients.limits.idleTimeout } ?? .distantFuture)
        guard now < next else { return close() }
        if now >= retiring { session.finishRetiring() } else { next = min(next, retiring) }
        if now >= windowCheck { relieveWindow(at: now) }
        for case let request? in requests { next = min(next, request.checkDeadlines(at: now)) }
        wake(at: min(next, windowCheck))
        sendSoon()
    }

    /// First sends new requests to another connection, which harms nobody, and then frees the window for accepted ones.
    private func relieveWindow(at now: NIODeadline) {
        windowCheck = now + Self.windowPatience
        if session.isRetired { session.cancelLargestWindowHolder() } else if session.hasStarvedStream { retire() }
    }

    /// Has the client continue on another connection. Accepted requests and live boards take as long as they need.
    private func retire() {
        guard retiring == .distantFuture else { return }
        retiring = eventLoop.now + Self.grace
        wake(at: retiring)
        session.beginRetiring()
    }

    private func shutDown() {
        guard closing == .distantFuture else { return }
        closing = eventLoop.now + Self.grace
        wake(at: closing)
        retire()
        sendSoon()
    }

    /// Closes without a TLS alert, for a client that has left. Frames show by themselves whether a response is complete.
    private func closeSocket(_ context: ChannelHandlerContext) {
        self.context = nil
        let tls = try? context.pipeline.syncOperations.context(handlerType: NIOSSLServerHandler.self)
        (tls ?? context).close(promise: nil)
    }

    private func close(_ reason: HTTP2Session.Reason? = nil) {
        guard let context else { return }
        self.context = nil
        if let reason {
            var last = ByteBuffer()
            session.terminate(reason)
            _ = session.send(to: &last, upTo: Self.writtenByteCountMax)
            context.writeAndFlush(wrapOutboundOut(last), promise: nil)
        }
        session.end()
        proceed()
        context.close(promise: nil)
    }
}
