package import ControlPlane
internal import Leaderboards

// Checks for long-lived connections.
extension Gatekeeper {
    /// How many streams a project may have open; nil for any number.
    package func streamCountMax(of project: ProjectID) -> Int64? { directory.quota(of: project)?.streams }

    package func sharesStreams(of project: ProjectID) -> Bool {
        directory.project(project)?.project.settings.hasFairShares ?? false
    }

    /// Whether a stream may go on sending these leaderboards. It may while its credential can't be checked.
    ///
    /// - Parameter player: whom the credential stood for when the stream began
    package func stillAdmits(_ request: AccessRequest, as player: [UInt8]? = nil, to leaderboards: [String]) -> Bool {
        switch presentCaller(of: request) {
        case .success(let caller):
            leaderboards.allSatisfy { caller.mayUse(leaderboard: $0.utf8) }
                && player.map { wasUnlinked(caller, from: $0) } != true
        case .failure(let denial): denial == .unavailable
        }
    }

    /// The present rights of a request that was admitted earlier. It counts nothing, and never waits for a key set.
    package func presentCaller(of request: AccessRequest) -> Result<Caller, Denial> {
        guard let credential = request.credential else { return .failure(.missingCredential) }
        let now = clock.now()
        let found = credential.withBytes { text -> Result<(Caller, ProjectAccess), Denial> in
            if SessionPass.Kind.token.marks(text) { return session(text, at: now) }
            if let token = accessToken(text, at: now) { return member(token, at: now) }
            guard PlayerToken.looksLikeOne(text) else { return key(text, at: now).map { ($0.caller, $0.project) } }
            let key = PlayerCache.Key(digest: pepper.digest(of: text), project: request.project)
            return player(PlayerToken(text: credential, key: key, address: request.address), at: now)
        }
        return found.flatMap { caller, project in
            guard project.addresses.admit(request.address) else { return .failure(.addressDenied) }
            if let denial = knownRevocation(of: caller) { return .failure(denial) }
            return caller.hasScope(for: request)
                ? .success(caller) : .failure(.missingScope(request.scope))
        }
    }

    private func player(_ token: PlayerToken, at now: Timestamp) -> Result<(Caller, ProjectAccess), Denial> {
        var player = players.known(token.key)
        guard
            let id = player?.caller.project
                ?? (token.key.project ?? SignedToken(token.text)?.claims.prj).flatMap({ ProjectID($0) }),
            let project = directory.project(id)
        else { return .failure(directory.isStale ? .unavailable : .invalidCredential) }
        if let denial = project.denial { return .failure(denial) }
        if player.map({ players.isCurrent($0, project) }) != true {
            do throws(LoginFailure) {
                let parsed = try PlayerTokens.ParsedToken(SignedToken(token.text), for: id)
                let verified = try players.identifyFromMemory(parsed, in: project, at: now)
                players.remember(verified, token.key)
                player = verified
            } catch {
                return .failure(.invalidCredential)
            }
        }
        guard let player, now < player.expiresAt else { return .failure(.invalidCredential) }
        return .success((player.caller, project))
    }

    /// Keys of 32 bytes that all nodes have, and nobody else, for one purpose. The first one signs.
    package func signingKeys(for purpose: String) -> [[UInt8]] { pepper.signingKeys(for: purpose) }

    /// See `KeyPepper.storedDigests`.
    package func storedDigests(of text: String) -> [[UInt8]] { pepper.storedDigests(of: text).map(\.bytes) }

    /// For what must stay the same when the pepper is rotated.
    package func lastingSecret(for purpose: String) -> [UInt8] { pepper.original.digest(of: purpose).bytes }
}
