/// The number of a node, which is also in the records that it writes. Drawn once, when the node's data directory is
/// created.
package struct NodeID: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let number: UInt64

    package init(_ number: UInt64) { self.number = number }

    package static func < (left: NodeID, right: NodeID) -> Bool { left.number < right.number }
    package var description: String { String(number) }
}

/// The place of a node: nodes that may fail together are in one zone. Nodes with an empty name share one.
package struct Zone: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let name: String

    package init(_ name: String) { self.name = name }

    package static func < (left: Zone, right: Zone) -> Bool { left.name < right.name }
    package var description: String { name }
}

/// The name of a set of nodes reserved for certain shards.
package struct Pool: Hashable, Comparable, Sendable, CustomStringConvertible {
    package let name: String

    package init(_ name: String) { self.name = name }

    /// The default pool of nodes and shards.
    package static let common = Pool("")

    package static func < (left: Pool, right: Pool) -> Bool { left.name < right.name }
    package var description: String { name.isEmpty ? "common" : name }
}
