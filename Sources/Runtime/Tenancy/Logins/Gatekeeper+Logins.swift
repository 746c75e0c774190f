package import Admission
package import ControlPlane
internal import Leaderboards

/// Evidence that a player has an account with an identity provider.
package enum LoginProof: Sendable {
    case idToken(String)
    case steamTicket(String)
}

package enum LoginFailure: Error, Hashable, Sendable {
    /// The proof is invalid. The client may see the reason.
    case refused(String)
    /// The proof wasn't checked.
    case denied(Denial)
}

extension Gatekeeper {
    /// Returns the user ID of the account that a token or ticket proves.
    package func verify(
        _ proof: LoginProof, for id: ProjectID, from address: IPAddress?
    ) async -> Result<String, LoginFailure> {
        guard let project = directory.project(id) else { return .failure(.denied(.invalidCredential)) }
        if let denial = await loginDenial(project, address) { return .failure(.denied(denial)) }
        if let denial = await checkTickets(proof, id, address, fails: false) { return .failure(.denied(denial)) }
        do throws(LoginFailure) {
            let user = try await self.user(provenBy: proof, in: project, from: address)
            return .success(user)
        } catch {
            if case .refused = error, project.project.settings.steam != nil {
                _ = await checkTickets(proof, id, address, fails: true)
            }
            return .failure(await record(error, in: project, from: address))
        }
    }

    /// Whether a user ID belongs to one of a project's issuers, or to Steam.
    package func isAccount(_ user: String, in id: ProjectID) -> Bool {
        directory.project(id)?.project.settings.isAccount(user) ?? false
    }

    private func user(provenBy proof: LoginProof, in project: ProjectAccess, from address: IPAddress?)
        async throws(LoginFailure) -> String
    {
        switch proof {
        case .steamTicket(let ticket): return try await players.steam.user(of: ticket, in: project, from: address)
        case .idToken(let text):
            let parsed = try PlayerTokens.ParsedToken(SignedToken(text), for: project.project.id)
            guard parsed.signed.claims.lb == nil else {
                throw .refused("A token that is restricted to leaderboards (lb) can't start a session.")
            }
            let player = try await players.identify(parsed, in: project, at: clock.now())
            // A session can do more, such as erase its player, than the game's server granted.
            guard try project.issuers.rules(for: parsed.signed.claims).namespace != nil, let user = player.caller.user
            else {
                throw .refused("A token of player_tokens can't start a session. Send it as the bearer token.")
            }
            return user
        }
    }

    private static let refusedTicketRate = Rate(requests: 60, seconds: 3600, burst: 20)

    /// Each ticket uses the publisher's quota at Steam, so invalid ones are limited even without an `address_rate`.
    private func checkTickets(_ proof: LoginProof, _ id: ProjectID, _ address: IPAddress?, fails: Bool) async -> Denial?
    {
        guard case .steamTicket = proof, let address, let limit = Self.refusedTicketRate.limit else {
            return nil
        }
        let identity = hasher.identity(of: address, in: "\(id.text) steam")
        return await checkFailures(of: identity, limit, fails: fails)
    }

    /// Why a project doesn't accept an attempt from this address.
    func loginDenial(_ project: ProjectAccess, _ address: IPAddress?) async -> Denial? {
        if let denial = project.denial { return denial }
        guard project.addresses.admit(address) else { return .addressDenied }
        // A signature costs a thousand times as much as a key, so an address with too many invalid ones has to wait.
        return await checkAddress(address, of: project, fails: false)
    }

    /// Logs a failure for the dashboard, and counts it against the address.
    func record(_ failure: LoginFailure, in project: ProjectAccess, from address: IPAddress?) async -> LoginFailure {
        if case .refused(let reason) = failure { project.state.refusals.note(.token, reason, at: clock.now()) }
        return await checkAddress(address, of: project, fails: true).map(LoginFailure.denied) ?? failure
    }
}

// A nil project stands for requests whose project is unknown.
extension Gatekeeper {
    package func noteRefused(origin: String, in project: ProjectID?) {
        // No browser sends a wildcard, and the dashboard must not offer to allow one.
        guard origin.utf8.count <= OriginPatterns.byteCountMax, !origin.utf8.contains(UInt8(ascii: "*")) else { return }
        refusalLog(of: project)?.note(.origin, origin, at: clock.now())
    }

    package func refusals(of project: ProjectID?) -> [AccessRefusal] {
        refusalLog(of: project)?.recent(at: clock.now()) ?? []
    }

    private func refusalLog(of project: ProjectID?) -> RefusalLog? {
        guard let project else { return unattributedRefusals }
        return directory.project(project)?.state.refusals
    }
}
