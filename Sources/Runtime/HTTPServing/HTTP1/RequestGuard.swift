import NIOCore
import NIOHTTP1

/// Refuses ambiguous requests, against request smuggling, and decides after which request a connection ends.
///
/// There may be proxies between a client and Laurel, and they send requests of different clients over one connection.
/// If a proxy and Laurel disagree about where a request ends, one client's bytes become another client's request. So
/// every request that allows such a disagreement gets a 400 and ends the connection, even where the standard lets a
/// server guess. The parser refuses most of them. This handler checks the rest, and how many bytes arrive for how
/// little body.
///
/// In the pipeline it comes after the parser, with `WireMeter` before both.
final class RequestGuard: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart
    typealias OutboundOut = HTTPServerResponsePart

    private let meter: WireMeter
    private let parser: RequestParser
    private let requests: ParsedRequests
    private let refusal: HTTP1Pipeline.Refusal?
    /// The reason why nothing more is read.
    private var malformation: Malformation?
    private var isParserStopping = false
    private var bodyByteCount = 0
    private var keepAlive = KeepAlive()

    init(
        meter: WireMeter, parser: RequestParser, requests: ParsedRequests, refusal: HTTP1Pipeline.Refusal?
    ) {
        self.meter = meter
        self.parser = parser
        self.requests = requests
        self.refusal = refusal
    }

    // MARK: Requests

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if malformation != nil { return }
        requests.lastProgress = context.eventLoop.now
        switch unwrapInboundIn(data) {
        case .head(var head):
            let host = head.resolveTarget()
            if let fault = Self.fault(in: head) { return refuse(fault, context) }
            if let host { head.headers.replaceOrAdd(name: "host", value: host) }
            requests.isReadingBody = true
            requests.openCount += 1
            bodyByteCount = 0
            meter.byteCount = 0
            let isUpgrade = head.headers.contains(name: "upgrade")
            isParserStopping = isUpgrade && head.asksForHTTP2
            keepAlive.receive(&head, isLast: isUpgrade && !isParserStopping)
            return context.fireChannelRead(wrapInboundOut(.head(head)))
        case .body(let bytes): bodyByteCount += bytes.readableBytes
        case .end(let trailers):
            requests.isReadingBody = false
            parser.hasStopped = isParserStopping
            isParserStopping = false
            if let trailers, trailers.count > Self.trailerCountMax {
                return refuse(Malformation(.headerOverflow), context)
            }
        }
        context.fireChannelRead(data)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // For example chunks of one byte, each with a kilobyte of extensions, which no limit on bodies counts.
        if requests.isReadingBody, malformation == nil,
            meter.byteCount > Self.overheadAllowance + Self.overheadRatioMax * bodyByteCount
        {
            refuse(Malformation(.invalidChunkSize), context)
        }
        context.fireChannelReadComplete()
    }

    /// Mostly the parser's errors.
    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        if malformation == nil, let error = error as? HTTPParserError { malformation = Malformation(error) }
        requests.isOver = true
        context.fireErrorCaught(error)
    }

    private func refuse(_ fault: Malformation, _ context: ChannelHandlerContext) {
        malformation = fault
        requests.isOver = true
        context.fireErrorCaught(fault.error)
    }

    // MARK: Answers

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let part = unwrapOutboundIn(data)
        if case .end = part {
            requests.openCount -= 1
            requests.lastProgress = context.eventLoop.now
        }
        switch part {
        case .head(var head) where head.status.code >= 200:
            keepAlive.send(&head)
            if keepAlive.endsByClosing { context.resetOnClose(true) }
            if let malformation, let refusal, head.status == .badRequest, head.headers["content-length"] == ["0"] {
                return write(refusal(malformation), head, context, promise)
            }
            return context.write(wrapOutboundOut(.head(head)), promise: promise)
        case .end where keepAlive.endsByClosing: return context.writeAndClose(data, promise: promise)
        default: break
        }
        context.write(data, promise: promise)
    }

    /// Replaces the empty answer to a parser's error.
    private func write(
        _ refusal: (headers: HTTPHeaders, body: ByteBuffer), _ head: HTTPResponseHead, _ context: ChannelHandlerContext,
        _ promise: EventLoopPromise<Void>?
    ) {
        var head = head
        for (name, value) in refusal.headers { head.headers.replaceOrAdd(name: name, value: value) }
        head.headers.replaceOrAdd(name: "content-length", value: String(refusal.body.readableBytes))
        context.write(wrapOutboundOut(.head(head)), promise: promise)
        context.write(wrapOutboundOut(.body(.byteBuffer(refusal.body))), promise: nil)
    }

    private static let trailerCountMax = 20
    /// A chunk of one byte takes six bytes, or more with leading zeros in its size.
    private static let overheadRatioMax = 16
    private static let overheadAllowance = 64 << 10
}

/// Counts the bytes that the parser gets.
final class WireMeter: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    /// Since it was last set to 0.
    var byteCount = 0

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        byteCount += unwrapInboundIn(data).readableBytes
        context.fireChannelRead(data)
    }
}
