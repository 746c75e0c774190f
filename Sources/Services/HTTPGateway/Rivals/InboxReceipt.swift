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
    struct Marks: ByteCoded {
        var rankings: [InboxReadRequest] = []
        var verdicts: [VerdictsReadRequest] = []

        var keys: [LeaderboardKey] { rankings.map(\.key) + verdicts.map(\.key) }

        init() {}

        init(from reader: inout ByteReader) throws(ByteReader.Problem) {
            rankings = try reader.readValue()
            if !reader.isAtEnd { verdicts = try reader.readValue() }
        }

        /// Without verdicts, nodes of 0.3.0 can read it.
        func write(to writer: inout ByteWriter) {
            rankings.write(to: &writer)
            if !verdicts.isEmpty { verdicts.write(to: &writer) }
        }
    }

    private static let codeByteCount = 32

    private let keys: [[UInt8]]

    init(of user: [UInt8], in project: String, _ gatekeeper: Gatekeeper) {
        keys = gatekeeper.signingKeys(for: "inbox receipts\n\(project)\n\(base64URL(user))")
    }

    func text(of marks: Marks) -> String? {
        if marks.keys.isEmpty { return nil }
        let content = marks.encoded
        return base64URL(content + HMAC.code(of: content, key: keys[0]).bytes)
    }

    func marks(in text: String) throws(Problem) -> Marks {
        let bytes = bytes(ofBase64URL: text) ?? []
        let (content, code) = (Array(bytes.dropLast(Self.codeByteCount)), Array(bytes.suffix(Self.codeByteCount)))
        guard keys.contains(where: { HMAC.code(of: content, key: $0).verifies(code) }),
            let marks = try? Marks.decode(content)
        else { throw Problem(.invalidCursor, at: "receipt", "The receipt doesn't belong to this player's inbox.") }
        return marks
    }
}
