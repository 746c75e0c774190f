/// Another node, as this one sees it.
package struct Member: Hashable, Sendable {
    package enum State: Hashable, Sendable {
        case alive
        /// Didn't answer, but may still refute.
        case suspect
        /// Didn't refute in time. Only the node itself can change that.
        case dead
        /// Has left on its own.
        case left
    }

    package var id: NodeID
    /// Version of the node's statements about itself. Only the node increases it: it starts as the time in
    /// milliseconds, and each refutation or change takes the next number. So a restarted node overrides everything that
    /// is still spread about its previous run.
    package var incarnation: UInt64
    package var state: State
    package var description: NodeDescription
    /// When this node learned of the state.
    package var since: Instant

    package init(id: NodeID, incarnation: UInt64, state: State, description: NodeDescription, since: Instant) {
        self.id = id
        self.incarnation = incarnation
        self.state = state
        self.description = description
        self.since = since
    }

    /// Whether the member takes part. Only present ones are probed and get updates.
    package var isPresent: Bool { state == .alive || state == .suspect }
}
