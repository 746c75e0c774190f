internal import Leaderboards
internal import Randomness

/// Applies updates. Of two updates about a node, the one with the higher incarnation wins; if equal, the worse state.
extension Membership {
    /// - Parameter isState: the update is part of a whole state, not news
    mutating func apply(
        _ update: Update, from sender: NodeID, isState: Bool, at now: Instant, effects: inout [Effect]
    ) {
        switch update {
        case .alive(let node, let incarnation, let description):
            alive(node, incarnation: incarnation, description, at: now, effects: &effects)
        case .suspect(let node, let incarnation, let accuser):
            suspect(node, incarnation: incarnation, accuser: accuser, at: now, effects: &effects)
        case .dead(let node, let incarnation, let accuser):
            // After a partition each side believes the other to be dead. A node that is alive here becomes a suspect,
            // so that it can refute.
            if isState, accuser != node {
                suspect(node, incarnation: incarnation, accuser: sender, at: now, effects: &effects)
            } else {
                dead(node, incarnation: incarnation, accuser: accuser, at: now, effects: &effects)
            }
        case .piece(let piece): if keep(piece) { effects.append(.learned(piece)) }
        }
    }

    /// The only update that adds a member.
    private mutating func alive(
        _ node: NodeID, incarnation: UInt64, _ description: NodeDescription, at now: Instant, effects: inout [Effect]
    ) {
        guard node != id else {
            hearOfItself(incarnation: incarnation, description, effects: &effects)
            return
        }
        let old = known[node]
        guard incarnation > old?.incarnation ?? 0 else { return }
        guard old != nil || hasRoom() else {
            counters.membersRefused += 1
            return
        }
        let isNews = old?.state != .alive
        let member = Member(
            id: node, incarnation: incarnation, state: .alive, description: description,
            since: isNews ? now : old!.since)
        known[node] = member
        if old?.isPresent != true { ring.insert(node, random: &random) }
        suspicions[node] = nil
        spread(.alive(node, incarnation: incarnation, description), about: node)
        if isNews || old?.description != description { effects.append(.changed(member)) }
    }

    /// Whether there is room for one more member. If full, forgets the one that has been gone for longest.
    private mutating func hasRoom() -> Bool {
        guard known.count >= settings.membersMax else { return true }
        let gone = known.values.filter { !$0.isPresent }
        guard let oldest = gone.min(by: { ($0.since, $0.id) < ($1.since, $1.id) }) else { return false }
        known[oldest.id] = nil
        return true
    }

    /// Others still spread updates from before this node's restart, or another node has the same id.
    private mutating func hearOfItself(
        incarnation heard: UInt64, _ description: NodeDescription, effects: inout [Effect]
    ) {
        guard heard > incarnation || (heard == incarnation && description != self.description) else { return }
        if description.endpoint != self.description.endpoint {
            effects.append(.duplicate(of: id, at: description.endpoint))
            // The remains of an earlier run at another address are refuted at once. Only a live node keeps answering.
            if description.start < self.description.start { originalCount += 1 }
            if originalCount == 3 {
                hasLeft = true
                return effects.append(.withdrew(original: description.endpoint))
            }
        }
        raiseIncarnation(above: heard)
    }

    mutating func suspect(
        _ node: NodeID, incarnation: UInt64, accuser: NodeID, at now: Instant, effects: inout [Effect]
    ) {
        guard node != id else {
            refute(incarnation)
            return
        }
        guard var member = known[node], member.isPresent, incarnation >= member.incarnation else { return }
        if member.state == .suspect, incarnation == member.incarnation {
            guard suspicions[node]!.confirm(accuser) else { return }
            spread(.suspect(node, incarnation: incarnation, accuser: accuser), about: node)
            return
        }
        if member.state != .suspect { member.since = now }
        member.state = .suspect
        member.incarnation = incarnation
        known[node] = member
        suspicions[node] = suspicion(incarnation: incarnation, accuser: accuser, at: now)
        spread(.suspect(node, incarnation: incarnation, accuser: accuser), about: node)
        effects.append(.changed(member))
    }

    private func suspicion(incarnation: UInt64, accuser: NodeID, at now: Instant) -> Suspicion {
        // log₁₀ of the number of nodes in thousandths, at least 1000; from the number of bits, since log₂ 10 is 3.32.
        let bits = presentCount.bitWidth - presentCount.leadingZeroBitCount
        let scale = max(1000, (bits - 1) * 1000 * 100 / 332)
        let least = settings.suspicionMin * scale / 1000
        // All nodes but this one and the suspect can confirm.
        let expected = settings.usesDynamicSuspicion ? min(settings.confirmationsMax, presentCount - 2) : 0
        return Suspicion(
            incarnation: incarnation, accuser: accuser, at: now, least: least,
            most: settings.usesDynamicSuspicion ? settings.suspicionMax * scale / 1000 : least, expected: expected)
    }

    func nextStep(of suspicion: Suspicion) -> (due: Instant, isCall: Bool) {
        suspicion.nextStep(callsMax: settings.lastCalls, spacing: callSpacing)
    }

    mutating func followSuspicions(at now: Instant, effects: inout [Effect]) {
        let due = suspicions.filter { nextStep(of: $0.value).due <= now }.sorted { $0.key < $1.key }
        for (node, suspicion) in due {
            if nextStep(of: suspicion).isCall {
                call(node, at: now, effects: &effects)
            } else {
                dead(node, incarnation: suspicion.incarnation, accuser: id, at: now, effects: &effects)
            }
        }
    }

    /// Pings a suspect directly before it is declared dead. In a large cluster only some nodes do so, chosen at random.
    private mutating func call(_ node: NodeID, at now: Instant, effects: inout [Effect]) {
        suspicions[node]!.noteCall(at: now)
        guard presentCount <= settings.callersMax || random.below(presentCount) < settings.callersMax else { return }
        accuse(node, effects: &effects)
    }

    /// A packet came from a suspect, so it is alive. Tells it that it is suspected, so that it can refute.
    mutating func remind(_ node: NodeID, at now: Instant, effects: inout [Effect]) {
        guard settings.remindsSuspects, var suspicion = suspicions[node] else { return }
        guard suspicion.remind(at: now, spacing: callSpacing) else { return }
        suspicions[node] = suspicion
        accuse(node, effects: &effects)
    }

    /// Pings a suspect and tells it that it is suspected.
    private mutating func accuse(_ node: NodeID, effects: inout [Effect]) {
        let member = known[node]!
        send(
            .ping(sequence: nextSequence(), target: node), to: member.description.endpoint,
            first: accusation(of: member), about: .member(node), effects: &effects)
    }

    private mutating func dead(
        _ node: NodeID, incarnation: UInt64, accuser: NodeID, at now: Instant, effects: inout [Effect]
    ) {
        guard node != id else {
            refute(incarnation)
            return
        }
        guard var member = known[node], incarnation >= member.incarnation else { return }
        let state: Member.State = accuser == node ? .left : .dead
        // A node believed dead may in fact have left.
        guard member.isPresent || (member.state == .dead && state == .left) else { return }
        member.state = state
        member.incarnation = incarnation
        member.since = now
        known[node] = member
        suspicions[node] = nil
        ring.remove(node)
        spread(.dead(node, incarnation: incarnation, accuser: accuser), about: node)
        effects.append(.changed(member))
    }

    /// Others believe this node to be dead or suspect it. They are wrong, but it may be slow.
    private mutating func refute(_ doubted: UInt64) {
        guard doubted >= incarnation else { return }
        counters.refutations += 1
        health.worsen()
        raiseIncarnation(above: doubted)
    }

    private mutating func raiseIncarnation(above heard: UInt64) {
        // A made-up maximum must not use up all incarnations.
        guard heard < .max else { return }
        incarnation = heard + 1
        spread(.alive(id, incarnation: incarnation, description), about: id)
    }

    private mutating func spread(_ update: Update, about node: NodeID) {
        broadcasts.add(.member(node), update, isUrgent: true)
    }

    mutating func describe(_ description: NodeDescription, at now: Instant) {
        var description = description
        description.start = self.description.start
        guard description != self.description || pendingDescription != nil else { return }
        pendingDescription = description
        if descriptionDue == .never { changeDescription(at: now) }
    }

    /// Publishes the newest description, at most one per interval.
    mutating func changeDescription(at now: Instant) {
        guard let description = pendingDescription else {
            descriptionDue = .never
            return
        }
        pendingDescription = nil
        descriptionDue = now.advanced(by: settings.descriptionInterval)
        self.description = description
        raiseIncarnation(above: incarnation)
    }

    /// Says good-bye to some nodes, which spread it, and is silent from then on.
    mutating func leave(effects: inout [Effect]) {
        let farewell = Update.dead(id, incarnation: incarnation, accuser: id)
        for node in ring.pick(2 * settings.gossipFanout, random: &random) {
            send(
                .gossip, to: known[node]!.description.endpoint, first: farewell, about: .member(id), effects: &effects)
        }
        hasLeft = true
    }
}
