/// A plain-text message to one recipient. Subject and text may contain any characters.
package struct Mail: Hashable, Sendable {
    package var recipient: String
    package var subject: String
    package var text: String
    /// Messages with the same key reach a recipient once, whichever nodes send them.
    package var idempotencyKey: String?
    /// Whose share of the outbox it uses. Nil for the recipient's.
    package var payer: String?
    /// Somebody is waiting for a link, so it goes before other mail.
    package var isLink = false

    package init(to recipient: String, subject: String, text: String, idempotencyKey: String? = nil) {
        self.recipient = recipient
        self.subject = subject
        self.text = text
        self.idempotencyKey = idempotencyKey
    }

    /// Whether the text is one ASCII address without a name, quotes or comments, as in HTML's `type=email`.
    package static func isAddress(_ text: String) -> Bool {
        let parts = text.split(separator: "@", omittingEmptySubsequences: false)
        guard parts.count == 2, text.utf8.count <= 254 else { return false }
        return zip(parts, ["!#$%&'*+-/=?^_`{|}~", "-"]).allSatisfy { part, symbols in
            part.split(separator: ".", omittingEmptySubsequences: false).allSatisfy { atom in
                !atom.isEmpty && atom.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || symbols.contains($0)) }
            }
        }
    }
}

package protocol Mailer: Sendable {
    /// Queues a message durably, without waiting for the mail server. Failed deliveries are retried.
    func send(_ mail: Mail) async throws
}
