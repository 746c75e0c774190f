internal import Leaderboards

extension StreamLog {
    /// A break between two parties that are both alive.
    package enum BrokenLink: Hashable, Sendable {
        /// From this process to the server with that address.
        case toServer(String)
        /// Between two servers, by their names.
        case route(String, String)
    }

    /// Takes up to a few seconds. A server that is just starting can look like a broken link.
    package func brokenLinks() async -> Set<BrokenLink> {
        var connected: [String: NATSConnection] = [:]
        var unconnected: [BrokenLink] = []
        for (address, connection) in replicas.ways(otherThan: nil) {
            if let name = await connection.server()?.info.serverName {
                connected[name] = connection
            } else {
                unconnected.append(.toServer("\(address)"))
            }
        }
        var broken = await brokenRoutes(among: connected.sorted { $0.key < $1.key })
        if !unconnected.isEmpty, let cluster = try? await reader.streamInfo().cluster, let leader = cluster.leader {
            let alive = [leader] + (cluster.replicas ?? []).filter(\.answers).map(\.name)
            if alive.count(where: { connected[$0] == nil }) >= unconnected.count { broken.formUnion(unconnected) }
        }
        return broken
    }

    /// A server learns of another's subscriptions only through their own route.
    private func brokenRoutes(among servers: [(key: String, value: NATSConnection)]) async -> Set<BrokenLink> {
        var broken: Set<BrokenLink> = []
        for (index, server) in servers.enumerated().dropFirst() {
            let subject = "\(group.probeSubject)-\(UInt64.random(in: 0 ... .max))"
            let subscription = server.value.subscribe(subject)
            defer { withExtendedLifetime(subscription) {} }
            try? await Task.sleep(for: .milliseconds(300))
            let probe = Request(subject: subject, timeout: .milliseconds(200))
            // A server that has stalled isn't alive.
            guard
                await server.value.request(Request(subject: group.probeSubject, timeout: .seconds(1))) == .noResponders
            else { continue }
            for other in servers[..<index] where await other.value.request(probe) == .noResponders {
                broken.insert(.route(other.key, server.key))
            }
        }
        return broken
    }
}
