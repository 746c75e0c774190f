/// The content of one datagram: a message, and updates that travel along.
package struct Packet: Hashable, Sendable {
    package var from: NodeID
    package var message: Message
    package var updates: [Update]

    package init(from: NodeID, _ message: Message, updates: [Update] = []) {
        self.from = from
        self.message = message
        self.updates = updates
    }

    package enum Message: Hashable, Sendable {
        /// Asks the target for an ack. Other nodes at the address don't answer.
        case ping(sequence: UInt32, target: NodeID)
        /// Asks the receiver to ping the target and to return an ack if it answers, or else a nack. The nack shows that
        /// at least the receiver is healthy.
        case pingRequest(sequence: UInt32, target: NodeID, endpoint: Endpoint)
        case ack(sequence: UInt32)
        case nack(sequence: UInt32)
        /// Only updates.
        case gossip
        /// Digests of the sender's state. A receiver with another state sends it.
        case syncOffer(SyncDigest)
        /// Part of the sender's state, as updates. Asks for the receiver's sections in `wanted`.
        case syncState(wanted: SyncSections)
    }
}

/// Sums of hashes over a node's state. Equal states have equal digests; different ones almost certainly don't.
package struct SyncDigest: Hashable, Sendable {
    package var members: UInt64
    package var pieces: UInt64
}

package struct SyncSections: OptionSet, Hashable, Sendable {
    package let rawValue: UInt8

    package init(rawValue: UInt8) { self.rawValue = rawValue }

    package static let members = SyncSections(rawValue: 1)
    package static let pieces = SyncSections(rawValue: 2)
}

/// A change of a member or a piece.
package enum Update: Hashable, Sendable {
    case alive(NodeID, incarnation: UInt64, NodeDescription)
    case suspect(NodeID, incarnation: UInt64, accuser: NodeID)
    /// Left, if it says so itself.
    case dead(NodeID, incarnation: UInt64, accuser: NodeID)
    case piece(Piece)

    /// Whether it says that the node is not well.
    func doubts(_ id: NodeID) -> Bool {
        switch self {
        case .suspect(id, _, _), .dead(id, _, _): true
        default: false
        }
    }
}
