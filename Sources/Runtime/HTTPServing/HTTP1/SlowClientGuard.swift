import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Closes connections that a client occupies without progress: a body that trickles in, an answer that isn't read, a
/// body that goes on after its answer. The idle timeout covers silence between requests and within a header.
final class SlowClientGuard: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    private let limits: ClientLimits
    private var isReadingBody = false
    private var hasFailed = false
    /// Requests that have begun and have no complete answer.
    private var openRequestCount = 0
    private var leftoverByteCount = 0
    private var pace = BodyPace()
    private var paceTimer: Scheduled<Void>?
    private var stallTimer: Scheduled<Void>?

    init(limits: ClientLimits) { self.limits = limits }

    func handlerRemoved(context: ChannelHandlerContext) { endTimers() }

    func channelInactive(context: ChannelHandlerContext) {
        endTimers()
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        hasFailed = true
        context.fireErrorCaught(error)
    }

    // MARK: Incoming bodies

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head:
            isReadingBody = true
            openRequestCount += 1
            leftoverByteCount = 0
        case .body(let bytes):
            pace.count(bytes.readableBytes)
            if openRequestCount == 0 {
                leftoverByteCount += bytes.readableBytes
                if leftoverByteCount > limits.leftoverByteCountMax { return context.close(promise: nil) }
            }
        case .end:
            isReadingBody = false
            paceTimer.take()?.cancel()
            pace = BodyPace()
        }
        context.fireChannelRead(data)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // Most bodies arrive together with their heads: then no timer is set and no clock is read.
        if isReadingBody, limits.bodyBytesPerSecondMin > 0 {
            pace.pause(at: context.eventLoop.now)
            if paceTimer == nil { watchPace(context) }
        }
        context.fireChannelReadComplete()
    }

    /// Called when the reader of the body has room again. Until then, a pause isn't the client's fault.
    func read(context: ChannelHandlerContext) {
        if paceTimer != nil { pace.resume(at: context.eventLoop.now) }
        context.read()
    }

    private func watchPace(_ context: ChannelHandlerContext) {
        pace.begin(at: context.eventLoop.now)
        paceTimer = context.eventLoop.assumeIsolated().scheduleTask(in: limits.bodyWindow) {
            self.paceTimer = nil
            self.checkPace(context)
        }
    }

    private func checkPace(_ context: ChannelHandlerContext) {
        guard isReadingBody, !hasFailed else { return }
        if pace.isTooSlow(
            at: context.eventLoop.now, bytesPerSecond: limits.bodyBytesPerSecondMin, over: limits.bodyWindow)
        {
            return errorCaught(context: context, error: SlowBody(limits))
        }
        watchPace(context)
    }

    // MARK: Outgoing answers

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let isEnd = if case .end = unwrapOutboundIn(data) { true } else { false }
        // The body failed after its request was answered. A second answer would look like the answer to the next
        // request.
        if hasFailed, isReadingBody, openRequestCount == 0 {
            promise?.succeed()
            if isEnd { endSoon(context) }
            return
        }
        if isEnd {
            openRequestCount -= 1
            if hasFailed { endSoon(context) }
        }
        context.write(data, promise: promise)
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        stallTimer.take()?.cancel()
        if !context.channel.isWritable { close(context, after: limits.idleTimeout) }
        context.fireChannelWritabilityChanged()
    }

    /// Not at once: if the client's bytes are unread, closing resets the connection, which destroys the answer.
    private func endSoon(_ context: ChannelHandlerContext) { close(context, after: limits.farewell) }

    private func close(_ context: ChannelHandlerContext, after delay: TimeAmount) {
        stallTimer?.cancel()
        stallTimer = context.eventLoop.assumeIsolated().scheduleTask(in: delay) { context.close(promise: nil) }
    }

    private func endTimers() {
        paceTimer.take()?.cancel()
        stallTimer.take()?.cancel()
    }
}
