internal import ControlPlane
internal import Leaderboards

extension Gatekeeper {
    func judgePlayer(_ credential: String, _ request: AccessRequest) -> Verdict {
        let token = PlayerToken(credential, of: request, pepper)
        guard let player = players.known(token.digest), let project = directory.project(player.caller.project) else {
            return .unverified(token)
        }
        let now = clock.now()
        guard now < player.expiresAt else {
            project.state.refusals.note(.token, TokenRules.expired, at: now)
            return .denied(.invalidCredential)
        }
        if let denial = project.denial { return .denied(denial) }
        guard players.isCurrent(player, project) else { return .unverified(token) }
        let subjects = Subjects(project: project, key: nil, user: player.identity, address: request.address)
        return judge(player.caller, subjects, request, now)
    }

    /// Verifies a token that `judge` doesn't know. Returns why it is denied, or nil: then `judge` knows it.
    package func verify(_ token: PlayerToken) async -> Denial? {
        let signed = SignedToken(token.text)
        guard let name = token.project ?? signed?.claims.prj else {
            guard signed != nil else { return .invalidCredential }
            unattributedRefusals.note(
                .token, "A token came without a prj claim or a Laurel-Project header.", at: clock.now())
            return .unnamedProject
        }
        guard let id = ProjectID(name) else { return .invalidCredential }
        guard let project = directory.project(id) else {
            return directory.isStale ? .unavailable : .invalidCredential
        }
        if let denial = loginDenial(project, token.address) { return denial }
        do throws(LoginFailure) {
            let parsed = try PlayerTokens.ParsedToken(signed, for: id)
            let identity = try await players.identify(parsed, in: project, at: clock.now())
            players.remember(identity, token.digest, in: project)
            return nil
        } catch {
            if case .denied(let denial) = record(error, in: project, from: token.address) { return denial }
            return .invalidCredential
        }
    }

    /// Calls `judge`, and `verify` if necessary.
    package func admit(_ request: AccessRequest) async -> Verdict {
        let verdict = judge(request)
        guard case .unverified(let token) = verdict else { return verdict }
        if let denial = await verify(token) { return .denied(denial) }
        let second = judge(request)
        // The project was changed at this moment.
        if case .unverified = second { return .denied(.unavailable) }
        return second
    }
}
