package import Admission
package import ControlPlane
internal import Leaderboards

// Laurel's own tokens and device secrets (docs/decisions/0069).
extension Gatekeeper {
    /// After this time a login must be proved again, because its issuer may have closed the account.
    package static let loginSecretDays = 30

    package func sessionSettings(of project: ProjectID) -> SessionSettings {
        directory.project(project)?.project.settings.sessions ?? SessionSettings()
    }

    /// The token is limited to the key's leaderboards, and ends with the key.
    package func sessionToken(for user: String, generation: Int, publishableKey: String, seconds: Int) -> String {
        let pass = SessionPass(
            realm: pepper.digest(of: publishableKey).bytes, user: user, generation: generation,
            expiresAt: clock.now().advanced(by: .seconds(seconds)))
        return sessionSigner.sign(pass, as: .token)
    }

    package func deviceSecret(for user: String, generation: Int, signingKey: [UInt8], login: String?) -> String {
        let pass = SessionPass(
            realm: Array((login ?? "").utf8), user: user, generation: generation,
            expiresAt: login != nil ? clock.now().advanced(by: .seconds(Self.loginSecretDays * 86_400)) : nil)
        return SessionSigner(key: signingKey).sign(pass, as: .deviceSecret)
    }

    /// Nil unless the key has signed it. Only the roster knows whether its generation is current.
    package func holder(ofDeviceSecret text: String, signingKey: [UInt8])
        -> (user: String, generation: Int, login: String?, isExpired: Bool)?
    {
        guard let pass = SessionSigner(key: signingKey).open(text, as: .deviceSecret) else {
            return nil
        }
        let login = pass.realm.isEmpty ? nil : String(decoding: pass.realm, as: UTF8.self)
        return (pass.user, pass.generation, login, pass.expiresAt.map { $0 <= clock.now() } ?? false)
    }

    func judgeSession(_ token: String, _ request: AccessRequest) -> Verdict {
        let now = clock.now()
        switch session(token, at: now) {
        case .failure(let denial): return .denied(denial)
        case .success(let (caller, project)):
            if let named = request.project, named != caller.project.text { return .denied(.invalidCredential) }
            let user = RateIdentity(user: caller.user ?? "", of: caller.project)
            return judge(
                caller, Subjects(project: project, key: nil, user: user, address: request.address), request, now)
        }
    }

    func session(_ token: String, at now: Timestamp) -> Result<(Caller, ProjectAccess), Denial> {
        guard let pass = sessionSigner.open(token, as: .token), let end = pass.expiresAt, now < end,
            let digest = KeyDigest(bytes: pass.realm)
        else { return .failure(.invalidCredential) }
        return key(digest, at: now).flatMap { (key: KeyAccess) -> Result<(Caller, ProjectAccess), Denial> in
            guard pass.generation >= knownAccount(pass.user, in: key.record.project)?.generation ?? 0 else {
                return .failure(.invalidCredential)
            }
            let player = Caller.player(
                pass.user, of: key.project, until: end, leaderboards: key.record.grant.leaderboards)
            return .success((player.acting(as: pass.user, sessionGeneration: pass.generation), key.project))
        }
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

    /// Charges all limits of an action or none. Each action is counted separately.
    package func charge(_ action: SessionAction, by caller: Caller, from address: IPAddress?) throws(Denial) {
        let settings = sessionSettings(of: caller.project)
        let name = "\(caller.project.text) \(action.rawValue)"
        var claims: [(subject: RateFigures.Subject, claim: RateClaim)] = []
        func add(_ subject: RateFigures.Subject, _ identity: RateIdentity, _ rate: Rate) {
            if let limit = rate.limit { claims.append((subject, RateClaim(identity, limit))) }
        }
        let rate = action == .newGuest ? settings.guestRate ?? Self.guestRate : settings.accountRate ?? Self.accountRate
        let network = address?.limited
        // With the rate in the identity, raising it helps at once.
        let counter = "\(name) \(rate.requests) \(rate.seconds)"
        add(.address, RateIdentity(.address, counter, high: network?.high ?? 0, low: network?.low ?? 0), rate)
        if action == .export || action == .erase {
            add(.user, RateIdentity(.user, "\(name) \(caller.user ?? "")"), Self.scanRateOfPlayer)
            add(.project, RateIdentity(.project, name), Self.scanRateOfProject)
        }
        _ = try charge(claims).get()
    }
}
