/// A player's display name: run user, run name.
package struct Profile: ByteCoded, Hashable {
    package var user: [UInt8]
    package var name: String

    package init(user: [UInt8], name: String) { (self.user, self.name) = (user, name) }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(user)
        writer.writeRun(name)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(user: try reader.readArray(), name: try reader.readString())
    }

    /// A fast hash by which caches know a user. It is the same on all nodes, and a collision only costs a cache miss.
    package static func cacheKey(of user: [UInt8]) -> UInt64 {
        user.withUnsafeBytes { bytes in
            var (state, offset) = (UInt64(bytes.count), 0)
            while offset < bytes.count {
                var word: UInt64 = 0
                if bytes.count >= 8 {
                    let start = min(offset, bytes.count - 8)
                    word = UInt64(littleEndian: bytes.loadUnaligned(fromByteOffset: start, as: UInt64.self))
                } else {
                    for byte in bytes { word = word << 8 | UInt64(byte) }
                }
                let product = (state ^ word).multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
                (state, offset) = (product.high ^ product.low, offset + 8)
            }
            return state
        }
    }
}

/// Where a new name comes from.
package enum NameSource: UInt8, Sendable {
    case profile
    /// A score's metadata, which never replaces a name from another source, or one that was reset.
    case metadata
    /// Undoes all resets of the player's name.
    case moderator
}

/// The result of setting a name: u8.
package enum NamingOutcome: UInt8, ByteCodedCase {
    case done, taken
    /// A moderator has reset this name of this player.
    case barred
    /// The name is from metadata, and the profile takes precedence.
    case overridden
    /// The name has a blocked word.
    case blocked
}

/// Names, and what a cache of names must drop. Between nodes: the properties in order.
package struct NameLookup: ByteCoded {
    /// The hash of the player directory's notes, which means the same on every replica and after a restore.
    package var revision = ContentHash.zero
    /// Whether any player of the project has a name.
    package var hasNames = false
    /// The cache keys of those who were renamed since the caller's revision. Nil if that is unknown.
    package var renamed: [UInt64]?
    package var profiles: [Profile] = []

    package init() {}

    package func write(to writer: inout ByteWriter) {
        revision.write(to: &writer)
        writer.write(flag: hasNames)
        writer.writeOptional(count: renamed?.count)
        for key in renamed ?? [] { writer.write(key) }
        profiles.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        revision = try ContentHash(from: &reader)
        hasNames = try reader.readFlag()
        if let count = try reader.readOptionalCount() {
            var keys: [UInt64] = []
            for _ in 0..<count { keys.append(try reader.read()) }
            renamed = keys
        }
        profiles = try reader.readValue()
    }
}

/// Everything that the player directory's profile says about a player.
package struct ProfileData: Hashable, FieldCoded {
    package var name: String?
    /// How many reset names the player can't use again.
    package var resetCount = 0

    package init() {}

    package static let layout = Layout(Self.init).then(.optionalText(\.name), .count(\.resetCount))
}
