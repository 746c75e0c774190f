/// Hands messages to a mail server.
package protocol MailTransport: Sendable {
    /// Returns once the server has accepted the message, which is in the format of RFC 5322.
    func deliver(_ message: String, to recipient: String, timeout: Duration) async throws(MailFailure)
}

package struct MailFailure: Error, CustomStringConvertible {
    package let description: String
    /// Whether a retry would fail too.
    package let isPermanent: Bool

    package init(_ description: String, isPermanent: Bool = false) {
        self.description = description
        self.isPermanent = isPermanent
    }
}

/// An address with an optional display name.
package struct Mailbox: Hashable, Sendable {
    package let name: String
    package let address: String

    /// Parses `laurel@example.com` or `Laurel <laurel@example.com>`.
    package init?(_ text: String) {
        let named = text.wholeMatch(of: /"?([^<>]*?)"? *<(.*)>/)
        name = String(named?.1 ?? "")
        address = String(named?.2 ?? text[...])
        guard Mail.isAddress(address) else { return nil }
    }

    package var domain: Substring { address.drop { $0 != "@" }.dropFirst() }
}
