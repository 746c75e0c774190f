import Hummingbird
import Telemetry

/// Lists a request for a crash report, until its response is written. Its route adds the details.
struct InFlightMiddleware: RouterMiddleware {
    typealias Context = AdminContext

    @concurrent func handle(
        _ request: Request, context: AdminContext, next: @concurrent (Request, AdminContext) async throws -> Response
    ) async throws -> Response {
        let inFlight = RequestInFlight()
        inFlight.begin("admin API or dashboard")
        inFlight.adoptTask()
        var isStreamed = false
        // A task that the request has started may keep the object.
        defer { if !isStreamed { inFlight.end() } }
        var response = try await RequestInFlight.$current.withValue(inFlight) { try await next(request, context) }
        guard response.body.contentLength == nil else { return response }
        isStreamed = true
        let body = response.body
        response.body = ResponseBody { writer in
            defer { inFlight.end() }
            try await body.write(writer)
        }
        return response
    }
}
