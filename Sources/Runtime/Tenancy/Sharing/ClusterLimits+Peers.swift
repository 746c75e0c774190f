internal import Admission
internal import AsyncIO
internal import Leaderboards
internal import ShardModel
internal import Synchronization

/// The nodes that share their limits.
package protocol LimitPeers: Sendable {
    /// This node's number.
    var node: UInt64 { get }
    /// The nodes that may coordinate limits, in a stable order.
    func candidates() -> [UInt64]
    /// Returns that node's `ClusterLimits.answer`. Nil after a timeout or any other failure.
    func send(_ request: [UInt8], to node: UInt64) async -> [UInt8]?
}

extension ClusterLimits {
    /// Answers another node's reports. Nil if they can't be read.
    package func answer(_ request: [UInt8]) -> [UInt8]? {
        (try? LimitReports.decode(request)).map { LimitGrants(grants: answer($0)).encoded }
    }

    /// Exchanges reports until the task is cancelled.
    package func run(with peers: any LimitPeers) async {
        refreshCoordinators(peers) { $0.peers = peers }
        await withDiscardingTaskGroup { group in
            group.addTask { await self.every(LimitTerms.tick) { self.tick(peers) } }
            group.addTask {
                await self.every(.seconds(1)) { await self.probe(self.state.withLock { Array($0.failed) }, peers) }
            }
            for await _ in wakeUps.stream {
                for (node, reports) in takeBatches(peers) {
                    group.addTask { await self.send(reports, to: node, peers) }
                }
            }
            // The last reports free the slots of the streams that the shutdown has closed.
            tick(peers)
            for (node, reports) in takeBatches(peers) { group.addTask { await self.send(reports, to: node, peers) } }
        }
        update { state, _ in state.peers = nil }
    }

    /// Whether this is the first use of a ticket. Two nodes remember it, so one can die or join without allowing a second.
    func redeem(_ identity: RateIdentity, _ once: RateLimit) async -> Bool {
        guard let peers = state.withLock({ $0.peers }) else {
            return await acquire(RateClaim(identity, once)).count > 0
        }
        let report = LimitReport(identity, .rate(once, used: 0, known: RateDebt()), wanted: 1)
        var asked: Set<UInt64> = []
        var copyCount = 0
        while copyCount < 2,
            let node = identity.coordinator(among: state.withLock { $0.coordinators }.filter { !asked.contains($0) })
        {
            asked.insert(node)
            guard let grant = await call(node, [report], peers)?.first else { continue }
            if grant.count == 0 { return false }
            copyCount += 1
        }
        return copyCount > 0
    }

    private func every(_ interval: Duration, _ step: () async -> Void) async {
        while (try? await Ticks.sleep(atMost: interval)) != nil { await step() }
    }

    private func tick(_ peers: any LimitPeers) {
        refreshCoordinators(peers) { $0.shares.tick(now: clock.uptime()) }
        ledger.withLock { $0.tick(now: clock.uptime()) }
    }

    private func refreshCoordinators(_ peers: any LimitPeers, after change: (inout State) -> Void) {
        let candidates = peers.candidates()
        update { state, now in
            change(&state)
            state.failed.formIntersection(candidates)
            let working = candidates.filter { !state.failed.contains($0) }
            let coordinators = working.isEmpty ? [peers.node] : working
            guard coordinators != state.coordinators else { return }
            state.coordinators = coordinators
            state.shares.coordinatorsChanged(now: now)
        }
    }

    private func takeBatches(_ peers: any LimitPeers) -> [(UInt64, [LimitReport])] {
        let (due, coordinators) = update { ($0.shares.takeReports(now: $1), $0.coordinators) }
        let byNode = Dictionary(grouping: due) { $0.identity.coordinator(among: coordinators) ?? peers.node }
        return byNode.flatMap { node, reports in reports.chunks(of: LimitReports.countMax).map { (node, $0) } }
    }

    private func send(_ reports: [LimitReport], to node: UInt64, _ peers: any LimitPeers) async {
        if let grants = await call(node, reports, peers) { return apply(grants, to: reports) }
        let (others, isProbing) = update { state, _ in
            for report in reports { state.shares.reportFailed(of: report.identity) }
            return (state.coordinators, exchange(&state.isProbing, with: true))
        }
        guard !isProbing else { return }
        // If this node is the one that is cut off, requests would otherwise wait for one timeout after another.
        await probe(others, peers)
        state.withLock { $0.isProbing = false }
    }

    private func probe(_ nodes: [UInt64], _ peers: any LimitPeers) async {
        await withDiscardingTaskGroup { group in
            for node in nodes {
                group.addTask {
                    guard await self.call(node, [], peers) != nil else { return }
                    self.state.withLock { _ = $0.failed.remove(node) }
                }
            }
        }
    }

    /// Nil if the node fails. It then coordinates nothing for this one until it answers a probe.
    private func call(_ node: UInt64, _ reports: [LimitReport], _ peers: any LimitPeers) async -> [LimitGrant]? {
        let message = LimitReports(node: peers.node, reports: reports, hasOwners: true)
        if node == peers.node { return answer(message) }
        if let bytes = await peers.send(message.encoded, to: node), let grants = try? LimitGrants.decode(bytes).grants,
            grants.count == reports.count
        {
            return grants
        }
        refreshCoordinators(peers) { $0.failed.insert(node) }
        return nil
    }
}
