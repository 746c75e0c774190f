package import ControlPlane
import Formats
package import Leaderboards
package import UseCases

/// A new token. This is the only time that anyone sees it.
package struct FreshToken: Sendable {
    package var record: TokenRecord
    package var token: MemberToken
}

extension Administration {
    package func createToken(name: String, expiresAt: Timestamp? = nil, for id: MemberID, _ call: AdminCall)
        async throws -> FreshToken
    {
        let material = newMaterial()
        let record = try await carryOut(call) { now in
            let member = try await existingMember(id, call)
            return try TokenRecord.create(
                name: name, expiresAt: expiresAt, material, for: member,
                of: try await existingTenant(member.tenant, call), existing: try await allTokens(of: id), call, at: now)
        }
        return FreshToken(record: record, token: material.token)
    }

    /// The old token stays valid for `overlapSeconds`.
    package func rotateToken(_ id: TokenID, overlapSeconds: Int64, _ call: AdminCall) async throws -> FreshToken {
        let material = newMaterial()
        let record = try await carryOut(call) { now in
            let (token, member) = try await existingToken(id, call)
            try token.check(call.version)
            let change = try token.rotated(to: material, overlapSeconds: overlapSeconds, of: member, call, at: now)
            if overlapSeconds > 0 {
                try TokenRecord.checkOverlap(among: await allTokens(of: member.id), at: now, or: .tooManyTokens)
            }
            return change
        }
        return FreshToken(record: record, token: material.token)
    }

    package func revokeToken(_ id: TokenID, _ call: AdminCall) async throws -> TokenRecord {
        try await carryOut(call) { now in
            let (token, member) = try await existingToken(id, call)
            try token.check(call.version)
            return try token.revoked(of: member, by: call.administrator, at: now)
        }
    }

    /// Tokens that are no longer valid are included only on request.
    package func tokens(
        of member: MemberID, withEnded: Bool = false, after id: TokenID? = nil, limit: Int, _ call: AdminCall
    ) async throws -> AdminPage<TokenRecord> {
        try await reading {
            let holder = try await existingMember(member, call)
            try call.administrator.checkTokens(of: holder)
            var page: [TokenRecord] = []
            for token in try await store.tokens(of: member, after: id, limit: limit) {
                page.append(try await checkingSponsors(of: token, heldBy: holder))
            }
            let now = clock()
            return AdminPage(page, limit: limit) { withEnded || $0.isValid(at: now) }
        }
    }

    package func token(_ id: TokenID, _ call: AdminCall) async throws -> TokenRecord {
        try await reading { try await existingToken(id, call).0 }
    }

    /// Tells which tokens a change of a member would end, among those that the caller may see.
    package func sponsorships(in tenant: TenantID, _ call: AdminCall) async throws -> Sponsorships {
        try call.administrator.check(.manage, in: tenant)
        return try await reading {
            let members = try await allMembers(of: tenant)
            let visible = Set(members.filter { call.administrator.may($0.rightToManage, in: tenant) }.map(\.id))
            let tokens = try await store.sponsoredTokens(in: tenant, at: clock())
            return Sponsorships(members: members, tokens: tokens.filter { visible.contains($0.member) })
        }
    }

    /// The caller who sent a token, by the current state of the database; nil if it isn't valid.
    ///
    /// - Parameter admitsDeleted: whether the owners of a deleted tenant count, so that they can undelete it
    package func authenticate(_ sent: String, operator token: OperatorToken, admitsDeleted: Bool = false) async throws
        -> AdminCall?
    {
        if token.matches(sent) { return AdminCall(.operator) }
        // A text that doesn't have the form of a token needs no look-up.
        guard let token = MemberToken(sent) else { return nil }
        return try await authenticate(token, admitsDeleted: admitsDeleted)
    }

    func authenticate(_ token: MemberToken, admitsDeleted: Bool = false) async throws -> AdminCall? {
        var record: TokenRecord?
        for digest in pepper.storedDigests(of: token.text) where record == nil {
            record = try await reading { try await store.token(with: digest) }
        }
        return try await caller(holding: record, admitsDeleted: admitsDeleted)
    }

    func caller(holding record: TokenRecord?, admitsDeleted: Bool = false) async throws -> AdminCall? {
        try await reading { () async throws -> AdminCall? in
            guard let record, record.isValid(at: clock()),
                let member = try await store.member(record.member), !member.isRemoved,
                try await checkingSponsors(of: record, heldBy: member) == record,
                let tenant = try await store.tenant(member.tenant),
                tenant.status != .deleted || (admitsDeleted && member.role == .owner)
            else { return nil }
            guard tenant.status != .suspended else {
                throw AdminProblem(.tenantSuspended, "The service's operator can tell you why.")
            }
            var call = AdminCall(member.administrator)
            call.token = record
            return call
        }
    }

    /// Returns the token, after revoking it if a sponsor can no longer grant it.
    ///
    /// A change of a member revokes such tokens itself, unless an older version made the change, or the token
    /// was created at the same moment.
    private func checkingSponsors(of token: TokenRecord, heldBy holder: Member) async throws -> TokenRecord {
        let now = clock()
        guard token.isValid(at: now) else { return token }
        for sponsor in token.sponsors where try await store.member(sponsor)?.maySponsor(holder) != true {
            var ended = token.ended(at: now)
            let note = AuditNote(
                actor: "laureld", action: "token.revoke", target: token.id.text, tenant: holder.tenant,
                detail: "'\(token.name)' of \(holder.email): its sponsor \(sponsor) can no longer grant it")
            do {
                ended.version = try await store.commit([.replace(.token(ended))], note, at: now)
            } catch ControlError.conflict {
                // Another request has changed it. If that wasn't a revocation, the next read tries again.
            }
            return ended
        }
        return token
    }

    func allTokens(of member: MemberID) async throws -> [TokenRecord] {
        try await all(\.id) { try await store.tokens(of: member, after: $0, limit: $1) }
    }

    /// Throws unless the caller may read, rotate and revoke it.
    private func existingToken(_ id: TokenID, _ call: AdminCall) async throws -> (TokenRecord, Member) {
        guard let token = try await store.token(id), let member = try await store.member(token.member),
            call.administrator.sees(member.tenant)
        else { throw AdminProblem(.unknownToken, "There is no token \(id).") }
        let checked = try await checkingSponsors(of: token, heldBy: member)
        try call.administrator.checkTokens(of: member)
        return (checked, member)
    }

    private func newMaterial() -> TokenMaterial {
        let token = MemberToken(random: random(APIKey.seedByteCount))
        return TokenMaterial(id: newID(), token: token, digest: pepper.digest(of: token.text))
    }
}
