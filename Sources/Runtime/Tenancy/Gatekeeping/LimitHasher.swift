internal import Admission
internal import Cryptography

/// Makes identities of limits that are equal on all nodes. Its secret keeps clients from choosing whose place they take.
///
/// Nodes of different releases exchange the results, so the hashed bytes must not change.
struct LimitHasher: Sendable {
    enum Kind: UInt8 {
        case project, key, user, address, projectStreams, addressStreams, ticket, creations
    }

    private var begun = SHA256()
    private let ownerSeed: UInt64

    /// - Parameter secret: 32 bytes; none for names that clients can't choose
    init(secret: [UInt8] = []) {
        // A whole block, which is then hashed only once.
        begun.update(secret + secret)
        ownerSeed = secret.reduce(1) { $0 &* 257 &+ UInt64($1) }
    }

    /// The `RateIdentity.owner` for a name. That of a player's or address's limit has the project as its first word.
    func owner(of name: String) -> UInt16 {
        var hash = ownerSeed
        for byte in name.utf8 {
            if byte == UInt8(ascii: " ") { break }
            hash = (hash ^ (hash >> 32) ^ UInt64(byte)) &* 0x9E37_79B9_7F4A_7C15
        }
        return UInt16(hash >> 48)
    }

    func identity(_ kind: Kind, _ name: String, user: [UInt8] = []) -> RateIdentity {
        user.withUnsafeBytes { identity(kind, name, suffix: $0) }
    }

    func identity(of address: IPAddress?, in name: String) -> RateIdentity {
        let network = address?.limited
        let words = ((network?.high ?? 0).littleEndian, (network?.low ?? 0).littleEndian)
        return withUnsafeBytes(of: words) { identity(.address, name, suffix: $0) }
    }

    private func identity(_ kind: Kind, _ name: String, suffix: UnsafeRawBufferPointer) -> RateIdentity {
        var hash = begun
        let head = UInt32(truncatingIfNeeded: name.utf8.count) << 8 | UInt32(kind.rawValue)
        withUnsafeBytes(of: head.littleEndian) { hash.update($0) }
        name.withBytes { hash.update($0) }
        hash.update(suffix)
        return hash.digest.withUnsafeBytes {
            let (high, low) = $0.loadUnaligned(as: (UInt64, UInt64).self)
            var identity = RateIdentity(high: high.littleEndian, low: low.littleEndian)
            identity.owner = owner(of: name)
            return identity
        }
    }
}
