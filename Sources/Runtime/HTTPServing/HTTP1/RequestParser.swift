import NIOCore
import NIOHTTP1

/// NIO's parser of requests, except that it continues after a client asked to upgrade to another protocol.
///
/// NIO's parser stops after such a request, since the next bytes may belong to the other protocol. Laurel never
/// upgrades, so they are the next request (RFC 9110, 7.8). A parser that has stopped can't continue; a new one takes
/// over at exactly that byte.
final class RequestParser: ByteToMessageDecoder {
    typealias InboundOut = HTTPServerRequestPart

    /// Set by `RequestGuard` with the last part of a request after which the parser stops, and only then: a parser that
    /// is replaced in the middle of a request would lose its beginning.
    var hasStopped = false
    private let limits: NIOHTTPDecoderLimitConfiguration
    private var parser: HTTPRequestDecoder

    init(limits: NIOHTTPDecoderLimitConfiguration) {
        self.limits = limits
        parser = HTTPRequestDecoder(limitConfiguration: limits)
    }

    func decoderAdded(context: ChannelHandlerContext) { parser.decoderAdded(context: context) }

    func decoderRemoved(context: ChannelHandlerContext) { parser.decoderRemoved(context: context) }

    func decode(context: ChannelHandlerContext, buffer: inout ByteBuffer) throws -> DecodingState {
        let state = try parser.decode(context: context, buffer: &buffer)
        guard hasStopped else { return state }
        hasStopped = false
        parser.decoderRemoved(context: context)
        parser = HTTPRequestDecoder(limitConfiguration: limits)
        parser.decoderAdded(context: context)
        return buffer.readableBytes > 0 ? .continue : .needMoreData
    }

    func decodeLast(context: ChannelHandlerContext, buffer: inout ByteBuffer, seenEOF: Bool) throws -> DecodingState {
        while buffer.readableBytes > 0, case .continue = try decode(context: context, buffer: &buffer) {}
        return try parser.decodeLast(context: context, buffer: &buffer, seenEOF: seenEOF)
    }
}

extension HTTPRequestHead {
    /// Whether it asks to upgrade to HTTP/2, as Java's client does with each request in cleartext, and the parser stops
    /// after it.
    ///
    /// With other protocols, some clients send the first bytes before they know whether the server upgrades. Those
    /// bytes could be read as a request, so such connections end. HTTP/2 begins with bytes that no HTTP/1 server
    /// mistakes for a request.
    var asksForHTTP2: Bool {
        let protocols = headers["upgrade"]
        guard protocols.count == 1, protocols[0].lowercased() == "h2c" else { return false }
        // The same comparison as in NIO's parser. If it doesn't match, the connection ends.
        return headers["connection"].contains { line in
            line.split(separator: ",").contains { option in
                var option = option.drop { $0 == " " }
                while option.last == " " { option.removeLast() }
                return option.lowercased() == "upgrade"
            }
        }
    }
}
