package import Admission
package import ControlPlane
internal import Leaderboards
package import Logging
internal import ServiceLifecycle
internal import Synchronization

/// Authenticates and authorizes every request, and applies the rate limits.
///
/// It works synchronously and from memory. Only a token that is invalid, unusual, or new and signed with a private key
/// needs a task, because its check may have to fetch keys (docs/internals/http.md). In a cluster, so does a request for
/// which this node has no credit (docs/internals/control-plane.md).
package final class Gatekeeper: Service {
    let directory: AccessDirectory
    let pepper: KeyPepper
    let players: PlayerTokens
    let rates: RateTable
    let hasher: LimitHasher
    /// Nil on a standalone node.
    package let cluster: ClusterLimits?
    package var logger: Logger { directory.logger }
    let sessionSigner: SessionSigner
    let accessSeal: TokenSeal
    let memberCheck = Mutex(MemberCheck())
    let accounts = Mutex(AccountCache())
    /// Nil on a node that runs alone.
    let accountMessenger = Mutex<AccountNews.Messenger?>(nil)
    /// Nil until `followRevocations` runs.
    let revocationFeed = Mutex<RevocationFeed?>(nil)
    /// Of requests whose project is unknown.
    let unattributedRefusals = RefusalLog()
    /// Gateways add the submitted scores here.
    package let scores = ScoreSamples()
    let pageGate = PageTurn.makeGate()
    let clock: AccessClock
    let start: Timestamp

    package struct Configuration: Sendable {
        /// The maximum of users, addresses, keys and projects with a rate, with 26 bytes for each.
        package var rateCapacity = 1 << 18
        /// Whether limits are counted together with other nodes.
        package var sharesLimits = false
        package var players = PlayerTokens.Configuration()

        package init() {}
    }

    package init(
        directory: AccessDirectory, pepper: KeyPepper, configuration: Configuration = Configuration(),
        keySets: any KeySetFetcher = NoKeySets(), logger: Logger
    ) {
        self.directory = directory
        self.pepper = pepper
        sessionSigner = SessionSigner(keys: pepper.signingKeys(for: "player sessions"))
        accessSeal = TokenSeal(secrets: pepper.signingKeys(for: "access tokens")) { count in
            (0..<count).map { _ in UInt8.random(in: .min ... .max) }
        }
        clock = directory.clock
        start = clock.now().byMachineClock
        rates = RateTable(capacity: configuration.rateCapacity)
        hasher = LimitHasher(secret: pepper.digest(of: "limits").bytes)
        cluster = configuration.sharesLimits ? ClusterLimits(rates: rates, clock: clock) : nil
        players = PlayerTokens(configuration.players, fetcher: keySets, directory: directory, logger: logger)
    }

    /// Refreshes the key sets of tenants until the service shuts down.
    package func run() async { await maintainCredentials() }

    package enum Verdict: Sendable {
        /// The request is allowed; with the state of its limits, if there are any.
        case admitted(Caller, RateFigures?)
        case denied(Denial)
        /// Nothing was counted yet: call `verify`, and unless that denies it, judge the request again.
        case unverified(PlayerToken)
        /// Nothing was counted yet, because a limit's coordinator or the database must be asked. `admit` does that.
        case deferred(@Sendable () async -> Verdict)
    }

    package func judge(_ request: AccessRequest) -> Verdict {
        (request.credential ?? "").withBytes { credential in
            request.project.withOptionalBytes { project in
                request.leaderboard.withOptionalBytes {
                    judge(credential: credential, project: project, leaderboard: $0, request)
                }
            }
        }
    }

    /// The same with borrowed bytes in place of the request's three texts.
    package func judge(
        credential: UnsafeRawBufferPointer, project: UnsafeRawBufferPointer?, leaderboard: UnsafeRawBufferPointer?,
        _ request: AccessRequest
    ) -> Verdict {
        guard !credential.isEmpty else { return .denied(.missingCredential) }
        let bytes = AccessBytes(credential: credential, project: project, leaderboard: leaderboard)
        let now = clock.now()
        guard PlayerToken.looksLikeOne(credential) else { return judgeKey(bytes, request, now) }
        return SessionPass.Kind.token.marks(credential)
            ? judgeSession(bytes, request, now) : judgePlayer(bytes, request, now)
    }

    private func judgeKey(_ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp) -> Verdict {
        let text = bytes.credential
        guard text.count == APIKey.byteCount else { return judgeMember(bytes, request, now) }
        let found = if let known = request.known { known.key(text, at: self) } else { storedKey(text) }
        switch validate(found, at: now) {
        case .failure(let denial): return .denied(denial)
        case .success(let key):
            key.use.note(now)
            let subjects = Subjects(project: key.project, key: key, user: nil, address: request.address)
            return judge(key.caller, subjects, bytes, request, now)
        }
    }

    /// A key that was made with any pepper, whether it is valid or not.
    func storedKey(_ text: UnsafeRawBufferPointer) -> KeyAccess? {
        directory.key(pepper.digest(of: text)) ?? keyOfOtherPepper(text)
    }

    func keyOfOtherPepper(_ text: UnsafeRawBufferPointer) -> KeyAccess? {
        for other in pepper.others {
            if let key = directory.key(other.digest(of: text)) { return key }
        }
        return nil
    }

    func key(_ text: UnsafeRawBufferPointer, at now: Timestamp) -> Result<KeyAccess, Denial> {
        validate(storedKey(text), at: now)
    }

    /// Returns a key that is valid now.
    func key(_ digest: KeyDigest, at now: Timestamp) -> Result<KeyAccess, Denial> {
        validate(directory.key(digest), at: now)
    }

    @inline(__always)
    private func validate(_ key: KeyAccess?, at now: Timestamp) -> Result<KeyAccess, Denial> {
        guard let key else {
            return .failure(directory.isStale ? .unavailable : .invalidCredential)
        }
        guard key.isValid(at: now) else { return .failure(.invalidCredential) }
        if let denial = key.project.denial { return .failure(denial) }
        return .success(key)
    }

    /// Judges and counts a request of an authenticated caller.
    func judge(_ caller: Caller, _ subjects: Subjects, _ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp)
        -> Verdict
    {
        let mayUse = bytes.leaderboard.map { caller.mayUse(leaderboard: $0) } ?? true
        // The limits come first, so that they also count requests without permission.
        let charged: RateCharge? =
            if !subjects.project.addresses.admit(request.address) {
                .failure(.addressDenied)
            } else if subjects.isSharing {
                charge(subjects, ofDevice: caller, request)
            } else {
                charge(subjects, cost: request.cost)
            }
        guard let charged else { return deferring(caller, subjects, request, mayUse: mayUse) }
        return conclude(charged, caller, subjects, request, mayUse: mayUse, now)
    }

    @inline(never)
    private func deferring(_ caller: Caller, _ subjects: Subjects, _ request: AccessRequest, mayUse: Bool) -> Verdict {
        .deferred { [self] in
            var charged = await acquire(claims(of: subjects, cost: request.cost))
            if subjects.isSharing {
                charged = settle(meter(caller, request, in: subjects.project), after: charged, in: subjects.project)
            }
            return conclude(charged, caller, subjects, request, mayUse: mayUse, clock.now())
        }
    }

    /// - Parameter mayUse: whether the caller may use the request's leaderboard
    @inline(__always)
    private func conclude(
        _ charged: RateCharge, _ caller: Caller, _ subjects: Subjects, _ request: AccessRequest, mayUse: Bool,
        _ now: Timestamp
    ) -> Verdict {
        if let country = request.country { subjects.note(country) }
        let verdict = decide(charged, caller, subjects.project, request, mayUse: mayUse, now)
        if case .denied = verdict {
            subjects.count(request.cost, refused: request.cost)
        } else {
            subjects.count(request.cost, refused: 0)
            subjects.serve(request.cost)
            if !caller.hasShares { drainPool(of: subjects.project, by: request.cost) }
            if request.scope == .read { subjects.project.state.served.count(reads: request.cost) }
        }
        return verdict
    }

    private func decide(
        _ charged: RateCharge, _ caller: Caller, _ project: ProjectAccess, _ request: AccessRequest, mayUse: Bool,
        _ now: Timestamp
    ) -> Verdict {
        let figures: RateFigures?
        switch charged {
        case .success(let known): figures = known
        case .failure(let denial): return .denied(denial)
        }
        guard caller.hasScope(for: request) else { return .denied(.missingScope(request.scope)) }
        guard mayUse else { return .denied(.foreignLeaderboard) }
        if let denial = countInMonth(project, request.cost, now, isDevice: caller.hasShares) { return .denied(denial) }
        return .admitted(caller, figures)
    }

    func countInMonth(_ project: ProjectAccess, _ cost: Int, _ now: Timestamp, isDevice: Bool = false) -> Denial? {
        guard let limit = project.requestsPerMonth else { return nil }
        let end = isDevice ? project.quota.deviceRequestsPerMonth ?? limit : limit
        let isCounted = project.state.month.add(cost, atMost: project.letsPlay ? .max : end, at: now) { total in
            if total >= limit, total - Int64(cost) < limit { directory.noteUsedUpMonth() }
        }
        return isCounted ? nil : .monthIsUsedUp(limit: limit)
    }
}

/// The texts of an `AccessRequest`, borrowed for one call.
struct AccessBytes {
    let credential: UnsafeRawBufferPointer
    let project: UnsafeRawBufferPointer?
    let leaderboard: UnsafeRawBufferPointer?
}

/// The parts of a request that access control needs.
package struct AccessRequest: Sendable {
    /// An API key or a player's token, as the client sent it.
    package var credential: String?
    /// The project for a player's token, if the request names it separately.
    package var project: String?
    package var address: IPAddress?
    package var scope: Scopes
    package var exemption: ScopeExemption
    /// The leaderboard of the request; nil if it isn't about a single one.
    package var leaderboard: String?
    /// Who reads the response instead of the credential's owner, as in `Caller.viewer`. Nil for the owner.
    package var audience: [UInt8]?
    /// The number of requests that it counts as.
    package var cost = 1
    /// The country that a trusted proxy reported.
    package var country: CountryCode?
    /// The key that came last on the same connection.
    package var known: KnownKey?

    package init(
        credential: String?, project: String? = nil, address: IPAddress? = nil, scope: Scopes,
        leaderboard: String? = nil, cost: Int = 1, country: CountryCode? = nil, known: KnownKey? = nil,
        exemption: ScopeExemption = .nobody
    ) {
        self.credential = credential
        self.project = project
        self.address = address
        self.scope = scope
        self.exemption = exemption
        self.leaderboard = leaderboard
        self.cost = cost
        self.country = country
        self.known = known
    }
}

extension AccessRequest: CustomStringConvertible {
    /// Leaves out the credential, since descriptions end up in logs.
    package var description: String { "a request for \(scope.names.joined(separator: " and "))" }
}

extension ProjectAccess {
    /// Why every request to this project is denied; nil if it is open.
    var denial: Denial? {
        switch standing {
        case .open: nil
        case .suspended: .tenantSuspended
        case .closed: .invalidCredential
        }
    }
}
