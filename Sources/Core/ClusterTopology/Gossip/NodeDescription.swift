/// A node's description of itself, which gossip spreads.
package struct NodeDescription: Hashable, Sendable {
    /// Its address for gossip.
    package var endpoint: Endpoint
    /// Its first incarnation. A different one means that it was restarted.
    package internal(set) var start: UInt64 = 0
    /// Addresses of its services, `host:port`.
    package private(set) var services: [Service: String]
    package private(set) var weight: Int
    package let zone: Zone
    package let pools: Set<Pool>
    /// Its load in thousandths.
    package private(set) var load: Int
    /// Version of Laurel, to watch a rolling upgrade.
    package let version: String

    /// Numbers are never reused. Unknown ones, of newer versions, are ignored.
    package enum Service: UInt8, CaseIterable, Comparable, Sendable {
        case http = 1
        case redis = 2
        case admin = 3
        /// Calls of other nodes.
        case nodes = 4
        /// Not a service: present, with an empty address, while the node can't reach the log. Others then take over its
        /// shards.
        case cutOff = 5
        /// Not a service: the node's name for people.
        case name = 6
        /// Not a service: the lease of this process, as `incarnation:milliseconds`.
        case lease = 7

        package static func < (left: Service, right: Service) -> Bool { left.rawValue < right.rawValue }
    }

    /// Why a description is invalid.
    package enum Problem: Error, Hashable {
        case nameTooLong(String)
        case tooManyPools
    }

    package static let nameBytesMax = 64
    package static let poolsMax = 4
    package static let loadMax = 65_535

    /// - Throws: if a name has more than 64 bytes or there are more than 4 pools. So a description has at most 886
    ///   bytes and fits into any packet
    package init(
        endpoint: Endpoint, services: [Service: String] = [:], weight: Int = NodeProfile.weightUsual,
        zone: Zone = Zone(""), pools: Set<Pool> = [.common], load: Int = 0, version: String = ""
    ) throws(Problem) {
        for name in services.values.sorted() + [zone.name, version] + pools.map(\.name).sorted() {
            guard name.utf8.count <= Self.nameBytesMax else { throw .nameTooLong(name) }
        }
        guard pools.count <= Self.poolsMax else { throw .tooManyPools }
        self.endpoint = endpoint
        self.services = services
        self.weight = min(max(weight, 0), NodeProfile.weightMax)
        self.zone = zone
        self.pools = pools
        self.load = min(max(load, 0), Self.loadMax)
        self.version = version
    }

    package func with(load: Int) -> NodeDescription {
        var changed = self
        changed.load = min(max(load, 0), Self.loadMax)
        return changed
    }

    /// The same node at other addresses. Those that are too long stay as they are.
    package func at(_ endpoint: Endpoint, services: [Service: String]) -> NodeDescription {
        var changed = self
        changed.endpoint = endpoint
        changed.services.merge(services.filter { $0.value.utf8.count <= Self.nameBytesMax }) { $1 }
        return changed
    }

    package var reachesLog: Bool { services[.cutOff] == nil }

    package func with(reachesLog: Bool) -> NodeDescription {
        var changed = self
        changed.services[.cutOff] = reachesLog ? nil : ""
        return changed
    }

    /// The node's name for people. Empty if it has none.
    package var name: String { services[.name] ?? "" }

    /// How long the node trusts its leases. Nil if it doesn't say.
    package var lease: DeclaredLease? { services[.lease].flatMap(DeclaredLease.init) }

    /// For placement.
    package func profile(of id: NodeID) -> NodeProfile { NodeProfile(id: id, weight: weight, zone: zone, pools: pools) }
}
