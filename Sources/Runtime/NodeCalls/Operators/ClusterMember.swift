package import ClusterTopology

/// A node according to gossip, for people.
package struct ClusterMember: Hashable, Sendable {
    package enum State: String, Hashable, Sendable {
        case alive, suspect, dead, left
    }

    package var id: NodeID
    /// Its name for people; empty if it has none.
    package var name: String
    package var state: State
    /// The address for calls from other nodes.
    package var address: String
    package var zone: String
    /// Empty for a shared node.
    package var pool = ""
    package var weight: Int
    package var version: String
    /// Its load in thousandths; nil if it doesn't tell.
    package var load: Int?

    package init(
        id: NodeID, name: String = "", state: State, address: String = "", zone: String = "",
        weight: Int = NodeProfile.weightUsual,
        version: String = "", load: Int? = nil
    ) {
        self.id = id
        self.name = name
        self.state = state
        self.address = address
        self.zone = zone
        self.weight = weight
        self.version = version
        self.load = load
    }

    /// For people: its name and its number.
    package var title: String { name.isEmpty ? "\(id)" : "\(name) (\(id))" }

    /// Whether it may answer calls.
    package var isPresent: Bool { state == .alive || state == .suspect }
}
