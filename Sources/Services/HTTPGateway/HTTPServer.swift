package import HTTPServing
package import Logging
package import NIOCore
package import NodeCalls
package import Tenancy

/// The gateway as a service, ready to run.
package func makeHTTPServer(
    configuration: HTTPConfiguration, service: any LeaderboardService, gatekeeper: Gatekeeper,
    onRunning: @escaping @Sendable (any Channel) async -> Void, logger: Logger
) -> HTTPListener {
    let gateway = GatewayResponder(configuration: configuration, service: service, gatekeeper: gatekeeper)
    let responder = PublicResponder(gateway: gateway, configuration: configuration, logger: logger)
    return HTTPListener(configuration.listener, onRunning: onRunning, logger: logger) { pipeline in
        ClientChannels(responder: responder, pipeline: pipeline, logger: logger).setUp
    }
}
