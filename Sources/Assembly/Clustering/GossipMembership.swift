package import ClusterTopology
import Leaderboards
package import NodeCalls
package import NodeRuntime
import NodeSettings
import ServiceLifecycle
package import ShardModel
package import Sockets
import Synchronization

/// Translates between gossip and the runtime: the state of nodes one way, notes about shards the other.
package final class GossipMembership: ClusterMembership, PeerDirectory, Service {
    /// A node's answer to a call, which shows that it is alive even if its gossip is blocked.
    package struct Voucher: Sendable {
        let askedAt: Duration
        let takesShards: Bool

        package init(askedAt: Duration, takesShards: Bool) { (self.askedAt, self.takesShards) = (askedAt, takesShards) }
    }

    private struct State {
        var view = ClusterView(profiles: [], standings: [:])
        /// The newest note of each shard that hasn't been published yet.
        var notes: [ShardID: ShardNote] = [:]
        var publishedEpochs: [ShardID: UInt64] = [:]
        var addresses: [UInt64: PeerAddress] = [:]
        var members: [ClusterMember] = []
        var present: [UInt64] = []
        var reachesLog = true
        /// Nil after it was published.
        var layout: ShardLayout?
        var watched: Set<NodeID> = []
        var vouchers: [NodeID: Voucher] = [:]
        /// Since when gossip has had doubts about each node.
        var doubts: [NodeID: Duration] = [:]
        var unheard: [NodeID] = []
        /// The standings without the vouchers.
        var gossiped: [NodeID: Standing] = [:]
    }

    let gossip: GossipService
    private let me: NodeID
    private let incarnation: UInt64
    private let state: Mutex<State>

    private let own: PeerAddress?

    /// - Parameter description: this node's, which is alive before it has heard of any other
    package init(_ gossip: GossipService, id: NodeID, description: NodeDescription, incarnation: UInt64) {
        self.gossip = gossip
        me = id
        self.incarnation = incarnation
        own = PeerAddress(description)
        let view = ClusterView(profiles: [description.profile(of: id)], standings: [id: .alive])
        let member = ClusterMember(id, .alive, description)
        state = Mutex(State(view: view, members: [member]))
    }

    package func address(of node: UInt64) -> PeerAddress? {
        node == me.number ? own : state.withLock { $0.addresses[node] }
    }

    package func nodes() -> [UInt64] { state.withLock { $0.present } + [me.number] }

    package func title(ofNode node: UInt64) -> String { title(of: NodeID(node)) }

    package func view() -> ClusterView { state.withLock { $0.view } }

    package func members() -> [ClusterMember] { state.withLock { $0.members } }

    package func publish(_ notes: [ShardNote]) {
        state.withLock { state in
            for note in notes { state.notes[note.shard] = note }
        }
    }

    package func publish(_ layout: ShardLayout) { state.withLock { $0.layout = layout } }

    package func tell(reachesLog: Bool) { state.withLock { $0.reachesLog = reachesLog } }

    package func watch(_ owners: Set<NodeID>) { state.withLock { $0.watched = owners } }

    /// - Parameter voucher: nil if the call has failed
    package func vouch(for node: NodeID, _ voucher: Voucher?) { state.withLock { $0.vouchers[node] = voucher } }

    /// The nodes that have answered calls for seconds, but not gossip.
    package var unheardNodes: [NodeID] { state.withLock { $0.unheard } }

    /// The address of the node that this one is a copy of, if it is.
    package var originalAddress: String? { get async { await gossip.originalAddress } }

    /// Reads from gossip and publishes to it until it is stopped.
    package func run() async {
        try? await cancelWhenGracefulShutdown {
            var round = 0
            while true {
                await self.read()
                // High-water marks change with every record, so they are published only once a second.
                await self.write(to: self.gossip, marks: round % 5 == 0)
                round += 1
                try await self.rest()
            }
        }
    }

    /// Waits for 200 ms. If a fail-over is near, it returns as soon as a node's standing changes.
    private func rest() async throws {
        let (view, seen) = state.withLock { ($0.view, $0.gossiped) }
        guard view.expectsFailover else { return try await SystemClock().sleep(atMost: .milliseconds(200)) }
        for _ in 0..<20 {
            try await Task.sleep(for: .milliseconds(10))
            if await gossip.standings.contains(where: { $0.key != me && $0.value != seen[$0.key] }) { return }
        }
    }

    /// What gossip knows, read in one hop to its event loop.
    private struct Snapshot {
        let standings: [NodeID: Standing]
        let members: [Member]
        let pieces: [Piece]
        let profiles: [NodeProfile]
        let cutOff: [Member]
        let expectsFailover: Bool
    }

    private func snapshot(of gossip: isolated GossipService) -> Snapshot {
        Snapshot(
            standings: gossip.standings, members: gossip.members, pieces: gossip.pieces, profiles: gossip.profiles,
            cutOff: gossip.cutOff, expectsFailover: gossip.expectsFailover)
    }

    /// The vouchers of the nodes that gossip doubts, if they are newer than the silence that caused the doubt.
    private func vouchers(against known: Snapshot) -> [NodeID: Voucher] {
        let (now, excused) = (SystemClock().uptime(), Set(known.cutOff.map(\.id)))
        let doubted = known.members.filter {
            $0.state != .left && !excused.contains($0.id) && (known.standings[$0.id] != .alive || $0.state != .alive)
        }
        return state.withLock { state in
            let doubts = Dictionary(uniqueKeysWithValues: doubted.map { ($0.id, state.doubts[$0.id] ?? now) })
            let valid = state.vouchers.filter { node, voucher in
                doubts[node].map { voucher.askedAt > max($0 - .milliseconds(500), now - .seconds(3)) } ?? false
            }
            state.doubts = doubts
            state.unheard = doubts.filter { valid[$0.key] != nil && now - $0.value > .seconds(2) }.keys.sorted()
            return valid
        }
    }

    private func read() async {
        let known = await snapshot(of: gossip)
        let vouchers = vouchers(against: known)
        var standings = known.standings
        standings[me] = .alive
        var leases: [NodeID: DeclaredLease] = [:]
        var addresses: [UInt64: PeerAddress] = [:]
        var members: [ClusterMember] = []
        var present: [UInt64] = []
        var profiles = known.profiles
        for var member in known.members {
            if let voucher = vouchers[member.id] {
                if !member.isPresent { profiles.append(member.description.profile(of: member.id)) }
                (member.state, standings[member.id]) = (.alive, voucher.takesShards ? .alive : .suspect)
            }
            members.append(ClusterMember(member.id, ClusterMember.State(member.state), member.description))
            // A node that gossip takes for dead may still own shards, so it can be asked.
            if member.state != .left { addresses[member.id.number] = PeerAddress(member.description) }
            if member.state == .alive || member.state == .suspect { present.append(member.id.number) }
            // During an election in the log every owner is cut off. They get more time than a short lease.
            if member.description.reachesLog { leases[member.id] = member.description.lease }
        }
        let pieces = known.pieces
        var notes = [ShardID: ShardNote](minimumCapacity: pieces.count / 2)
        let entries = Dictionary(pieces.compactMap(OwnerEntry.init).map { ($0.shard, $0) }) { $1 }
        for mark in pieces.compactMap(HighWaterMark.init) {
            let entry = entries[mark.shard].flatMap { $0.epoch == mark.epoch ? $0 : nil }
            notes[mark.shard] = ShardNote(
                shard: mark.shard, owner: entry?.owner,
                point: ShardPoint(
                    position: LogPosition(mark.sequence), number: mark.number,
                    hash: ChainHash(low: mark.hashLow, high: mark.hashHigh), epoch: mark.epoch))
        }
        profiles = profiles.filter { standings[$0.id] == .alive }.sorted { $0.id < $1.id }
        if !members.contains(where: { $0.id == me }) { members += self.members().filter { $0.id == me } }
        members = members.sorted { $0.id < $1.id }
        present = present.sorted()
        state.withLock { [standings, notes, addresses, members, present, leases, profiles] in
            $0.addresses = addresses
            $0.members = members
            $0.present = present
            $0.gossiped = known.standings
            if !profiles.isEmpty { $0.view = ClusterView(profiles: profiles, standings: standings, notes: notes) }
            $0.view.leases = leases
            $0.view.cutOff = known.cutOff.filter { $0.id != me }.map { $0.description.profile(of: $0.id) }
            $0.view.expectsFailover = known.expectsFailover
            $0.view.layoutNumber = pieces.last { $0.key.kind == .layout }?.number ?? 0
        }
    }

    private func write(to gossip: isolated GossipService, marks: Bool) {
        gossip.report(reachesLog: state.withLock { $0.reachesLog })
        gossip.watch(state.withLock { $0.watched })
        if let layout = state.withLock({ $0.layout.take() }) {
            gossip.publish(Piece(Piece.Key(.layout, ShardID(0)), epoch: 0, number: layout.number, payload: []))
        }
        let (notes, claimed) = state.withLock { state in
            let notes = state.notes
            let claimed = notes.values.filter { state.publishedEpochs[$0.shard] != $0.point.epoch }
            for note in claimed { state.publishedEpochs[note.shard] = note.point.epoch }
            if marks { state.notes = [:] }
            return (notes, claimed)
        }
        for note in claimed.sorted(by: { $0.shard < $1.shard }) {
            let entry = OwnerEntry(
                shard: note.shard, epoch: note.point.epoch, number: note.point.number, owner: me,
                incarnation: incarnation)
            gossip.publish(entry.piece)
        }
        guard marks else { return }
        for note in notes.values.sorted(by: { $0.shard < $1.shard }) {
            let mark = HighWaterMark(
                shard: note.shard, epoch: note.point.epoch, number: note.point.number,
                sequence: note.point.position.value,
                hashLow: note.point.hash.low, hashHigh: note.point.hash.high)
            gossip.publish(mark.piece)
        }
    }
}

extension ClusterMember {
    init(_ id: NodeID, _ state: State, _ description: NodeDescription) {
        self.init(
            id: id, name: description.name, state: state,
            address: description.services[.nodes] ?? "\(description.endpoint)", zone: description.zone.name,
            weight: description.weight, version: description.version,
            load: description.load == 0 ? nil : description.load)
        pool = description.pools.max()?.name ?? ""
    }
}

extension ClusterMember.State {
    init(_ state: Member.State) {
        switch state {
        case .alive: self = .alive
        case .suspect: self = .suspect
        case .dead: self = .dead
        case .left: self = .left
        }
    }
}

extension PeerAddress {
    /// Nil if the node doesn't take calls.
    init?(_ description: NodeDescription) {
        guard let (host, port) = description.services[.nodes].flatMap(Setting.address) else { return nil }
        let redis = description.services[.redis].flatMap(Setting.address)
        self.init(host: host, port: port, redis: redis.map { Endpoint(host: $0.0, port: $0.1) })
        pool = description.pools.max()?.name ?? ""
    }
}
