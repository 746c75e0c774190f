package import ClusterTopology
internal import Glibc

/// Identity, address and keys of a gossiping node.
package struct UDPGossipConfiguration: Sendable {
    package var id: NodeID
    /// The cluster's name. Nodes of other clusters are ignored, even with the same keys.
    package var cluster: String
    /// Address to listen on.
    package var host: String
    package var port: Int
    /// This node's description. If its endpoint has port 0, the socket's port is used.
    package var description: NodeDescription
    package var seeds: [Endpoint]
    package var keys: GossipKeyRing
    /// Must increase with each start of the node.
    package var incarnation: UInt64
    package var settings = GossipSettings()

    package init(
        id: NodeID, cluster: String, host: String, port: Int, description: NodeDescription, seeds: [Endpoint],
        keys: GossipKeyRing, incarnation: UInt64 = Self.currentMilliseconds
    ) {
        self.id = id
        self.cluster = cluster
        self.host = host
        self.port = port
        self.description = description
        self.seeds = seeds
        self.keys = keys
        self.incarnation = incarnation
    }

    /// Milliseconds since 1970.
    package static var currentMilliseconds: UInt64 {
        var time = timespec()
        unsafe clock_gettime(CLOCK_REALTIME, &time)
        return UInt64(time.tv_sec) * 1000 + UInt64(time.tv_nsec) / 1_000_000
    }
}

/// Counters of the socket.
package struct UDPGossipCounters: Hashable, Sendable {
    package var datagramsReceived = 0
    /// Received datagrams that are too long, too short, or of an unknown version.
    package var malformed = 0
    /// Encrypted with a key that this node doesn't have.
    package var unknownKey = 0
    /// Modified, forged, or from another cluster.
    package var notAuthentic = 0
    /// How often the socket was lost and reopened.
    package var reopened = 0
}
