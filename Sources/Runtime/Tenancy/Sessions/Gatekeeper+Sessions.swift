package import Admission
package import ControlPlane
internal import Leaderboards
package import ShardModel

// Laurel's own tokens (docs/decisions/0069).
extension Gatekeeper {
    package func sessionSettings(of project: ProjectID) -> SessionSettings {
        directory.project(project)?.project.settings.sessions ?? SessionSettings()
    }

    /// The token is limited to the key's leaderboards, and ends with the key.
    package func sessionToken(
        for user: String, generation: Int, device: DeviceID = .first, link: UInt64? = nil, publishableKey: String,
        seconds: Int
    ) -> String {
        sessionSigner.sign(
            .token, realm: pepper.digest(of: publishableKey).bytes, user: user, generation: generation,
            expiresAt: clock.now().advanced(by: .seconds(seconds)), origin: device == .first ? nil : device.time,
            link: link)
    }

    func judgeSession(_ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp) -> Verdict {
        switch session(bytes.credential, at: now) {
        case .failure(let denial): return .denied(denial)
        case .success(let (caller, project)):
            if let named = bytes.project, !named.equals(caller.project.text) { return .denied(.invalidCredential) }
            return judge(player: caller, of: project, bytes, request, now)
        }
    }

    func session(_ token: UnsafeRawBufferPointer, at now: Timestamp) -> Result<(Caller, ProjectAccess), Denial> {
        let found = sessionSigner.open(token, as: .token) { pass -> Result<(Caller, ProjectAccess), Denial>? in
            guard let end = pass.expiresAt, now < end, let digest = KeyDigest(bytes: pass.realm) else { return nil }
            return key(digest, at: now).flatMap { (key: KeyAccess) -> Result<(Caller, ProjectAccess), Denial> in
                let user = Array(pass.user)
                let device = pass.origin.map(DeviceID.init(time:)) ?? .first
                if let known = knownAccount(user, in: key.record.project),
                    pass.generation < known.generation || known.signedOut.contains(device)
                {
                    return .failure(.invalidCredential)
                }
                let player = Caller(
                    key.project.accountRights, user: user, leaderboards: key.caller.leaderboards, expiresAt: end,
                    sessionGeneration: pass.generation, sessionDevice: device, sessionLink: pass.link)
                return .success((player, key.project))
            }
        }
        return found ?? .failure(.invalidCredential)
    }
}

/// What anybody can ask for without a secret key, and so is limited even if the project sets no rate.
package enum SessionAction: String, Sendable {
    case newGuest, link, offerTransfer, redeemTransfer, export, erase
}

extension Gatekeeper {
    private static let guestRate = Rate(requests: 60, seconds: 3600, burst: 60)
    private static let accountRate = Rate(requests: 30, seconds: 3600, burst: 30)
    // Exports and erasures visit every leaderboard.
    private static let scanRateOfPlayer = Rate(requests: 5, seconds: 3600, burst: 5)
    private static let scanRateOfProject = Rate(requests: 60, seconds: 60, burst: 30)
    // With fair shares, a reserve pays for a site's first few when others have used up the project's.
    private static let scanReserveOfSite = Rate(requests: 2, seconds: 3600, burst: 2)
    private static let scanReserveOfProject = Rate(requests: 10, seconds: 60, burst: 60)

    /// Charges all limits of an action or none. Each action is counted separately.
    package func charge(_ action: SessionAction, by caller: Caller, from address: IPAddress?) async throws(Denial) {
        let settings = sessionSettings(of: caller.project)
        let name = "\(caller.project.text) \(action.rawValue)"
        var claims = SubjectClaims()
        func add(_ subject: RateFigures.Subject, _ identity: RateIdentity, _ rate: Rate) {
            if let limit = rate.limit { claims.add(subject, RateClaim(identity, limit)) }
        }
        let rate = action == .newGuest ? settings.guestRate ?? Self.guestRate : settings.accountRate ?? Self.accountRate
        // With the rate in the identity, raising it helps at once.
        let counter = "\(name) \(rate.requests) \(rate.seconds)"
        add(.address, hasher.identity(of: address, in: counter), rate)
        let isScan = action == .export || action == .erase
        if isScan { add(.user, hasher.identity(.user, "\(name) \(caller.user ?? "")"), Self.scanRateOfPlayer) }
        let (own, site) = (claims, address?.site ?? 0)
        if address?.isV4 == false, directory.project(caller.project)?.sharesRequests == true {
            // One subscriber can have 65,536 networks. The factor keeps a single one from using up the site's limit.
            let twice = Rate(requests: 2 * rate.requests, seconds: rate.seconds, burst: 2 * rate.burst)
            add(.address, hasher.identity(.address, "\(counter) site \(site)"), twice)
        }
        if isScan { add(.project, hasher.identity(.project, name), Self.scanRateOfProject) }
        guard case .failure(let denial) = await acquire(claims) else { return }
        guard isScan, caller.hasShares else { throw denial }
        claims = own
        add(.address, hasher.identity(.address, "\(name) reserve \(site)"), Self.scanReserveOfSite)
        add(.project, hasher.identity(.project, "\(name) reserve"), Self.scanReserveOfProject)
        if case .failure = await acquire(claims) { throw denial }
    }
}
