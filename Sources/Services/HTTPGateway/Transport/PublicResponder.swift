import Formats
import HTTPServing
import HTTPTypes
import Logging
import NIOCore
import Synchronization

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

    func begin(_ request: Request, _ context: GatewayContext, _ receiver: @escaping Progress.Receiver) {
        let watch =
            context.watch
            ?? RequestWatch.begin(
                request.method, traceparent: request.headers.value(of: RequestWatch.header),
                isSecure: configuration.listener.certificate != nil)
        guard let traced = watch?.context else { return begin(request, context, watch, receiver) }
        RequestWatch.within(traced, receiver) { begin(request, context, watch, $0) }
    }

    private func begin(
        _ request: Request, _ context: GatewayContext, _ watch: RequestWatch?, _ receiver: @escaping Progress.Receiver
    ) {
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
        let (asked, surroundings) = (request, context)

        if let crossOrigin = configuration.crossOrigin, var preflight = crossOrigin.preflight(request) {
            preflight.requestID = gateway.requestIDs.id(for: request.headers)
            return receiver(.answered(completed(preflight, asked, surroundings, since: start)))
        }
        if request.headers.contains(.contentEncoding) {
            context.body = nil
            do {
                try unpack(&request)
            } catch {
                let id = gateway.requestIDs.id(for: request.headers)
                var refusal = gateway.answer(error, id)
                refusal.complete(id)
                return receiver(.answered(completed(refusal, asked, surroundings, since: start)))
            }
        }
        gateway.begin(request, context) { progress in
            receiver(
                progress.map { response in
                    let response = self.packed(response, for: asked)
                    // Last, so that the headers are those of the whole answer, packed or not (RFC 9110, 9.3.2).
                    let whole = asked.method == .head ? response.withoutBody : response
                    return self.completed(whole, asked, surroundings, since: start)
                })
        }
    }

    /// Adds what CORS needs, and a line to the log.
    private func completed(
        _ response: Response, _ request: Request, _ context: GatewayContext, since start: NIODeadline
    ) -> Response {
        var response = response
        if let crossOrigin = configuration.crossOrigin {
            crossOrigin.complete(&response, for: request, project: context.exchange?.found.project)
        }
        context.watch?.end(&response, logger)
        if let log, let exchange = context.exchange {
            if let trace = context.watch?.traceID { exchange.note { $0.trace = trace } }
            log.note(&response, to: request, exchange, client: context.client, since: start)
        }
        return response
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
