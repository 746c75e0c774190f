internal import Admission
package import ControlPlane
package import Leaderboards
internal import Synchronization

/// Lets a member call the HTTP API of one project, with the rights of their role.
///
/// The token is sealed, so nothing is stored, and a forged one never reaches the database. Each request with a genuine
/// one looks up the member token behind it, so it ends together with that token or its member's role.
package struct AccessToken: Sendable {
    package static let lifetime = Duration.seconds(86_400)
    fileprivate static let prefix = "lrl_access_"

    let project: ProjectID
    let member: MemberID
    let origin: TokenID
    let scopes: Scopes

    package init(for project: ProjectID, from token: TokenRecord, scopes: Scopes) {
        (self.project, member, origin, self.scopes) = (project, token.member, token.id, scopes)
    }

    fileprivate var text: String { "\(project) \(member) \(origin) \(scopes.rawValue)" }

    fileprivate init?(text: String) {
        let words = text.split(separator: " ")
        guard words.count == 4, let project = ProjectID(words[0]), let member = MemberID(words[1]),
            let origin = TokenID(words[2]), let scopes = UInt8(words[3])
        else { return nil }
        (self.project, self.member, self.origin, self.scopes) = (project, member, origin, Scopes(rawValue: scopes))
    }
}

/// Looks up the member tokens behind access tokens.
struct MemberCheck: Sendable {
    var scopes: @Sendable (TokenID) async throws -> Scopes? = { _ in nil }
    /// Tokens that were found invalid, and until when that is trusted. Former members then take no turns of the tenant.
    var ended: [TokenID: Timestamp] = [:]

    mutating func noteEnded(_ token: TokenID, at now: Timestamp) {
        if ended.count >= 1024 { ended = [:] }
        ended[token] = now.advanced(by: .seconds(5))
    }
}

extension Gatekeeper {
    /// - Parameter scopes: returns the present rights of a member token, or nil if it isn't valid
    package func admitMembers(by scopes: @escaping @Sendable (TokenID) async throws -> Scopes?) {
        memberCheck.withLock { $0.scopes = scopes }
    }

    package func seal(_ token: AccessToken, until end: Timestamp) -> String {
        AccessToken.prefix + accessSeal.seal(token.text, for: "access", until: end.milliseconds)
    }

    @inline(never)
    func judgeMember(_ bytes: AccessBytes, _ request: AccessRequest, _ now: Timestamp) -> Verdict {
        guard let token = accessToken(bytes.credential, at: now) else { return .denied(.invalidCredential) }
        switch member(token, at: now) {
        case .failure(let denial): return .denied(denial)
        case .success(let (caller, project)):
            return .deferred { [self] in
                if let denial = await lookUp(token, of: caller.tenant) { return .denied(denial) }
                let subjects = Subjects(project: project, address: request.address, isMember: true)
                // A member may use every leaderboard, so the request's texts no longer matter.
                let bytes = AccessBytes(credential: .init(start: nil, count: 0), project: nil, leaderboard: nil)
                let verdict = judge(caller, subjects, bytes, request, clock.now())
                guard case .deferred(let finish) = verdict else { return verdict }
                return await finish()
            }
        }
    }

    func accessToken(_ text: UnsafeRawBufferPointer, at now: Timestamp) -> AccessToken? {
        guard text.starts(with: AccessToken.prefix.utf8) else { return nil }
        let sealed = String(decoding: text.dropFirst(AccessToken.prefix.utf8.count), as: UTF8.self)
        return accessSeal.token(in: sealed, for: "access", at: now.milliseconds).flatMap { AccessToken(text: $0) }
    }

    /// The token's caller, as far as this node knows without the database.
    func member(_ token: AccessToken, at now: Timestamp) -> Result<(Caller, ProjectAccess), Denial> {
        guard let project = directory.project(token.project) else {
            return .failure(directory.isStale ? .unavailable : .invalidCredential)
        }
        if let denial = project.denial { return .failure(denial) }
        if let end = memberCheck.withLock({ $0.ended[token.origin] }), now < end { return .failure(.invalidCredential) }
        let rights = Rights(
            of: .member(token.member, token.scopes), in: project.project, filter: project.filter, state: project.state)
        return .success((Caller(rights, user: nil, leaderboards: nil, expiresAt: nil), project))
    }

    /// The tenant pays for the look-up, as for a call of the admin API.
    private func lookUp(_ token: AccessToken, of tenant: TenantID) async -> Denial? {
        guard let turn = await turn(of: .members(tenant)) else { return .unavailable }
        defer { withExtendedLifetime(turn) {} }
        do {
            try await pace(turn, of: tenant, units: 1)
            let present = memberCheck.withLock { $0.scopes }
            if let scopes = try await present(token.origin) {
                return scopes.isSuperset(of: token.scopes) ? nil : .invalidCredential
            }
            memberCheck.withLock { $0.noteEnded(token.origin, at: clock.now()) }
            return .invalidCredential
        } catch {
            return .unavailable
        }
    }
}
