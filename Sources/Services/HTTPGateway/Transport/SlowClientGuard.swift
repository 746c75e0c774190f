import Formats
import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Closes connections that a client occupies without progress: a body that trickles in, an answer that isn't read, a
/// body that goes on after its answer. The idle timeout covers silence between requests and within a header.
///
/// Each HTTP/1.1 connection and each HTTP/2 stream has its own guard.
final class SlowClientGuard: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    struct Limits: Sendable {
        /// The slowest pace of a body, measured while the gateway was ready to read. 0 for no limit.
        var bodyBytesPerSecondMin = 500
        /// The time over which the pace is measured.
        var window = TimeAmount.seconds(10)
        /// How long the client may read nothing of an answer.
        var stall = TimeAmount.seconds(60)
        /// How much of a body may still arrive after its request was answered. The client may still be sending, and
        /// closing the connection at once would destroy the answer.
        var leftoverByteCountMax = 1 << 20
        /// How long the client may take to read the last answer of a connection.
        var farewell = TimeAmount.seconds(2)
    }

    private let limits: Limits
    private var isReadingBody = false
    private var hasFailed = false
    /// Requests that have begun and have no complete answer.
    private var openRequestCount = 0
    private var leftoverByteCount = 0
    private var pace = BodyPace()
    private var paceTimer: Scheduled<Void>?
    private var stallTimer: Scheduled<Void>?

    init(limits: Limits) { self.limits = limits }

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
            paceTimer?.cancel()
            paceTimer = nil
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
        let bound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        paceTimer = context.eventLoop.scheduleTask(in: limits.window) {
            let (handler, context) = bound.value
            handler.paceTimer = nil
            handler.checkPace(context)
        }
    }

    private func checkPace(_ context: ChannelHandlerContext) {
        guard isReadingBody, !hasFailed else { return }
        if pace.isTooSlow(at: context.eventLoop.now, bytesPerSecond: limits.bodyBytesPerSecondMin, over: limits.window)
        {
            let rate = limits.bodyBytesPerSecondMin
            return errorCaught(
                context: context, error: Problem(.slowBody, "A body must arrive with at least \(rate) bytes a second."))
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
        stallTimer?.cancel()
        stallTimer = nil
        if !context.channel.isWritable {
            let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
            stallTimer = context.eventLoop.scheduleTask(in: limits.stall) { bound.value.close(promise: nil) }
        }
        context.fireChannelWritabilityChanged()
    }

    /// Not at once: if the client's bytes are unread, closing resets the connection, which destroys the answer.
    private func endSoon(_ context: ChannelHandlerContext) {
        stallTimer?.cancel()
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        stallTimer = context.eventLoop.scheduleTask(in: limits.farewell) { bound.value.close(promise: nil) }
    }

    private func endTimers() {
        paceTimer?.cancel()
        stallTimer?.cancel()
        paceTimer = nil
        stallTimer = nil
    }
}

/// Measures the pace of a body, counting only the time in which the gateway was reading.
struct BodyPace {
    private var byteCount = 0
    private var start = NIODeadline.uptimeNanoseconds(0)
    private var paused = TimeAmount.zero
    private var pausedSince: NIODeadline?

    mutating func begin(at now: NIODeadline) {
        byteCount = 0
        start = now
        paused = .zero
        if pausedSince != nil { pausedSince = now }
    }

    mutating func count(_ bytes: Int) { byteCount += bytes }

    /// The gateway doesn't read for now.
    mutating func pause(at now: NIODeadline) { pausedSince = pausedSince ?? now }

    /// The gateway reads again.
    mutating func resume(at now: NIODeadline) {
        guard let since = pausedSince else { return }
        // `begin` may have been called since.
        paused = paused + (now - max(since, start))
        pausedSince = nil
    }

    /// Whether the client is too slow. A window in which the gateway hardly read proves nothing.
    func isTooSlow(at now: NIODeadline, bytesPerSecond: Int, over window: TimeAmount) -> Bool {
        let current = pausedSince.map { now - max($0, start) } ?? .zero
        let available = now - start - paused - current
        guard available >= TimeAmount.nanoseconds(window.nanoseconds / 2) else { return false }
        return Double(byteCount) < Double(bytesPerSecond) * Double(available.nanoseconds) / 1e9
    }
}
