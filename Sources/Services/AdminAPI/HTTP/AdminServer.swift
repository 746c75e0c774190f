package import Admission
import ControlPlane
import Documentation
import Formats
import HTTPServing
import HTTPTypes
package import Hummingbird
import HummingbirdCore
package import Logging
package import NIOCore
import Telemetry
package import UseCases

/// The admin API as a service, ready to run.
///
/// - Parameter pages: answers whatever isn't below `/admin/v1` or `/docs`
package func makeAdminServer(
    configuration: AdminConfiguration, administration: Administration, token: OperatorToken,
    pages: (@Sendable (Request, IPAddress?) async -> Response)? = nil, eventLoops: EventLoopGroupProvider = .singleton,
    onRunning: @escaping @Sendable (any Channel) async -> Void = { _ in }, logger: Logger
) -> Application<RouterResponder<AdminContext>> {
    var limits = HTTP1Channel.Configuration(idleTimeout: .seconds(configuration.idleTimeoutSeconds))
    limits.httpDecoder = .init(
        maxHeaderFieldSize: configuration.headerByteCountMax, maxHeaderListSize: configuration.headerByteCountMax,
        maxHeaderFieldCount: 100)
    let channel = limits
    let router = makeAdminRouter(
        configuration: configuration, administration: administration, token: token, pages: pages, logger: logger)
    return Application(
        responder: router.buildResponder(),
        server: HTTPServerBuilder { responder in
            let http1 = KeepAliveChannel(HTTP1Channel(responder: responder, configuration: channel))
            guard let certificate = configuration.certificate else { return http1 }
            return SecureAdminChannel(certificate: certificate, http1: http1)
        },
        configuration: .init(
            address: .hostname(configuration.host, port: configuration.port), backlog: 64,
            availableConnectionsDelegate: .maximum(configuration.connectionCountMax, logger: logger)),
        onServerRunning: onRunning, eventLoopGroupProvider: eventLoops, logger: logger)
}

/// All routes, and an error for the other methods of their paths.
func makeAdminRouter(
    configuration: AdminConfiguration, administration: Administration, token: OperatorToken,
    pages: (@Sendable (Request, IPAddress?) async -> Response)? = nil, logger: Logger
) -> Router<AdminContext> {
    let router = Router(context: AdminContext.self)
    var publicURL = configuration.publicURL ?? ""
    while publicURL.last == "/" { publicURL.removeLast() }
    router.add(middleware: InFlightMiddleware())
    router.add(middleware: ProblemMiddleware(documentation: "\(publicURL)/docs/admin-api", logger: logger))
    router.add(middleware: ClientMiddleware(configuration: configuration))
    // The wildcard doesn't match `/docs/` itself.
    for path in ["docs", "docs/**"] as [RouterPath] {
        router.get(path) { request, _ in try await document(at: request.uri.path, for: request) }
    }
    let authenticator = Authenticator(
        token: token, administration: administration, configuration: configuration, logger: logger)
    let routes = configuration.servesAPI ? AdminRoute.all : []
    for route in routes {
        router.on(RouterPath(route.template), method: route.method) { request, context in
            let inFlight = RequestInFlight.current
            inFlight?.set(route: "\(route.method.rawValue) \(route.template)")
            let call = try await authenticator.call(request, context)
            inFlight?.set("administrator", id: call.administrator.text)
            // Somebody may have pasted a key in the project's place.
            if let id = context.parameters.get("project"), ProjectID(id) != nil, !id.hasPrefix("lrl_") {
                inFlight?.set(project: id)
            }
            let exchange = try await Exchange(
                request, context, route: route, call: call, administration: administration,
                bodyByteCountMax: configuration.bodyByteCountMax)
            return try await route.answer(exchange).response
        }
    }
    for (template, routes) in Dictionary(grouping: routes, by: \.template) {
        let methods = routes.map(\.method)
        for method in [.get, .post, .put, .patch, .delete] as [HTTPRequest.Method] where !methods.contains(method) {
            router.on(RouterPath(template), method: method) { _, _ -> Response in
                var problem = AdminProblem(.methodNotAllowed, "The header Allow lists the methods of this path.")
                problem.headers[.allow] = methods.map(\.rawValue).sorted().joined(separator: ", ")
                throw problem
            }
        }
    }
    if !configuration.servesAPI {
        for method in [.get, .post, .put, .patch, .delete] as [HTTPRequest.Method] {
            router.on("admin/**", method: method) { _, _ -> Response in
                throw AdminProblem(.notFound, "This address serves only the dashboard, not the admin API.")
            }
        }
    }
    if let pages {
        for path in ["/", "**"] as [RouterPath] {
            for method in [.get, .post] as [HTTPRequest.Method] {
                router.on(path, method: method) { request, context in
                    // Programs that mistype a path of the API get its error, and not a page.
                    if request.uri.path.hasPrefix("/admin/") { throw HTTPError(.notFound) }
                    var response = await pages(request, context.client)
                    if !configuration.servesAPI, configuration.certificate != nil {
                        response.headers[.strictTransportSecurity] = "max-age=31536000"
                    }
                    let isSignIn = ["/sign-in", "/enter"].contains(request.uri.path)
                    if isSignIn, [401, 403].contains(response.status.code) { try authenticator.noteFailure(context) }
                    return response
                }
            }
        }
    }
    return router
}
