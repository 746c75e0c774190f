package import ClusterTopology
import Jobs
package import Logging
import NodeCalls
package import NodeSettings
package import ServiceLifecycle
package import Sockets

/// Turns the names of this node and of its seeds into the addresses that datagrams need.
///
/// Connections to peers and to the log need nothing of this: their names are resolved for each attempt.
package struct GossipResolver: Sendable {
    private let settings: Settings
    private let logger: Logger
    /// Where the socket listens.
    package let listening: Endpoint

    /// For how many seconds a node waits for its own name. A pod can start before it has one.
    private static let timeoutSeconds = 60

    package init(_ settings: Settings, _ logger: Logger) async throws {
        self.settings = settings
        self.logger = logger
        let (host, port) = settings.cluster.gossip!
        guard let listening = await Endpoint.all(named: host, port: port).first else {
            throw StartError("cluster-gossip: '\(host)' has no address")
        }
        self.listening = listening
    }

    /// The endpoint that the node announces at its start.
    package func own() async throws -> Endpoint {
        guard let name = settings.cluster.announcedGossip else { return listening }
        let problem = "'\(name.host)', which this node announces, has no address that \(listening.host) can reach"
        for attempt in 0..<Self.timeoutSeconds {
            if let own = await resolve(name).first { return own }
            if attempt == 0 { logger.warning("\(problem); waiting for up to \(Self.timeoutSeconds) s") }
            try await Task.sleep(for: .seconds(1))
        }
        throw StartError("cluster-announce: \(problem)")
    }

    package func resolve(_ name: Settings.Address) async -> [Endpoint] {
        await Endpoint.all(named: name.host, port: name.port).filter(listening.reaches)
    }

    /// The addresses of the node's services. A name that is too long for gossip is replaced by the node's address.
    package func services(at own: Endpoint) -> [NodeDescription.Service: String] {
        let addresses: [NodeDescription.Service: Settings.Address?] = [
            .http: (settings.httpHost, settings.httpPort), .nodes: settings.cluster.announced,
            .redis: settings.announcedRedis,
        ]
        return addresses.compactMapValues { address in
            guard let (host, port) = address else { return nil }
            let text = GatewayAddress(host: host, port: port).description
            return text.utf8.count <= NodeDescription.nameBytesMax
                ? text : GatewayAddress(host: own.host, port: port).description
        }
    }

    /// Resolves the names periodically and reports changes to gossip.
    package func refreshJob(for gossip: GossipService) -> any Service {
        PeriodicJob("name resolution", every: .seconds(2), state: [Int: [Endpoint]](), logger: logger) { seeds in
            for (index, seed) in settings.cluster.seeds.enumerated() {
                let found = await resolve(seed)
                if found.isEmpty, seeds[index] == nil { logger.warning("the seed '\(seed.host)' has no address yet") }
                // A name that can't be resolved keeps its last addresses.
                seeds[index] = found.isEmpty ? seeds[index] ?? [] : found
            }
            await gossip.use(seeds: seeds.values.flatMap { $0 })
            await followOwnName(in: gossip)
        }
    }

    private func followOwnName(in gossip: GossipService) async {
        guard let name = settings.cluster.announcedGossip, let current = await gossip.endpoint else { return }
        let found = await resolve((name.host, Int(current.port)))
        guard let own = found.first, !found.contains(current) else { return }
        logger.notice("'\(name.host)' now resolves to \(own.host); notifying the other nodes")
        await gossip.move(to: own, services: services(at: own))
    }
}
