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
///
/// `hasNames` is bit 0 of a byte, `hasAnonymous` bit 1, and bit 2 says that `details` follow. Older nodes know only bit 0,
/// and no profile has details while they run.
package struct NameLookup: ByteCoded {
    /// The hash of the player directory's notes, which means the same on every replica and after a restore.
    package var revision = ContentHash.zero
    /// Whether any player of the project has a name or details.
    package var hasNames = false
    package var hasAnonymous = false
    /// The cache keys of those who were renamed since the caller's revision. Nil if that is unknown.
    package var renamed: [UInt64]?
    package var profiles: [Profile] = []
    package var details: [(user: [UInt8], details: ProfileDetails)] = []

    package init() {}

    package func add(to appearances: inout [[UInt8]: Appearance]) {
        for profile in profiles { appearances[profile.user] = Appearance(name: profile.name) }
        for (user, details) in details { appearances[user, default: Appearance()].details = details }
    }

    package func write(to writer: inout ByteWriter) {
        revision.write(to: &writer)
        writer.write(UInt8(hasNames ? 1 : 0) | UInt8(hasAnonymous ? 2 : 0) | UInt8(details.isEmpty ? 0 : 4))
        writer.writeOptional(count: renamed?.count)
        for key in renamed ?? [] { writer.write(key) }
        profiles.write(to: &writer)
        if details.isEmpty { return }
        details.map(\.details.fields).write(to: &writer)
        for (user, _) in details { writer.writeRun(user) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        revision = try ContentHash(from: &reader)
        let flags: UInt8 = try reader.read()
        guard flags < 8 else { throw .invalid("flags") }
        (hasNames, hasAnonymous) = (flags & 1 != 0, flags & 2 != 0)
        if let count = try reader.readOptionalCount() {
            var keys: [UInt64] = []
            for _ in 0..<count { keys.append(try reader.read()) }
            renamed = keys
        }
        profiles = try reader.readValue()
        let all: [ProfileFields] = flags & 4 == 0 ? [] : try reader.readValue()
        for fields in all { details.append((try reader.readArray(), ProfileDetails(fields))) }
    }
}

/// A player's name and its moderation.
package struct ProfileData: Hashable, FieldCoded {
    package var name: String?
    /// How many reset names the player can't use again.
    package var resetCount = 0

    package init() {}

    package static let layout = Layout(Self.init).then(.optionalText(\.name), .count(\.resetCount))
}
