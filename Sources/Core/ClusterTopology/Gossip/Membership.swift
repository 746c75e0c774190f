internal import Leaderboards
internal import Randomness

/// One node's view of the cluster's members: SWIM (Das, Gupta, Motivala 2002) with Lifeguard (Dadgar, Phillips, Currey
/// 2017). Facts about shards travel along.
///
/// Inputs and the time go in, effects come out; it has no sockets, clock or randomness of its own. Its view is only a
/// hint: it never decides who owns a shard or which node is refused.
///
/// Invariants: `ring` has exactly the present members; `suspicions` has exactly the suspects; this node isn't a member.
package struct Membership: Sendable {
    package let id: NodeID
    package let settings: GossipSettings
    package internal(set) var incarnation: UInt64
    package internal(set) var description: NodeDescription
    package internal(set) var counters = GossipCounters()

    var seeds: [Endpoint]
    var known: [NodeID: Member] = [:]
    var ring = ProbeRing()
    var suspicions: [NodeID: Suspicion] = [:]
    var pieces: [Piece.Key: Piece] = [:]
    var broadcasts = Broadcasts()
    var health: LocalHealth
    /// Nanoseconds to wait for the answer to a last call.
    let callSpacing: Int64
    var random: SplitMix64

    var probe: Probe?
    var relays: [Relay] = []
    var watches: [NodeID: Watch] = [:]
    var lastSequence: UInt32 = 0
    /// A description to publish when `descriptionDue` comes.
    var pendingDescription: NodeDescription?
    var hasLeft = false
    /// How often a node with this id and an earlier start has spoken up.
    var originalCount = 0

    // The next time of each periodic action.
    var probeDue = Instant.never
    var watchDue = Instant.never
    var gossipDue = Instant.never
    var syncDue = Instant.never
    var reunionDue = Instant.never
    var descriptionDue = Instant.never

    /// - Parameters:
    ///   - incarnation: start time of the process, in milliseconds since 1970
    ///   - seeds: endpoints where other nodes may be; its own is ignored
    ///   - remembered: members known from earlier; they are probed like any others
    ///   - seed: for the random numbers
    package init(
        id: NodeID, incarnation: UInt64, description: NodeDescription, seeds: [Endpoint] = [],
        remembered: [Member] = [], settings: GossipSettings = GossipSettings(), seed: UInt64
    ) {
        self.id = id
        self.incarnation = incarnation
        self.description = description
        self.description.start = incarnation
        self.settings = settings
        self.seeds = seeds
        callSpacing = settings.probeTimeout.nanoseconds
        health = LocalHealth(isUsed: settings.usesLocalHealth)
        random = SplitMix64(seed: seed)
        for member in remembered.prefix(settings.membersMax) where member.id != id && member.state == .alive {
            known[member.id] = member
            ring.insert(member.id, random: &random)
        }
    }

    package enum Input: Hashable, Sendable {
        /// Must come first.
        case start
        /// `nextDeadline` has passed.
        case tick
        case received([UInt8], from: Endpoint)
        /// This node's description has changed.
        case describe(NodeDescription)
        case publish(Piece)
        /// The seeds' names resolve to other addresses now.
        case seeds([Endpoint])
        /// The nodes whose death must be known within a second.
        case watch(Set<NodeID>)
        /// Says good-bye. Later inputs are ignored.
        case leave
    }

    package enum Effect: Hashable, Sendable {
        case send([UInt8], to: Endpoint)
        /// A member joined, changed or is gone.
        case changed(Member)
        /// Another node published a piece.
        case learned(Piece)
        /// Another node uses this node's id: a data directory was copied.
        case duplicate(of: NodeID, at: Endpoint)
        /// This node is the copy, and has fallen silent, so that the others reach the original again.
        case withdrew(original: Endpoint)
        case refused(PacketProblem, from: Endpoint)
    }

    package mutating func handle(_ input: Input, at now: Instant, effects: inout [Effect]) {
        guard !hasLeft else { return }
        if input != .start { notePause(at: now) }
        switch input {
        case .start: start(at: now, effects: &effects)
        case .tick: runTimers(at: now, effects: &effects)
        case .received(let bytes, let endpoint): receive(bytes, from: endpoint, at: now, effects: &effects)
        case .describe(let description): describe(description, at: now)
        case .publish(let piece): _ = keep(piece)
        case .seeds(let endpoints): seeds = endpoints
        case .watch(let nodes): watch(nodes, at: now)
        case .leave: leave(effects: &effects)
        }
        if broadcasts.urgentCount > 0, ring.count > 0, gossipDue == .never {
            gossipDue = now.advanced(by: settings.gossipInterval)
        }
    }

    /// When to handle `tick`. May change with every input.
    package var nextDeadline: Instant {
        guard !hasLeft else { return .never }
        var next = min(min(probeDue, gossipDue, watchDue), min(syncDue, min(reunionDue, descriptionDue)))
        if let probe, !probe.isAskedIndirectly { next = min(next, probe.timeout) }
        for suspicion in suspicions.values { next = min(next, nextStep(of: suspicion).due) }
        for relay in relays { next = min(next, relay.deadline) }
        return next
    }

    /// All other nodes, including dead ones that are remembered, ordered by id.
    package var members: [Member] { known.values.sorted { $0.id < $1.id } }

    package func member(_ id: NodeID) -> Member? { known[id] }

    /// All known facts about shards, ordered by key.
    package var knownPieces: [Piece] { pieces.values.sorted { $0.key < $1.key } }

    package var unorderedPieces: [Piece] { Array(pieces.values) }

    package func piece(_ key: Piece.Key) -> Piece? { pieces[key] }

    /// This node and all present ones, for placement. Suspects count, since they may refute.
    package var profiles: [NodeProfile] {
        [description.profile(of: id)] + members.filter(\.isPresent).map { $0.description.profile(of: $0.id) }
    }

    /// 0 is healthy. The higher, up to 8, the slower this node seems to be.
    package var healthScore: Int { health.score }

    /// Number of present nodes, including this one.
    var presentCount: Int { ring.count + 1 }

    private mutating func start(at now: Instant, effects: inout [Effect]) {
        // Random, so that nodes that start together don't probe in step.
        probeDue = now.advanced(by: part(of: settings.probeInterval))
        syncDue = now.advanced(by: settings.syncInterval / 2 + part(of: settings.syncInterval / 2))
        reunionDue = now.advanced(by: settings.reunionIntervalAlone)
        for endpoint in seeds where endpoint != description.endpoint { offerSync(to: endpoint, effects: &effects) }
    }

    /// A random part of the duration.
    mutating func part(of duration: Duration) -> Duration {
        .nanoseconds(Int64(random.next() % UInt64(max(duration.nanoseconds, 1))))
    }

    /// After a pause of the process, all timers have expired at once. Extends all deadlines by the length of the pause,
    /// since answers may be waiting unread in the socket.
    private mutating func notePause(at now: Instant) {
        guard settings.toleratesPauses else { return }
        let due = nextDeadline
        guard due < now, now - due > settings.pauseTolerance else { return }
        let away = now - due
        counters.pauses += 1
        health.worsen()
        probe?.delay(by: away)
        probeDue = probeDue.advanced(by: away)
        if watchDue != .never { watchDue = watchDue.advanced(by: away) }
        for id in suspicions.keys { suspicions[id]!.extend(by: away) }
        for index in relays.indices { relays[index].deadline = relays[index].deadline.advanced(by: away) }
    }

    private mutating func runTimers(at now: Instant, effects: inout [Effect]) {
        expireRelays(at: now, effects: &effects)
        if let probe, !probe.isAskedIndirectly, probe.timeout <= now { askOthers(effects: &effects) }
        if probeDue <= now { beginProbe(at: now, effects: &effects) }
        if watchDue <= now { pingWatched(at: now, effects: &effects) }
        followSuspicions(at: now, effects: &effects)
        if descriptionDue <= now { changeDescription(at: now) }
        if syncDue <= now { beginSync(at: now, effects: &effects) }
        if reunionDue <= now { beginReunion(at: now, effects: &effects) }
        if gossipDue <= now { gossip(effects: &effects) }
    }

    private mutating func receive(_ bytes: [UInt8], from endpoint: Endpoint, at now: Instant, effects: inout [Effect]) {
        let packet: Packet
        do throws(PacketProblem) {
            packet = try Packet(bytes)
        } catch {
            counters.packetsRefused += 1
            effects.append(.refused(error, from: endpoint))
            return
        }
        // Ignore this node's own packets, which come back if a seed is one of its addresses.
        guard packet.from != id || endpoint != description.endpoint else { return }
        if watches[packet.from] != nil { watches[packet.from] = Watch() }
        let isState = if case .syncState = packet.message { true } else { false }
        for update in packet.updates {
            apply(update, from: packet.from, isState: isState, at: now, effects: &effects)
        }
        switch packet.message {
        case .ping(let sequence, let target):
            guard target == id else { return }
            // A sender that believes this node to be dead gets the refutation with the answer, even if that was sent
            // often enough before.
            let isDoubted = packet.updates.contains { $0.doubts(id) }
            send(
                .ack(sequence: sequence), to: endpoint, first: isDoubted ? ownUpdate : nil, about: .member(id),
                effects: &effects)
        case .pingRequest(let sequence, let target, let targetEndpoint):
            let origin = Relay.Origin(endpoint: endpoint, sequence: sequence)
            relay(origin, target: target, at: targetEndpoint, now: now, effects: &effects)
        case .ack(let sequence): acknowledge(sequence, effects: &effects)
        case .nack(let sequence): if probe?.sequence == sequence { probe?.nacks += 1 }
        case .gossip: break
        case .syncOffer(let digest): answerOffer(digest, to: endpoint, effects: &effects)
        case .syncState(let wanted): sendState(wanted, to: endpoint, wanting: [], effects: &effects)
        }
        remind(packet.from, at: now, effects: &effects)
    }

    /// Sends a message with as many updates as fit behind it.
    mutating func send(
        _ message: Packet.Message, to endpoint: Endpoint, first: Update? = nil,
        about subject: Broadcasts.Subject? = nil,
        effects: inout [Effect]
    ) {
        var writer = Packet.header(from: id, message)
        if let first { writer.append(first.encoded()) }
        broadcasts.fill(
            &writer, bytesMax: settings.packetBytesMax, limit: retransmissionLimit,
            excluding: first == nil ? nil : subject)
        transmit(writer.bytes, to: endpoint, effects: &effects)
    }

    mutating func transmit(_ bytes: [UInt8], to endpoint: Endpoint, effects: inout [Effect]) {
        counters.packetsSent += 1
        counters.bytesSent += bytes.count
        effects.append(.send(bytes, to: endpoint))
    }

    /// `retransmissions` for each digit of the number of nodes, and once more. With λ of them, a node misses an update
    /// with a probability of about e^−λ.
    var retransmissionLimit: Int {
        (String(presentCount).count + 1) * settings.retransmissions
    }

    private mutating func gossip(effects: inout [Effect]) {
        gossipDue = .never
        for id in ring.pick(settings.gossipFanout, random: &random) where broadcasts.urgentCount > 0 {
            send(.gossip, to: known[id]!.description.endpoint, effects: &effects)
        }
    }
}
