package import ClusterTopology

/// A node of a simulated cluster: a membership and its process, which may be paused or dead.
package struct SimulatedNode {
    package internal(set) var membership: Membership
    package internal(set) var isRunning = true
    /// The process gets no processor time until then, in nanoseconds.
    var pausedUntil: Int64 = 0
    /// Datagrams in the socket's buffer, which arrived during a pause.
    var inbox: [(bytes: [UInt8], from: Endpoint)] = []
    /// For an overloaded node: the nanoseconds that each datagram takes, the time when it will have handled all of
    /// them, and their number.
    var datagramCost: Int64 = 0
    var busyUntil: Int64 = 0
    var waiting = 0
    /// The time of the current timer. Events of other timers are ignored.
    var timer: Int64 = .max

    /// About as many datagrams as a socket's buffer has room for.
    static let inboxMax = 256

    init(_ membership: Membership) { self.membership = membership }
}

/// A change in what a node believes about another one.
package struct Observation: Hashable, Sendable {
    package var time: Instant
    /// The index of the node.
    package var observer: Int
    package var member: Member
    /// The index of the other node.
    package var subject: Int
}
