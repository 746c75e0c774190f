package import Admission
package import ControlPlane
internal import Leaderboards
internal import Synchronization

/// The rate on which the devices of a project with fair shares draw. See `DeviceUse`.
struct DevicePool: Sendable {
    /// The project's rate.
    let limit: RateLimit
    private let pool: RateClaim
    /// Pays for what a batch has beyond half a burst. In the pool, such a batch would never fit, or block everybody.
    /// It also pays for a light caller's whole batch if the pool refuses that.
    private let overflow: RateClaim
    /// Pays for light callers whom the pool refuses.
    private let reserve: RateClaim

    init?(_ limit: RateLimit, of project: ProjectID) {
        let seconds = Int(limit.period.components.seconds)
        func claim(_ name: String, seconds: Int, burst: Int) -> RateClaim? {
            // Debts are times, so a much faster rate must not inherit them.
            let name = "\(project) \(name) \(limit.interval.leadingZeroBitCount)"
            let rate = Rate(requests: limit.requests, seconds: min(seconds, 86_400), burst: min(burst, 1_000_000))
            return rate.limit.map { RateClaim(LimitHasher().identity(.project, name), $0) }
        }
        guard let pool = claim("pool", seconds: seconds, burst: DeviceUse.poolBursts * limit.burst),
            let reserve = claim("reserve", seconds: seconds, burst: DeviceUse.poolBursts * limit.burst),
            let overflow = claim("overflow", seconds: 10 * seconds, burst: 1000)
        else { return nil }
        (self.limit, self.pool, self.overflow, self.reserve) = (limit, pool, overflow, reserve)
    }

    func claim(_ cost: Int) -> RateClaim { RateClaim(pool.identity, pool.limit, cost: cost) }
    func reserveClaim(_ cost: Int) -> RateClaim { RateClaim(reserve.identity, reserve.limit, cost: cost) }
    func overflowClaim(_ cost: Int) -> RateClaim { RateClaim(overflow.identity, overflow.limit, cost: cost) }

    /// Reports the project's own rate, without the overdraft.
    func result(_ decision: RateDecision) -> RateCharge {
        var figures = RateFigures(decision, .project, limit)
        figures.remaining = decision.isAllowed ? max(0, limit.burst - (decision.burst - decision.remaining)) : 0
        return decision.isAllowed ? .success(figures) : .failure(.rateLimited(figures))
    }
}

/// A device's request that was metered, but has yet to draw on the pool.
struct DeviceTurn: Sendable {
    let request: DeviceRequest
    let time: MonotonicTime
    var depth = 0
    /// Set if the player or address has used their share of the month.
    var denial: Denial?
}

extension Gatekeeper {
    /// Charges a device's request to its shares and its other limits. Nil if that needs `acquire`.
    func charge(_ subjects: Subjects, ofDevice caller: Caller, _ request: AccessRequest) -> RateCharge? {
        let project = subjects.project
        let turn = meter(caller, request, in: project)
        if let denial = turn.denial { return settle(turn, after: .failure(denial), in: project) }
        guard subjects.hasOwnLimits else { return settle(turn, after: .success(nil), in: project) }
        // A flood that the pool refuses neither drains the other limits nor takes places in their table.
        if let pool = project.pool {
            let decision = draw(turn, pool, of: project, charges: false)
            if !decision.isAllowed { return settle(turn, after: pool.result(decision), in: project) }
        }
        if let charged = charge(subjects, cost: request.cost) { return settle(turn, after: charged, in: project) }
        project.state.devices.withLock { $0.withdraw(turn.request) }
        return nil
    }

    /// Charges each further score of a device's admitted batch as a request. Nil if the batch may enter.
    package func charge(scores count: Int, by caller: Caller, from address: IPAddress?) -> Denial? {
        guard count > 1, caller.hasShares, let project = directory.project(caller.project), project.sharesRequests
        else { return nil }
        let request = AccessRequest(credential: nil, address: address, scope: .write, cost: count - 1)
        let turn = meter(caller, request, in: project)
        var denial = turn.denial
        if denial == nil, let pool = project.pool, case .failure(let refusal) = pool.result(draw(batch: turn, pool)) {
            denial = refusal
        }
        if let denial = denial ?? countInMonth(project, request.cost, clock.now(), isDevice: true) {
            project.state.devices.withLock { $0.discount(turn.request) }
            // The gateway refunds only what a rate refuses.
            if case .monthIsUsedUp = denial { refund(.write, to: caller) }
            return denial
        }
        project.state.served.count(requests: request.cost)
        return nil
    }

    /// Takes a device's request off the bill, when a limit or a block has refused it after its admission.
    package func refund(_ scope: Scopes, to caller: Caller) {
        let state = caller.state
        _ = state.month.add(-1, atMost: .max, at: clock.now())
        state.served.count(requests: -1)
        if scope == .read { state.served.count(reads: -1) }
        if let key = caller.key { state.served(of: key).count(requests: -1) }
    }

    /// Leaves devices what secret keys don't use of the rate. The keys themselves never wait for the pool.
    @inline(__always)
    func drainPool(of project: ProjectAccess, by count: Int) {
        guard let pool = project.pool else { return }
        _ = draw(pool.claim(count), depth: DeviceUse.keyBursts * pool.limit.burst, clock.uptime())
    }

    func meter(_ caller: Caller, _ access: AccessRequest, in project: ProjectAccess) -> DeviceTurn {
        let network = access.address?.site ?? 0
        let player = caller.userName?.withUnsafeBytes { name in
            var hasher = Hasher()
            hasher.combine(bytes: name)
            return hasher.finalize()
        }
        let kind: DeviceRequest.Kind = access.scope == .read ? .read : player == nil ? .signIn : .write
        let request = DeviceRequest(kind, cost: access.cost, address: network.hashValue, player: player)
        var turn = DeviceTurn(request: request, time: clock.uptime())
        let use = project.state.devices.withLock { devices in
            if let pool = project.pool {
                turn.depth = devices.depth(for: request, under: pool.limit, isInCluster: cluster != nil, now: turn.time)
            }
            return devices.count(request, now: turn.time)
        }
        if let limit = project.requestsPerMonth, !use.fits(.assured(of: limit)) {
            turn.denial = denial(of: use, limit: limit, project.state.month)
        }
        return turn
    }

    /// Draws on the pool, unless the request is refused already.
    func settle(_ turn: DeviceTurn, after others: RateCharge, in project: ProjectAccess) -> RateCharge {
        var result = turn.denial.map(RateCharge.failure) ?? others
        if case .success(let other) = result, let pool = project.pool {
            result = pool.result(draw(turn, pool, of: project, charges: true))
            if let other, case .success(let own?) = result, other.remaining <= own.remaining { result = others }
        }
        if case .failure = result { project.state.devices.withLock { $0.discount(turn.request) } }
        return result
    }

    private func denial(of use: MonthShare, limit: Int64, _ month: MonthCounter) -> Denial? {
        let now = clock.now()
        let elapsed = Double(CivilTime(now).date.day - 1) / 30
        let share = MonthShare.allowed(of: limit, used: month.count(at: now), elapsed: elapsed)
        if use.fits(share) { return nil }
        let isPlayer = use.player > share.player
        var count = Int(isPlayer ? share.player : share.address)
        // The share changes with each request, and the traffic report has a row for each figure.
        if count > 1000 { count -= count % 1000 }
        return .rateLimited(
            RateFigures(
                subject: isPlayer ? .user : .address,
                limit: Rate(requests: count, seconds: DeviceUse.monthMemorySeconds, burst: count), remaining: 0,
                untilFullNanoseconds: 0, retryAfterNanoseconds: 600_000_000_000))
    }

    @inline(__always)
    private func draw(_ turn: DeviceTurn, _ pool: DevicePool, of project: ProjectAccess, charges: Bool) -> RateDecision
    {
        var decision = draw(pool.claim(turn.request.cost), depth: turn.depth, charges: charges, turn.time)
        if decision.isAllowed { return decision }
        let depth = project.state.devices.withLock {
            $0.reserveDepth(for: turn.request, under: pool.limit, isInCluster: cluster != nil)
        }
        if depth > 0, draw(pool.reserveClaim(turn.request.cost), depth: depth, charges: charges, turn.time).isAllowed {
            decision.verdict = .allowed
        }
        return decision
    }

    private func draw(batch turn: DeviceTurn, _ pool: DevicePool) -> RateDecision {
        let (cost, burst) = (turn.request.cost, pool.limit.burst)
        let part = min(cost, burst / 2)
        let rest = pool.overflowClaim(cost - part)
        var decision = draw(rest, depth: .max, charges: false, turn.time)
        if decision.isAllowed || rest.cost == 0 { decision = draw(pool.claim(part), depth: turn.depth, turn.time) }
        guard case .denied(let wait) = decision.verdict else {
            _ = draw(rest, depth: .max, turn.time)
            return decision
        }
        let depth = DeviceUse.overflowDepth(for: turn.request, depth: turn.depth, under: pool.limit)
        if case let whole = draw(pool.overflowClaim(cost), depth: depth, turn.time), whole.isAllowed { return whole }
        // The batch had to be parsed. Without a fee, a flood would have one parsed for each request of the rate.
        let fee = min(cost / 25, burst / 2)
        _ = draw(pool.claim(fee), depth: 2 * burst, turn.time)
        decision.verdict = .denied(retryAfterNanoseconds: wait + UInt64(fee + 1) * pool.limit.interval)
        return decision
    }

    func draw(_ claim: RateClaim, depth: Int, charges: Bool = true, _ now: MonotonicTime) -> RateDecision {
        cluster?.update { $0.shares.draw(claim, depth: depth, charges: charges, now: $1) }
            ?? rates.draw(claim, depth: depth, charges: charges, now: now)
    }
}
