import Cryptography
import Formats
import Leaderboards
import NodeCalls
import ShardModel
import Tenancy

/// Carries the marks of a page to the client and back, so that marking it as read covers exactly what it showed.
///
/// Format: base64url of the requests and their HMAC, whose key depends on the project and the player.
struct InboxReceipt {
    private static let codeByteCount = 32

    private let key: [UInt8]

    init(of user: [UInt8], in project: String, _ gatekeeper: Gatekeeper) {
        key = gatekeeper.secret(for: "inbox receipts\n\(project)\n\(base64URL(user))")
    }

    func text(of requests: [InboxReadRequest]) -> String? {
        if requests.isEmpty { return nil }
        let content = requests.encoded
        return base64URL(content + HMAC.code(of: content, key: key).bytes)
    }

    func requests(in text: String) throws(Problem) -> [InboxReadRequest] {
        let bytes = bytes(ofBase64URL: text) ?? []
        let (content, code) = (Array(bytes.dropLast(Self.codeByteCount)), Array(bytes.suffix(Self.codeByteCount)))
        guard HMAC.code(of: content, key: key).verifies(code), let requests = try? [InboxReadRequest].decode(content)
        else { throw Problem(.invalidCursor, at: "receipt", "The receipt doesn't belong to this player's inbox.") }
        return requests
    }
}
