internal import Admission
internal import ControlPlane

/// The identities that a request counts for.
struct Subjects {
    var project: ProjectAccess
    var key: KeyAccess?
    /// Set for a player, if the project limits users.
    var user: RateIdentity?
    var address: IPAddress?
    var isMember = false

    var isLimited: Bool { project.isLimited || key?.limit != nil }
    /// Whether a limit applies besides the project's.
    var hasOwnLimits: Bool { user != nil || project.addressLimit != nil || key?.limit != nil }
    /// Whether the request gets a share of the project's limits, rather than all of them.
    var isSharing: Bool { project.sharesRequests && (key?.caller.hasShares ?? !isMember) }

    /// Counts admitted requests.
    func serve(_ count: Int) {
        project.state.served.count(requests: count)
        key?.served.count(requests: count)
    }
}

/// The claims of one request, at most one for each subject.
struct SubjectClaims {
    private(set) var claims: InlineArray<4, RateClaim>?
    private(set) var subjects = InlineArray<4, RateFigures.Subject>(repeating: .project)
    private(set) var count = 0

    var all: [RateClaim] { (0..<count).compactMap { claims?[$0] } }

    mutating func add(_ subject: RateFigures.Subject, _ claim: RateClaim) {
        if count == 0 { claims = InlineArray(repeating: claim) } else { claims?[count] = claim }
        subjects[count] = subject
        count += 1
    }
}

/// The state of the limit that a request came closest to (nil if it has no limit), or its denial.
typealias RateCharge = Result<RateFigures?, Denial>

/// How many commands are allowed, and the reason if some aren't.
package typealias CommandCharge = (count: Int, denial: Denial?)

extension Gatekeeper {
    /// Charges the cost of a request to all of its limits, or to none. Nil if that needs `acquire`.
    func charge(_ subjects: Subjects, cost: Int) -> RateCharge? {
        guard subjects.isLimited else { return .success(nil) }
        let list = claims(of: subjects, cost: cost)
        guard let cluster, let claims = list.claims else { return chargeAlone(list) }
        return cluster.take(claims.span.extracting(first: list.count)).map { result($0, list) }
    }

    /// Charges a request, and waits for other nodes if necessary.
    func acquire(_ list: SubjectClaims) async -> RateCharge {
        guard let cluster, list.count > 0 else { return chargeAlone(list) }
        return result(await cluster.acquire(list.all), list)
    }

    /// Charges as many commands as the limits allow, at most `count`. Nil if that needs `acquire`.
    func charge(_ subjects: Subjects, upTo count: Int, needsCredit: Bool) -> CommandCharge? {
        guard subjects.isLimited else { return (count, nil) }
        guard let cluster else { return chargeAlone(subjects, upTo: count) }
        let list = claims(of: subjects, cost: count)
        guard let claims = list.claims else { return (count, nil) }
        return cluster.take(claims.span.extracting(first: list.count), needsCredit: needsCredit).map {
            commands($0, list)
        }
    }

    func acquire(_ subjects: Subjects, upTo count: Int) async -> CommandCharge {
        let list = claims(of: subjects, cost: count)
        guard let cluster, list.count > 0 else { return chargeAlone(subjects, upTo: count) }
        return commands(await cluster.acquire(list.all), list)
    }

    private func commands(_ allowance: RateAllowance, _ list: SubjectClaims) -> CommandCharge {
        guard case .failure(let denial) = result(allowance, list) else { return (allowance.count, nil) }
        return (allowance.count, denial)
    }

    private func result(_ allowance: RateAllowance, _ list: SubjectClaims) -> RateCharge {
        guard let decision = allowance.decision, let claims = list.claims else { return .success(nil) }
        let figures = RateFigures(decision, list.subjects[allowance.claim], claims[allowance.claim].limit)
        return decision.isAllowed ? .success(figures) : .failure(.rateLimited(figures))
    }

    private func chargeAlone(_ list: SubjectClaims) -> RateCharge {
        guard let claims = list.claims else { return .success(nil) }
        let decision = rates.decide(claims.span.extracting(first: list.count), now: clock.uptime())
        let figures = RateFigures(decision.decision, list.subjects[decision.claim], claims[decision.claim].limit)
        return decision.isAllowed ? .success(figures) : .failure(.rateLimited(figures))
    }

    private func chargeAlone(_ subjects: Subjects, upTo count: Int) -> CommandCharge {
        var taken = 0
        var cost = count
        while taken < count {
            switch chargeAlone(claims(of: subjects, cost: cost)) {
            case .success:
                taken += cost
                // The first refused request is charged alone, to learn how long to wait.
                cost = 1
            case .failure(let denial):
                guard cost > 1, case .rateLimited(let figures) = denial else { return (taken, denial) }
                // Another limit may allow fewer than this one.
                cost = max(1, min(cost - 1, figures.remaining))
            }
        }
        return (taken, nil)
    }

    func claims(of subjects: Subjects, cost: Int) -> SubjectClaims {
        let project = subjects.project
        var claims = SubjectClaims()
        if let limit = project.projectLimit, !subjects.isSharing {
            claims.add(.project, RateClaim(project.state.identity, limit, cost: cost))
        }
        if let key = subjects.key, let limit = key.limit {
            claims.add(.key, RateClaim(key.identity, limit, cost: cost))
        }
        if let user = subjects.user, let limit = project.userLimit {
            claims.add(.user, RateClaim(user, limit, cost: cost))
        }
        if let address = subjects.address, let limit = project.addressLimit {
            claims.add(.address, RateClaim(identity(of: address, project), limit, cost: cost))
        }
        return claims
    }

    private func identity(of address: IPAddress, _ project: ProjectAccess) -> RateIdentity {
        hasher.identity(of: address, in: project.project.id.text)
    }

    /// Returns whether an address has to wait after too many invalid tokens. With `fails`, counts another one.
    func checkAddress(_ address: IPAddress?, of project: ProjectAccess, fails: Bool) async -> Denial? {
        guard let address, let limit = project.addressLimit else { return nil }
        return await checkFailures(of: identity(of: address, project), limit, fails: fails)
    }

    func checkFailures(of identity: RateIdentity, _ limit: RateLimit, fails: Bool) async -> Denial? {
        let decision: RateDecision?
        if let cluster {
            decision =
                await fails ? cluster.acquire(RateClaim(identity, limit)).decision : cluster.preview(identity, limit)
        } else {
            let now = clock.uptime()
            decision = fails ? rates.decide(identity, limit, now: now) : rates.preview(identity, limit, now: now)
        }
        guard let decision, !decision.isAllowed else { return nil }
        return .rateLimited(RateFigures(decision, .address, limit))
    }
}

extension RateFigures {
    init(_ decision: RateDecision, _ subject: Subject, _ limit: RateLimit) {
        let rate = Rate(requests: limit.requests, seconds: Int(limit.period.components.seconds), burst: limit.burst)
        self.init(
            subject: subject, limit: rate, remaining: decision.remaining,
            untilFullNanoseconds: decision.untilFullNanoseconds)
        if case .denied(let nanoseconds) = decision.verdict { retryAfterNanoseconds = nanoseconds }
    }
}
