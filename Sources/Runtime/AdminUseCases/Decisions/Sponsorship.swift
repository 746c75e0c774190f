package import ControlPlane
import Formats
import Leaderboards
import UseCases

/// A tenant's tokens that depend on other members.
///
/// A member who creates a token for a colleague sees its secret, and with it can get the secret of any token that is
/// made with it. Such a member is a *sponsor* of these tokens.
/// Invariant: a token works only while each of its sponsors could create it anew.
package struct Sponsorships: Sendable {
    private let members: [MemberID: Member]
    private let tokens: [TokenRecord]

    init(members: [Member], tokens: [TokenRecord]) {
        self.members = Dictionary(members.map { ($0.id, $0) }) { first, _ in first }
        self.tokens = tokens
    }

    /// The sponsored tokens that end because a member changes. A removal also ends all of the member's own.
    ///
    /// - Parameter role: the new role, or nil for a removal
    package func tokensEnding(when id: MemberID, becomes role: Member.Role?) -> [(token: TokenRecord, holder: Member)] {
        guard var changed = members[id] else { return [] }
        if let role { changed.role = role } else { changed.isRemoved = true }
        return tokens.compactMap { token -> (token: TokenRecord, holder: Member)? in
            guard let holder = members[token.member], !holder.isRemoved else { return nil }
            let isKept =
                token.member == id
                ? changed.isRemoved || token.sponsors.allSatisfy { members[$0]?.maySponsor(changed) == true }
                : !token.sponsors.contains(id) || changed.maySponsor(holder)
            return isKept ? nil : (token, holder)
        }
    }
}

extension Member {
    func maySponsor(_ holder: Member) -> Bool {
        !isRemoved && administrator.may(holder.rightToManage, in: holder.tenant)
    }
}

extension AdminCall {
    /// Each is looked up for every request with the token.
    static let sponsorCountMax = 16

    func isFrom(_ member: MemberID) -> Bool {
        if case .member(let id, _, _) = administrator { id == member } else { false }
    }

    /// The sponsors of a token that this call creates: the caller, and those who may know the caller's own token.
    func sponsors(ofTokenFor holder: MemberID) throws(AdminProblem) -> [MemberID] {
        guard case .member(let caller, _, _) = administrator else { return [] }
        let sponsors = Set(token?.sponsors ?? []).union([caller]).subtracting([holder])
        guard sponsors.count <= Self.sponsorCountMax else {
            throw AdminProblem(
                .forbidden, "Your token has too many sponsors to create another. Sign in with your account instead.")
        }
        return sponsors.sorted()
    }

    /// The latest expiry of a credential that this call creates for a member. Nobody outlasts their own token.
    func expiryLimit(for holder: MemberID) -> Timestamp? { isFrom(holder) ? token?.expiresAt : nil }
}
