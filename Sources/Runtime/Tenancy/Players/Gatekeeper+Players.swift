internal import Admission
internal import ControlPlane
internal import Leaderboards

extension Gatekeeper {
    func judgePlayer(_ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp) -> Verdict {
        guard let (caller, project) = verifyInPlace(bytes, request.known, now) else {
            return judgeFromCache(bytes, request, now)
        }
        return judge(player: caller, of: project, bytes, request, now)
    }

    func judge(
        player: Caller, of project: ProjectAccess, _ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp
    ) -> Verdict {
        if project.state.revocations.use() != .empty, let verdict = screen(player, of: project, request, now) {
            return verdict
        }
        let user =
            project.userLimit == nil ? nil : hasher.identity(.user, player.project.text, user: player.userName ?? [])
        return judge(
            player, Subjects(project: project, key: nil, user: user, address: request.address), bytes, request, now)
    }

    /// The player of a valid HS256 token in the usual encoding. `verify` decides about all others, and gives the reasons.
    func verifyInPlace(_ bytes: AccessBytes, _ known: KnownKey?, _ now: Timestamp) -> (Caller, ProjectAccess)? {
        BorrowedToken.read(bytes.credential) { token in
            guard let name = bytes.project ?? token.claims.project, token.claims.project?.equals(name) ?? true,
                let project = known?.project(named: name, in: directory) ?? directory.project(named: name),
                project.standing == .open, let caller = players.caller(of: token, in: project, at: now)
            else { return nil }
            return (caller, project)
        }
    }

    private func judgeFromCache(_ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp) -> Verdict {
        let key = PlayerCache.Key(
            digest: request.known?.digest(ofToken: bytes.credential, at: self) ?? pepper.digest(of: bytes.credential),
            project: bytes.project.map { String(decoding: $0, as: UTF8.self) })
        var token: PlayerToken {
            PlayerToken(text: String(decoding: bytes.credential, as: UTF8.self), key: key, address: request.address)
        }
        guard let player = players.known(key), let project = directory.project(player.caller.project) else {
            return .unverified(token)
        }
        guard now < player.expiresAt else {
            project.state.refusals.note(.token, TokenRules.expired, at: now)
            return .denied(.invalidCredential)
        }
        if let denial = project.denial { return .denied(denial) }
        guard players.isCurrent(player, project) else { return .unverified(token) }
        return judge(player: player.caller, of: project, bytes, request, now)
    }

    /// Verifies a token that `judge` doesn't know. Returns why it is denied, or nil: then `judge` knows it.
    package func verify(_ token: PlayerToken) async -> Denial? {
        let signed = SignedToken(token.text)
        guard let name = token.key.project ?? signed?.claims.prj else {
            guard signed != nil else { return .invalidCredential }
            unattributedRefusals.note(
                .token, "A token came without a prj claim or a Laurel-Project header.", at: clock.now())
            return .unnamedProject
        }
        guard let id = ProjectID(name) else { return .invalidCredential }
        guard let project = directory.project(id) else {
            return directory.isStale ? .unavailable : .invalidCredential
        }
        if let denial = await loginDenial(project, token.address) { return denial }
        do throws(LoginFailure) {
            let parsed = try PlayerTokens.ParsedToken(signed, for: id)
            let player = try await players.identify(parsed, in: project, at: clock.now())
            players.remember(player, token.key)
            return nil
        } catch {
            if case .denied(let denial) = await record(error, in: project, from: token.address) { return denial }
            return .invalidCredential
        }
    }

    /// Calls `judge`, and waits for whatever it needs. The result is `admitted` or `denied`.
    package func admit(_ request: AccessRequest) async -> Verdict {
        var verdict = judge(request)
        if case .unverified(let token) = verdict {
            if let denial = await verify(token) { return .denied(denial) }
            verdict = judge(request)
        }
        switch verdict {
        case .admitted, .denied: return verdict
        // The project was changed at this moment.
        case .unverified: return .denied(.unavailable)
        case .deferred(let finish): return await finish()
        }
    }
}
