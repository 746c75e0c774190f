package import Admission
package import ControlPlane
internal import Leaderboards

/// Why a visitor doesn't get a public page.
package struct VisitRefusal: Error {
    package let project: ProjectID
    /// Otherwise the project's pages are too busy.
    package let isAddressDenied: Bool
}

// Pages are charged in units of about half a millisecond of CPU time (docs/run/protection.md). Each node counts its
// own time, but a flood of renderings gets no more from a cluster than from one node. A plan without a rate limits only
// the concurrency.
extension Gatekeeper {
    private static let unitByteCount = 4096
    /// How many addresses can flood a project's pages before other visitors notice.
    private static let floodCount = 32

    /// Nil if too many are waiting.
    package func turn(of payer: PagePayer) async -> PageTurn? { await PageTurn(of: payer, at: pageGate) }

    /// Waits until the allowance has room, since members would rather have a page late than not at all.
    package func pace(_ turn: PageTurn, of tenant: TenantID, units: Int = 0, byteCount: Int = 0) async throws {
        guard let plan = directory.quota(ofTenant: tenant).rate, plan.isValid,
            case let rate = min(max(plan.requests / plan.seconds, 200), 50_000),
            let limit = Rate(requests: rate, seconds: 1, burst: 20 * rate).limit
        else { return }
        let identity = hasher.identity(.project, tenant.text + (turn.payer == .members(tenant) ? " pages" : " files"))
        let cost = min(units + (byteCount + Self.unitByteCount / 2) / Self.unitByteCount, limit.burst)
        while let wait = rates.decide(identity, limit, cost: cost, now: clock.uptime()).retryAfter {
            try await clock.sleep(wait)
        }
    }

    /// Counts a request for a public page, whether that is cached or not.
    package func admitVisit(to id: ProjectID, from address: IPAddress?) throws(VisitRefusal) {
        guard let project = directory.project(id) else { return }
        project.state.recent.add(TrafficReport.Counts(requests: 1), player: nil, address: address, at: clock.now())
        try chargeVisit(1, "views", isShared: false, to: id, from: address) { min(max(10 * $0, 500), 50_000) }
    }

    /// Charges for a public page that isn't cached.
    package func admitRendering(units: Int, in id: ProjectID, for address: IPAddress?) throws(VisitRefusal) {
        try chargeVisit(units, "renderings", isShared: true, to: id, from: address) { min(max($0, 50), 500) }
    }

    package func screenVisitor(to id: ProjectID, from address: IPAddress?) throws(VisitRefusal) {
        guard let address, directory.project(id)?.addresses.deny(address) == true else { return }
        throw refuseVisit(to: id, from: address, isDenied: true)
    }

    package func refuseVisit(to id: ProjectID, from address: IPAddress?, isDenied: Bool = false) -> VisitRefusal {
        directory.project(id)?.state.recent.add(
            TrafficReport.Counts(refused: 1), player: nil, address: address, at: clock.now())
        return VisitRefusal(project: id, isAddressDenied: isDenied)
    }

    /// Anybody may use the first half of the burst, so one address with many people behind it gets the whole rate. The
    /// second half is kept for addresses within their share.
    ///
    /// - Parameters:
    ///   - isShared: whether the first half and the addresses' shares count for the whole cluster
    ///   - perSecond: makes the allowance from the plan's requests a second
    private func chargeVisit(
        _ cost: Int, _ kind: String, isShared: Bool, to id: ProjectID, from address: IPAddress?, perSecond: (Int) -> Int
    ) throws(VisitRefusal) {
        try screenVisitor(to: id, from: address)
        guard let plan = directory.project(id)?.quota.rate, plan.isValid else { return }
        let (rate, name, now) = (perSecond(plan.requests / plan.seconds), "\(id.text) \(kind)", clock.uptime())
        guard let whole = Rate(requests: rate, seconds: 1, burst: 2 * Self.floodCount * rate).limit,
            let share = Rate(requests: rate, seconds: Self.floodCount, burst: rate).limit
        else { return }
        func fits(_ identity: RateIdentity, _ limit: RateLimit, depth: Int) -> Bool {
            let claim = RateClaim(identity, limit, cost: cost)
            return (isShared ? draw(claim, depth: depth, now) : rates.draw(claim, depth: depth, now: now)).isAllowed
        }
        let isWithinShare = fits(hasher.identity(.address, "\(name) \(address?.site ?? 0)"), share, depth: .max)
        let hasRoom = fits(hasher.identity(.project, name), whole, depth: isWithinShare ? .max : whole.burst / 2)
        // Each node renders for its own cache, so only the node's count refuses an address within its share.
        guard isWithinShare || hasRoom,
            rates.decide(hasher.identity(.project, name + " here"), whole, cost: cost, now: now).isAllowed
        else { throw refuseVisit(to: id, from: address) }
    }
}
