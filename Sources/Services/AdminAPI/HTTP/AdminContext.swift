import Admission
package import Hummingbird
import NIOCore
import Tenancy

/// A request's context on its way through the router.
package struct AdminContext: RequestContext {
    package var coreContext: CoreRequestContextStorage
    /// The peer, until `ClientMiddleware` has looked behind trusted proxies.
    var client: IPAddress?
    /// Identifies the request in answers, logs and the audit log.
    var requestID = ""

    package init(source: ApplicationRequestContextSource) {
        coreContext = .init(source: source)
        client = IPAddress(source.channel.remoteAddress)
    }

    var address: String { client?.description ?? "unknown" }
}

/// Finds the client's address, by which failed sign-ins are limited.
struct ClientMiddleware: RouterMiddleware {
    typealias Context = AdminContext

    let configuration: AdminConfiguration

    @concurrent func handle(
        _ request: Request, context: AdminContext, next: @concurrent (Request, AdminContext) async throws -> Response
    ) async throws -> Response {
        var context = context
        context.client = configuration.client(context.client, request.headers)
        return try await next(request, context)
    }
}
