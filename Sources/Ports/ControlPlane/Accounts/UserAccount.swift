package import Leaderboards

/// A person's credentials for the dashboard. Their rights come from the members that are linked to the account.
package struct UserAccount: Hashable, Sendable {
    package let id: AccountID
    /// Unique, and in lower case.
    package let email: String
    /// Whether a mailed link or an identity provider has confirmed the address.
    package var isVerified = false
    package var passwordHash: String?
    /// The TOTP secret, sealed with the pepper.
    package var secondFactor: String?
    /// Digests of the unused codes.
    package var recoveryCodes: [String] = []
    /// The person's identity at the single sign-on provider.
    package var issuer: String?
    package var subject: String?
    package let createdAt: Timestamp
    /// Revision of the last change. 0 before it is stored.
    package var version: Int64 = 0

    package init(id: AccountID, email: String, createdAt: Timestamp) {
        self.id = id
        self.email = email
        self.createdAt = createdAt
    }

    package var isStored: Bool { version != 0 }
    package var hasPassword: Bool { passwordHash != nil }
    package var hasSecondFactor: Bool { secondFactor != nil }
}

package struct AccountID: RecordID {
    package static let prefix = "acc_"
    package let text: String
    package init(unchecked text: String) { self.text = text }
}

/// Who may create a tenant at `/sign-up`.
package enum SignUpPolicy: String, Hashable, Sendable, CaseIterable {
    case closed, invited, open
}
