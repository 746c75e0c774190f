import HTTPServing
import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NodeCalls
import Telemetry

/// Builds the pipelines of clients' connections, each part only when it is needed: HTTP/2 or HTTP/1.1 as negotiated
/// (ALPN), and for HTTP/1.1 the parser at the first request that isn't plain. Until then a connection has no task.
final class ClientChannels: Sendable {
    let responder: PublicResponder
    let outboxes = PerEventLoop { Outbox($0, byteCountMax: outboxByteCountMax) }
    let exchanges: PerEventLoop<ExchangePool>
    private let pipeline: HTTP1Pipeline
    private let logger: Logger
    /// Some thirty answers.
    private static let outboxByteCountMax = 16 << 10

    init(responder: PublicResponder, pipeline: HTTP1Pipeline, logger: Logger) {
        self.responder = responder
        self.pipeline = pipeline
        self.logger = logger
        exchanges = PerEventLoop { ExchangePool(responder, on: $0) }
    }

    var limits: ClientLimits { pipeline.limits }

    func startTask(_ work: @escaping HTTPListener.Work) { pipeline.startTask(work) }

    /// Call it on the channel's event loop.
    func setUp(_ channel: any Channel, applicationProtocol: String?) throws {
        let handlers = channel.pipeline.syncOperations
        if applicationProtocol == "h2" { return try handlers.addHandler(HTTP2Handler(self, on: channel)) }
        let passedOn = ParsedRequests()
        try handlers.addHandlers(
            PlainRequestHandler(
                headerByteCountMax: limits.headerByteCountMax, idleTimeout: limits.idleTimeout,
                passedOn: passedOn, outbox: outboxes[channel.eventLoop], pool: exchanges[channel.eventLoop]),
            DeferredParser { try self.addParser(to: $0, passedOn) })
    }

    private func addParser(to channel: any Channel, _ passedOn: ParsedRequests) throws {
        let context = GatewayContext(peer: channel.remoteAddress)
        try pipeline.add(
            to: channel, sharing: passedOn, refusal: { self.responder.gateway.refusal($0) },
            respond: { request, _ in HummingbirdCore.Response(try await self.response(to: Request(request), context)) })
    }

    /// Throws if the HTTP/1 parser refuses the body.
    func response(to request: Request, _ context: GatewayContext) async throws(HTTPParserError) -> Response {
        var context = context
        let inFlight = RequestInFlight()
        inFlight.begin("HTTP")
        inFlight.adoptTask()
        context.inFlight = inFlight
        var isStreamed = false
        // A live board may keep the context.
        defer { if !isStreamed { inFlight.end() } }
        do {
            var response = try await responder.respond(to: request, context)
            guard case .stream(let write) = response.body else { return response }
            isStreamed = true
            response.body = .stream { writer in
                inFlight.adoptTask()
                defer { inFlight.end() }
                try await write(&writer)
            }
            return response
        } catch {
            if let error = error as? HTTPParserError { throw error }
            // Usually the client has left.
            logger.debug("request failed: \(error)")
            return Response(status: .internalServerError)
        }
    }
}
