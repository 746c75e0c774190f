import Formats
import HTTPServing
import HTTPTypes
import Logging
import NIOCore
import Synchronization
import Telemetry

/// Wraps the gateway in everything that has nothing to do with leaderboards: the client's real address, CORS, packing,
/// telemetry and the access log.
final class PublicResponder: Sendable {
    let gateway: GatewayResponder
    let configuration: HTTPConfiguration
    let log: AccessLog?
    /// For requests that were slow or failed.
    let logger: Logger?

    init(gateway: GatewayResponder, configuration: HTTPConfiguration, logger: Logger? = nil) {
        self.logger = logger
        self.gateway = gateway
        self.configuration = configuration
        log = configuration.accessLog
    }

    func respond(to request: Request, _ context: GatewayContext) async throws -> Response {
        let watch =
            context.watch
            ?? RequestWatch.begin(
                request.method, traceparent: request.headers.value(of: RequestWatch.header),
                isSecure: configuration.listener.certificate != nil)
        var (request, context) = (request, context)
        context.watch = watch
        context.client = configuration.trustedProxies.client(of: context.peer, request.headers)
        if let header = configuration.countryHeader {
            context.country = configuration.trustedProxies.country(of: context.peer, request.headers, header)
        }
        // CORS needs to know the project of a request from a web page.
        if log != nil || configuration.crossOrigin != nil && request.headers.contains(.origin) {
            context.exchange = RequestNotes()
        }
        let start = log == nil ? NIODeadline.uptimeNanoseconds(0) : context.startTime ?? .now()
        if log != nil { context.exchange?.count(&request, context.body) }
        var response: Response
        if let traced = watch?.context {
            response = try await encodedResponse(to: request, context, in: traced)
        } else {
            response = try await encodedResponse(to: request, context)
        }
        configuration.crossOrigin?.complete(&response, for: request, project: context.exchange?.found.project)
        context.watch?.end(&response, logger)
        if let log, let exchange = context.exchange {
            if let trace = context.watch?.traceID { exchange.note { $0.trace = trace } }
            log.note(&response, to: request, exchange, client: context.client, since: start)
        }
        return response
    }

    private func encodedResponse(
        to request: Request, _ context: GatewayContext, in trace: TraceContext,
        isolation: isolated (any Actor)? = #isolation
    ) async throws -> Response {
        try await Tracer.$current.withValue(trace) {
            // Unless it captures the actor, the closure leaves the event loop for the global executor.
            _ = isolation
            return try await encodedResponse(to: request, context)
        }
    }

    private func encodedResponse(to request: Request, _ context: GatewayContext) async throws -> Response {
        if var preflight = configuration.crossOrigin?.preflight(request) {
            preflight.requestID = gateway.requestIDs.id(for: request.headers)
            return preflight
        }
        var (request, context) = (request, context)
        if request.headers.contains(.contentEncoding) {
            context.body = nil
            do { try unpack(&request) } catch {
                return gateway.answer(error, gateway.requestIDs.id(for: request.headers))
            }
        }
        let response = packed(try await gateway.respond(to: request, context), for: request)
        // Last, so that the headers are those of the whole answer, packed or not (RFC 9110, 9.3.2).
        return request.method == .head ? response.withoutBody : response
    }
}

/// Facts about a request that are learned while it is answered, for the access log and CORS.
final class RequestNotes: Sendable {
    struct Found: Sendable {
        var route: Route?
        /// The path of a document.
        var page: String?
        /// Nil until a valid key has named it.
        var project: String?
        /// The id of the key, never the key itself.
        var keyID: String?
        var bytesIn = 0
        var trace: String?
    }

    private let state = Mutex(Found())

    var found: Found { state.withLock { $0 } }

    func note(_ change: (inout Found) -> Void) { state.withLock { change(&$0) } }
}
