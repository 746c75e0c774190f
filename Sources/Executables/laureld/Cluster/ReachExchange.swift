import ClusterTopology
import Clustering
import NATS
import NodeCalls
import NodeLink
import NodeRuntime
import ServiceLifecycle
import ShardModel
import Synchronization
import Telemetry

/// Calls every other node a few times a second, and acts on what `Reachability` makes of that. The request is empty.
final class ReachExchange: PeerHandler, Service, Sendable {
    private struct State {
        var reach: Reachability
        /// Counted in rounds, so that a pause of this node makes no other look silent.
        var now = Duration.zero
        var calling: Set<NodeID> = []
        /// The nodes that have found the cluster replaced.
        var witnesses: Set<NodeID> = []
        var takesShards = false
        var brokenLogLinks: Set<StreamLog.BrokenLink> = []
    }

    private static let operation: PeerOperation = "reach"
    /// Shorter than gossip takes to doubt a node, so that a blocked gossip port moves no shard.
    private static let interval = Duration.milliseconds(400)
    private static let timeout = Duration.milliseconds(1500)

    private let node: Node
    private let me: NodeID
    private let membership: GossipMembership
    private let links: NodeLinks
    private let log: StreamLog
    private let state: Mutex<State>

    init(_ node: Node, weight: Int, _ membership: GossipMembership, _ links: NodeLinks, _ log: StreamLog) {
        (self.node, self.membership, self.links, self.log) = (node, membership, links, log)
        me = NodeID(node.configuration.node)
        state = Mutex(State(reach: Reachability(me: me, weight: weight)))
    }

    func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation else { return nil }
        let (missed, takesShards) = state.withLock { ($0.reach.missed, $0.takesShards) }
        let report = Report(
            missed: PeerList(missed.sorted().map { PeerNumber($0.number) }), takesShards: takesShards,
            isCleared: node.standing.isCleared, isReplaced: node.standing.objection(by: .backup) != nil)
        return PeerAnswer<Report>(.success(report)).encoded
    }

    func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.log.listenForSignals { self.hear($0) } }
                group.addTask { await self.watchLogLinks() }
                var round = 0
                while (try? await Task.sleep(for: Self.interval)) != nil {
                    round += 1
                    for peer in self.takeDuePeers(includingDead: round.isMultiple(of: 5)) {
                        group.addTask { await self.call(peer) }
                    }
                    await self.conclude(signals: round.isMultiple(of: 2))
                }
            }
        }
    }

    private func takeDuePeers(includingDead: Bool) -> [NodeID] {
        let others = membership.members().filter { $0.id != me && $0.state != .left }
        // A replacement at a dead node's address would log every call that is meant for its predecessor.
        let addresses = Set(membership.members().filter(\.isPresent).map(\.address))
        let peers = others.filter { $0.isPresent || !addresses.contains($0.address) }
        return state.withLock { state in
            state.now += Self.interval
            state.reach.know(Set(peers.map(\.id)))
            state.witnesses.formIntersection(peers.filter(\.isPresent).map(\.id))
            let missed = state.reach.missed
            let due = peers.filter { $0.isPresent || includingDead || !missed.contains($0.id) }.map(\.id)
            return due.filter { state.calling.insert($0).inserted }
        }
    }

    private func call(_ peer: NodeID) async {
        let askedAt = node.clock.uptime()
        defer { _ = state.withLock { $0.calling.remove(peer) } }
        let report: Report?
        do throws(ServiceError) {
            let bytes = try await links.call(Self.operation, [], to: peer.number, within: Self.timeout, mayRelay: false)
            report = try decodeAnswer(bytes) as Report
        } catch {
            // A link that is full isn't broken.
            if case .overloaded = error { return }
            guard error == .unknownOperation else {
                membership.vouch(for: peer, nil)
                return state.withLock { $0.reach.failedToCall(peer, at: $0.now) }
            }
            report = nil
        }
        if let report { membership.vouch(for: peer, .init(askedAt: askedAt, takesShards: report.takesShards)) }
        if report?.isCleared != false, report?.isReplaced != true { node.standing.clear(asOf: askedAt) }
        state.withLock { state in
            state.reach.called(peer, whichMisses: report.map { Set($0.missed.elements.map { NodeID($0.number) }) })
            if report?.isReplaced == true { state.witnesses.insert(peer) } else { state.witnesses.remove(peer) }
        }
    }

    private func hear(_ bytes: [UInt8]) {
        guard let sent = try? Signal.decode(bytes) else { return }
        let signal = Reachability.Signal(node: NodeID(sent.node), weight: sent.weight, isIsolated: sent.isIsolated)
        state.withLock { $0.reach.hear(signal, at: $0.now) }
    }

    private func conclude(signals: Bool) async {
        guard await !node.readiness().isStarting else { return }
        let reachesLog = await node.reachesLog()
        let (cut, reach, witness) = state.withLock { state in
            (state.reach.cut(reachesLog: reachesLog, at: state.now), state.reach, state.witnesses.min())
        }
        links.use(relays: Dictionary(uniqueKeysWithValues: reach.relays.map { ($0.number, $1.number) }))
        node.standing.note(cut?.objection, by: .network)
        node.standing.note(witness.map(replacement(foundBy:)), by: .shipper)
        node.standing.note(await membership.originalAddress.map(Self.duplicate(of:)), by: .gossip)
        let takesShards = reachesLog && node.standing.ownsShards
        state.withLock { $0.takesShards = takesShards }
        if signals, reachesLog, let signal = reach.signal {
            log.signal(Signal(node: signal.node.number, weight: signal.weight, isIsolated: signal.isIsolated).encoded)
        }
    }

    // MARK: What operators are told

    /// A link counts as broken when two checks in a row say so.
    private func watchLogLinks() async {
        var last: Set<StreamLog.BrokenLink> = []
        while (try? await Task.sleep(for: .seconds(last.isEmpty ? 4 : 1))) != nil {
            let found = await log.brokenLinks()
            state.withLock { [last] in $0.brokenLogLinks = found.intersection(last) }
            last = found
        }
    }

    /// The broken links to nodes and log servers that are alive.
    var faults: [Fault] {
        let (reach, now) = state.withLock { ($0.reach, $0.now) }
        let (missed, relays) = (reach.missed(since: now - Reachability.holdTime), reach.relays)
        let members = membership.members()
        let unreached = members.filter {
            missed.contains($0.id) && ($0.isPresent || reach.hasSignalled($0.id, at: now))
        }
        let calls = unreached.map { peer in
            let detour = relays[peer.id].map { " Calls go through \(name(of: $0))." } ?? ""
            return Fault(
                .network, "\(name(of: me)) can't call \(name(of: peer.id)) at \(peer.address).\(detour)",
                advice: "Check the network and the firewalls between the two, and their certificates.")
        }
        let logLinks = state.withLock(\.brokenLogLinks).map { link in
            switch link {
            case .toServer(let address): "\(name(of: me)) can't reach the log server at \(address)."
            case .route(let one, let other): "The log servers \(one) and \(other) can't reach each other."
            }
        }
        return calls
            + logLinks.sorted().map {
                Fault(.network, $0, advice: "Check the network and the firewalls between the two.")
            }
            + membership.unheardNodes.map {
                Fault(
                    .network, "\(name(of: me)) can call \(name(of: $0)), but their gossip doesn't get through.",
                    advice: "Open the cluster-gossip port for UDP between them, and give them the same cluster-keys.")
            }
    }

    private func name(of id: NodeID) -> String {
        membership.members().first { $0.id == id && !$0.name.isEmpty }?.name ?? "node \(id.number)"
    }

    private func replacement(foundBy witness: NodeID) -> NodeStanding.Objection {
        .init(
            .replaced("\(name(of: witness)) has found another cluster writing the backup"),
            advice: "Stop this cluster, or follow the advice for that node.")
    }

    private static func duplicate(of address: String) -> NodeStanding.Objection {
        .init(
            .duplicate("the node at \(address) has the same number, so this one's data directory is a copy"),
            advice: "Stop this node, empty its data directory, and start it again.")
    }

    // MARK: Messages

    private struct Report: PeerMessage, FieldCoded {
        var missed: PeerList<PeerNumber>
        var takesShards: Bool
        /// See `NodeStanding.isCleared`.
        var isCleared: Bool
        var isReplaced: Bool

        static let layout = Layout(
            Self.init, .value(\.missed), .flag(\.takesShards), .flag(\.isCleared), .flag(\.isReplaced))
    }

    private struct Signal: FieldCoded {
        var node: UInt64
        var weight: Int
        var isIsolated: Bool

        static let layout = Layout(Self.init, .fixed(\.node), .count(\.weight), .flag(\.isIsolated))
    }
}

extension Reachability.Cut {
    fileprivate var objection: NodeStanding.Objection {
        let reason =
            switch self {
            case .everything: "it reaches neither the log nor another node"
            case .outgoing: "it can't call the other nodes"
            case .incoming: "the other nodes can't call it"
            }
        return .init(.cutOff(reason), advice: "Repair the network. The node then serves again by itself.")
    }
}
