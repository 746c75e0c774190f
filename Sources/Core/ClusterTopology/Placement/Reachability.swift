/// Which nodes can call which, as one node knows it, and what follows when some can't.
///
/// Nodes call each other a few times a second, and answer with the nodes that they miss. A broken link is then
/// bridged by a node that has both halves. A node that nobody can bridge to or from is *isolated*. That looks just
/// like the death of all the others, so nodes that know of trouble say so through the log, in a `Signal`.
///
/// Invariant: of the nodes that reach the log, at least one isn't cut off, whatever fault they share.
package struct Reachability: Sendable {
    package struct Signal: Hashable, Sendable {
        package var node: NodeID
        package var weight: Int
        package var isIsolated: Bool

        package init(node: NodeID, weight: Int, isIsolated: Bool) {
            (self.node, self.weight, self.isIsolated) = (node, weight, isIsolated)
        }
    }

    /// Why a node is cut off.
    package enum Cut: Hashable, Sendable {
        case everything
        /// It can't call the others.
        case outgoing
        /// The others can't call it.
        case incoming
    }

    private enum Link {
        /// The nodes that the peer can't call. Nil for a node of 0.3.0, which neither says nor relays.
        case working(missed: Set<NodeID>?)
        case broken(since: Duration)
    }

    /// How long a state must last before a node acts on it. Others need that long to learn of it too.
    package static let holdTime = Duration.seconds(2)
    private static let signalLifetime = Duration.seconds(3)

    private let me: NodeID
    private let weight: Int
    private var peers: Set<NodeID> = []
    private var links: [NodeID: Link] = [:]
    private var signals: [NodeID: (signal: Signal, at: Duration)] = [:]
    private var suspectedSince: Duration?

    package init(me: NodeID, weight: Int) { (self.me, self.weight) = (me, weight) }

    /// - Parameter peers: the other nodes, including dead ones, but not those that have left
    package mutating func know(_ peers: Set<NodeID>) {
        self.peers = peers
        links = links.filter { peers.contains($0.key) }
        signals = signals.filter { peers.contains($0.key) }
    }

    package mutating func called(_ peer: NodeID, whichMisses missed: Set<NodeID>?) {
        if peers.contains(peer) { links[peer] = .working(missed: missed) }
    }

    package mutating func failedToCall(_ peer: NodeID, at now: Duration) {
        if peers.contains(peer), !missed.contains(peer) { links[peer] = .broken(since: now) }
    }

    package mutating func hear(_ signal: Signal, at now: Duration) {
        if peers.contains(signal.node) { signals[signal.node] = (signal, now) }
    }

    /// The peers that this node can't call.
    package var missed: Set<NodeID> { missed(since: .seconds(Int.max)) }

    package func missed(since latest: Duration) -> Set<NodeID> {
        Set(links.compactMap { peer, link in if case .broken(let time) = link, time <= latest { peer } else { nil } })
    }

    /// For each peer that this node can't call, one that can.
    package var relays: [NodeID: NodeID] {
        var relays: [NodeID: NodeID] = [:]
        for peer in missed { relays[peer] = reports.filter { $0.value?.contains(peer) == false }.keys.min() }
        return relays
    }

    /// Nil while no node is known to miss another.
    package var signal: Signal? {
        guard !missed.isEmpty || reports.values.contains(where: { $0?.isEmpty == false }) else { return nil }
        return Signal(node: me, weight: weight, isIsolated: isolation != nil)
    }

    package func hasSignalled(_ peer: NodeID, at now: Duration) -> Bool {
        signals[peer].map { now - $0.at < Self.signalLifetime } ?? false
    }

    /// Nil if the node should serve. Call it regularly.
    package mutating func cut(reachesLog: Bool, at now: Duration) -> Cut? {
        let cut: Cut? =
            if !reachesLog {
                isolation == .outgoing ? .everything : nil
            } else {
                signals.values.contains { hasSignalled($0.signal.node, at: now) && yields(to: $0.signal) }
                    ? isolation : nil
            }
        suspectedSince = cut == nil ? nil : suspectedSince ?? now
        return suspectedSince.map { now - $0 >= Self.holdTime } == true ? cut : nil
    }

    /// What the peers that this node can call have answered.
    private var reports: [NodeID: Set<NodeID>?] {
        links.compactMapValues { if case .working(let missed) = $0 { .some(missed) } else { nil } }
    }

    private var isolation: Cut? {
        guard !peers.isEmpty, links.count == peers.count else { return nil }
        let reports = reports
        if reports.isEmpty { return .outgoing }
        return reports.values.allSatisfy { $0?.contains(me) == true } ? .incoming : nil
    }

    /// If all are isolated, the heaviest serves alone.
    private func yields(to other: Signal) -> Bool { !other.isIsolated || (other.weight, me) > (weight, other.node) }
}
