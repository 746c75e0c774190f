import HTTPTypes
import NIOCore
import NIOHTTPTypes

/// Answers `Expect: 100-continue` as soon as the header arrives, so that clients with a large body don't wait.
///
/// Answers go out in the order of the requests (RFC 9112, 9.3.2), and this is one of them. After a request that has no
/// answer yet it waits for its turn: sent earlier, it would end up inside the other answer.
final class ContinueHandler: ChannelDuplexHandler, RemovableChannelHandler {
    typealias InboundIn = HTTPRequestPart
    typealias InboundOut = HTTPRequestPart
    typealias OutboundIn = HTTPResponsePart
    typealias OutboundOut = HTTPResponsePart

    /// Requests that have begun and have no complete answer.
    private var openRequestCount = 0
    /// The last of them waits for permission to send its body.
    private var isExpecting = false

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let request):
            openRequestCount += 1
            isExpecting =
                request.headerFields.contains(.expect)
                && request.headerFields[.expect]?.lowercased() == "100-continue"
            if isExpecting, openRequestCount == 1 { permitBody(context) }
        // The client sent its body without waiting.
        case .body, .end: isExpecting = false
        }
        context.fireChannelRead(data)
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let isEnd = if case .end = unwrapOutboundIn(data) { true } else { false }
        context.write(data, promise: promise)
        guard isEnd else { return }
        openRequestCount -= 1
        if isExpecting, openRequestCount == 1 { permitBody(context) }
    }

    private func permitBody(_ context: ChannelHandlerContext) {
        isExpecting = false
        context.writeAndFlush(wrapOutboundOut(.head(HTTPResponse(status: .continue))), promise: nil)
    }
}
