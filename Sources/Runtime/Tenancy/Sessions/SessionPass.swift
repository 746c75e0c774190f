internal import ControlPlane
internal import Cryptography
internal import Leaderboards
internal import ShardModel

/// The content of a device secret or a session token. A MAC proves it, so Laurel stores neither.
///
/// The text is the kind's prefix and, in base64url: run realm, run user, varint generation, optional i64 expiry, and 32
/// bytes of HMAC-SHA256. Devices keep their secrets for ever, so this layout must stay readable.
struct SessionPass {
    enum Kind: String {
        case deviceSecret = "lrl_device_"
        /// With a dot, like every player's token.
        case token = "lrl_session."

        func marks(_ text: String) -> Bool { text.utf8.starts(with: rawValue.utf8) }
    }

    /// For a secret, the login that it came from, if any. For a token, the digest of the publishable key that it depends on.
    var realm: [UInt8]
    var user: String
    var generation: Int
    var expiresAt: Timestamp?
}

extension SessionPass: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeRun(realm)
        writer.writeRun(user)
        writer.writeCount(generation)
        writer.writeOptional(expiresAt)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            realm: try reader.readArray(), user: try reader.readString(), generation: try reader.readCount(),
            expiresAt: try reader.readOptionalTime())
    }
}

/// Signs and verifies `SessionPass`es.
struct SessionSigner: Sendable {
    private static let textByteCountMax = 1024
    private let keyed: HMAC

    /// For tokens.
    init(_ pepper: KeyPepper) { keyed = HMAC(key: pepper.digest(of: "player sessions").bytes) }

    /// For the device secrets of one project.
    init(key: [UInt8]) { keyed = HMAC(key: key) }

    func sign(_ pass: SessionPass, as kind: SessionPass.Kind) -> String {
        let content = pass.encoded
        return kind.rawValue + base64URL(content + code(of: content, kind).bytes)
    }

    /// Nil unless `sign` wrote the text for this kind. It may have expired.
    func open(_ text: String, as kind: SessionPass.Kind) -> SessionPass? {
        guard text.utf8.count <= Self.textByteCountMax, kind.marks(text),
            let signed = bytes(
                ofBase64URL: String(decoding: text.utf8.dropFirst(kind.rawValue.utf8.count), as: UTF8.self)),
            signed.count > SHA256.byteCount
        else { return nil }
        let content = Array(signed.dropLast(SHA256.byteCount))
        guard code(of: content, kind) == Array(signed.suffix(SHA256.byteCount)) else { return nil }
        return try? SessionPass.decode(content)
    }

    private func code(of content: [UInt8], _ kind: SessionPass.Kind) -> SHA256.Digest {
        var hmac = keyed
        hmac.update(kind.rawValue.utf8)
        hmac.update(content)
        return hmac.code
    }
}
