/// What stands between the servers of a cluster: a proxy for each way from one to another.
package final class RouteRelays: Sendable {
    /// By who connects, then by who is connected to; where both are one, nobody needs it.
    private let proxies: [[FaultProxy]]
    private let ports: [Int]
    /// Servers tell each other where they are, and would find ways around: what they are told takes no connections.
    private let nowhere: FaultProxy

    /// - Parameter ports: where the servers take each other's connections
    init(between ports: [Int]) async throws {
        self.ports = ports
        nowhere = try await FaultProxy(to: ports[0])
        nowhere.accept(false)
        var proxies: [[FaultProxy]] = []
        for _ in ports {
            var ways: [FaultProxy] = []
            for port in ports { ways.append(try await FaultProxy(to: port)) }
            proxies.append(ways)
        }
        self.proxies = proxies
    }

    func configure(_ configuration: String) -> String {
        configuration.replacing(
            "    name: laurel\n", with: "    name: laurel\n    advertise: \"127.0.0.1:\(nowhere.port)\"\n")
    }

    func environment(of server: Int) -> [String: String] {
        let routes = ports.indices.map { other in
            "\"nats://127.0.0.1:\(other == server ? ports[server] : proxies[server][other].port)\""
        }
        return ["LAUREL_NATS_ROUTES": "[\(routes.joined(separator: ","))]"]
    }

    /// Whether a server and the others reach each other.
    package func connect(_ server: Int, _ isConnected: Bool) {
        for other in ports.indices where other != server { connect(server, to: other, isConnected) }
    }

    package func connect(_ server: Int, to other: Int, _ isConnected: Bool) {
        proxies[server][other].accept(isConnected)
        proxies[other][server].accept(isConnected)
    }
}
