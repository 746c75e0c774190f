internal import ControlPlane
internal import Cryptography
internal import Leaderboards
internal import ShardModel

/// The content of a device secret or a session token. A MAC proves it, so Laurel stores neither.
///
/// The text is the kind's prefix and, in base64url: run realm, run user, varint generation, optional i64 expiry, i64
/// origin and then u64 link if there are any, and 32 bytes of HMAC-SHA256. Devices keep their secrets for ever, so this
/// layout must stay readable.
///
/// Unsafe: a pass must not outlive the bytes that it was read from.
struct SessionPass {
    enum Kind: String {
        case deviceSecret = "lrl_device_"
        /// With a dot, like every player's token.
        case token = "lrl_session."

        func marks(_ text: UnsafeRawBufferPointer) -> Bool {
            // A JWT differs in its first byte.
            text.first == UInt8(ascii: "l") && rawValue.withBytes { text.hasPrefix($0) }
        }
    }

    /// For a secret, the login that it came from, if any. For a token, the digest of the publishable key that it depends on.
    let realm: UnsafeRawBufferPointer
    let user: UnsafeRawBufferPointer
    let generation: Int
    let expiresAt: Timestamp?
    /// For a secret, when its key was created. For a token, when its device signed in. Nil for the first key or device.
    let origin: Timestamp?
    /// See `Caller.sessionLink`.
    let link: UInt64?

    fileprivate init(_ content: UnsafeRawBufferPointer) throws(ByteReader.Problem) {
        var reader = ByteReader(content)
        realm = try reader.readRun()
        user = try reader.readRun()
        generation = try reader.readCount()
        expiresAt = try reader.readOptionalTime()
        origin = reader.isAtEnd ? nil : try reader.readTime()
        link = reader.isAtEnd ? nil : try reader.read(UInt64.self)
        guard reader.isAtEnd else { throw .invalid("bytes left over") }
    }
}

/// Signs and verifies `SessionPass`es.
struct SessionSigner: Sendable {
    private static let textByteCountMax = 1024
    private let keyed: HMAC
    private let accepted: [HMAC]

    /// - Parameter keys: those of all tokens, or that of one project's device secrets. The first one signs
    init(keys: [[UInt8]]) { (keyed, accepted) = (HMAC(key: keys[0]), keys.dropFirst().map { HMAC(key: $0) }) }

    func sign(
        _ kind: SessionPass.Kind, realm: [UInt8], user: String, generation: Int, expiresAt: Timestamp?,
        origin: Timestamp?, link: UInt64? = nil
    ) -> String {
        var writer = ByteWriter(capacity: 128)
        writer.writeRun(realm)
        writer.writeRun(user)
        writer.writeCount(generation)
        writer.writeOptional(expiresAt)
        if let origin { writer.write(origin.milliseconds) }
        if origin != nil, let link { writer.write(link) }
        let content = writer.bytes
        return kind.rawValue + base64URL(content + content.withUnsafeBytes { Self.code(of: $0, kind, keyed) }.bytes)
    }

    /// Lends the pass to `body`. Nil unless `sign` wrote the text for this kind. It may have expired.
    func open<Result>(_ text: UnsafeRawBufferPointer, as kind: SessionPass.Kind, _ body: (SessionPass) -> Result?)
        -> Result?
    {
        Self.split(text, kind) { content, signature in
            let isGenuine =
                Self.code(of: content, kind, keyed).verifies(signature)
                || accepted.contains { Self.code(of: content, kind, $0).verifies(signature) }
            guard isGenuine, let pass = try? SessionPass(content) else { return nil }
            return body(pass)
        }
    }

    /// Unverified, and so only good for choosing the key to verify with.
    static func claimedOrigin(of text: UnsafeRawBufferPointer, as kind: SessionPass.Kind) -> Timestamp? {
        split(text, kind) { content, _ in (try? SessionPass(content))?.origin }
    }

    @inline(__always)
    private static func split<Result>(
        _ text: UnsafeRawBufferPointer, _ kind: SessionPass.Kind,
        _ body: (_ content: UnsafeRawBufferPointer, _ signature: UnsafeRawBufferPointer) -> Result?
    ) -> Result? {
        guard text.count <= textByteCountMax, kind.marks(text) else { return nil }
        return withBytes(ofBase64URL: text.part(kind.rawValue.utf8.count..<text.count)) { signed in
            let end = signed.count - SHA256.byteCount
            return end > 0 ? body(signed.part(0..<end), signed.part(end..<signed.count)) : nil
        }
    }

    private static func code(of content: UnsafeRawBufferPointer, _ kind: SessionPass.Kind, _ keyed: HMAC) -> MAC {
        var hmac = keyed
        kind.rawValue.withBytes { hmac.update($0) }
        return hmac.code(appending: content)
    }
}
