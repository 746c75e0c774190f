/// The pings that a watched node hasn't answered, oldest first.
///
/// Silence is counted in pings and not in time, so a pause of the watcher makes nobody silent.
struct Watch: Hashable, Sendable {
    var unanswered: [UInt32] = []
}

// Probes visit all nodes in turn: seconds can pass before one of them finds a node dead, and a single lost one makes a
// suspect. A node that must act quickly on another's death watches it, with many pings of which any may be answered.
extension Membership {
    /// Whether a watched node is silent, or will be after three more pings. That is longer than callers take to ask again.
    package var expectsFailover: Bool { watches.values.contains { $0.unanswered.count + 3 > settings.silentPings } }

    /// A member's standing: by the pings of its watch if it has one, else by the probes.
    package func standing(of member: Member) -> Standing {
        guard member.isPresent else { return .gone }
        return isDoubted(member) || !member.description.reachesLog ? .suspect : .alive
    }

    /// The members that are suspect only because they say that they can't reach the log.
    package var cutOff: [Member] { members.filter { $0.isPresent && !$0.description.reachesLog && !isDoubted($0) } }

    private func isDoubted(_ member: Member) -> Bool {
        watches[member.id].map { $0.unanswered.count > settings.silentPings } ?? (member.state == .suspect)
    }

    mutating func watch(_ nodes: Set<NodeID>, at now: Instant) {
        watches = watches.filter { nodes.contains($0.key) }
        for node in nodes.sorted() where watches[node] == nil && node != id && watches.count < settings.watchesMax {
            watches[node] = Watch()
        }
        watchDue = watches.isEmpty ? .never : min(watchDue, now.advanced(by: settings.watchInterval))
    }

    mutating func pingWatched(at now: Instant, effects: inout [Effect]) {
        watchDue = now.advanced(by: settings.watchInterval)
        for node in watches.keys.sorted() {
            guard let member = known[node], member.isPresent else {
                watches[node] = Watch()
                continue
            }
            ping(member, at: now, effects: &effects)
        }
    }

    private mutating func ping(_ member: Member, at now: Instant, effects: inout [Effect]) {
        let (sequence, endpoint) = (nextSequence(), member.description.endpoint)
        let missed = watches[member.id]?.unanswered ?? []
        watches[member.id] = Watch(unanswered: missed.suffix(settings.silentPings) + [sequence])
        // Without updates: those that go to a dead node would be lost to the others.
        transmit(
            Packet(from: id, .ping(sequence: sequence, target: member.id)).encoded(), to: endpoint, effects: &effects)
        // Only the way between these two may be broken.
        if missed.count >= settings.silentPings / 4 {
            let request = Packet(from: id, .pingRequest(sequence: sequence, target: member.id, endpoint: endpoint))
            for relay in ring.pick(settings.indirectProbes, excluding: member.id, random: &random) {
                transmit(request.encoded(), to: known[relay]!.description.endpoint, effects: &effects)
            }
        }
        if missed.count == settings.silentPings {
            suspect(member.id, incarnation: member.incarnation, accuser: id, at: now, effects: &effects)
        }
    }

    mutating func acknowledgeWatched(_ sequence: UInt32) {
        if let node = watches.first(where: { $0.value.unanswered.contains(sequence) })?.key { watches[node] = Watch() }
    }
}
