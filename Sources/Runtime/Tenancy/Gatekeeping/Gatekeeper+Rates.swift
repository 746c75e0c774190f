internal import Admission
internal import ControlPlane

/// The identities that a request counts for.
struct Subjects {
    var project: ProjectAccess
    var key: KeyAccess?
    /// Set for a player, if the project limits users.
    var user: RateIdentity?
    var address: IPAddress?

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

    mutating func add(_ subject: RateFigures.Subject, _ claim: RateClaim) {
        if count == 0 { claims = InlineArray(repeating: claim) } else { claims?[count] = claim }
        subjects[count] = subject
        count += 1
    }
}

extension Gatekeeper {
    /// Charges the cost of a request to all of its limits, or to none. Returns the state of the limit that it came
    /// closest to; nil if there is no limit.
    func charge(_ subjects: Subjects, cost: Int) -> Result<RateFigures?, Denial> {
        guard subjects.project.isLimited || subjects.key?.limit != nil else { return .success(nil) }
        return charge(claims(of: subjects, cost: cost))
    }

    func charge(_ list: SubjectClaims) -> Result<RateFigures?, Denial> {
        guard let claims = list.claims else { return .success(nil) }
        let decision = rates.decide(claims.span.extracting(first: list.count), now: clock.uptime())
        let figures = figures(decision.decision, list.subjects[decision.claim], claims[decision.claim].limit)
        return decision.isAllowed ? .success(figures) : .failure(.rateLimited(figures))
    }

    /// Charges as many requests as the limits allow, at most `count`. Returns their number, and the reason if some were
    /// refused.
    func charge(_ subjects: Subjects, upTo count: Int) -> (count: Int, denial: Denial?) {
        var taken = 0
        var cost = count
        while taken < count {
            switch charge(subjects, cost: cost) {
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

    private func claims(of subjects: Subjects, cost: Int) -> SubjectClaims {
        let project = subjects.project
        var claims = SubjectClaims()
        if let limit = project.projectLimit {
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
        let limited = address.limited
        return RateIdentity(.address, project.project.id.text, high: limited.high, low: limited.low)
    }

    private func figures(
        _ decision: RateDecision, _ subject: RateFigures.Subject, _ limit: RateLimit
    ) -> RateFigures {
        var retryAfter: UInt64?
        if case .denied(let nanoseconds) = decision.verdict { retryAfter = nanoseconds }
        let rate = Rate(
            requests: limit.requests, seconds: Int(limit.period.components.seconds), burst: limit.burst)
        return RateFigures(
            subject: subject, limit: rate, remaining: decision.remaining,
            untilFullNanoseconds: decision.untilFullNanoseconds, retryAfterNanoseconds: retryAfter)
    }

    /// Returns whether an address has to wait after too many invalid tokens. With `fails`, counts another one.
    func checkAddress(_ address: IPAddress?, of project: ProjectAccess, fails: Bool) -> Denial? {
        guard let address, let limit = project.addressLimit else { return nil }
        return checkFailures(of: identity(of: address, project), limit, fails: fails)
    }

    func checkFailures(of identity: RateIdentity, _ limit: RateLimit, fails: Bool) -> Denial? {
        let now = clock.uptime()
        let decision =
            fails ? rates.decide(identity, limit, now: now) : rates.preview(identity, limit, now: now)
        guard !decision.isAllowed else { return nil }
        return .rateLimited(figures(decision, .address, limit))
    }
}
