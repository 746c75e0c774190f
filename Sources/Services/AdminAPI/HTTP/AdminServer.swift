package import AdminUseCases
package import Admission
package import HTTPServing
package import HummingbirdCore
package import Logging
package import NIOCore
import Tenancy

/// Answers whatever isn't below `/admin` or `/docs`.
package typealias PageResponder = @Sendable (Request, _ client: IPAddress?, RequestMeter) async throws -> Response

/// The admin API as a service, ready to run.
package func makeAdminServer(
    configuration: AdminConfiguration, administration: Administration, token: OperatorToken,
    pages: PageResponder? = nil, onRunning: @escaping @Sendable (any Channel) async -> Void, logger: Logger
) -> HTTPListener {
    let responder = AdminResponder(
        configuration: configuration, administration: administration, token: token, pages: pages, logger: logger)
    return .http1(configuration.listener, onRunning: onRunning, logger: logger) { request, peer in
        try await responder.respond(to: request, from: IPAddress(peer))
    }
}
