import Cryptography
package import Leaderboards

/// A note about a player that can expire. A player has at most one of each kind.
package struct PlayerMark: Hashable, FieldCoded {
    package enum Kind: UInt8, Sendable, CaseIterable {
        /// The player's requests are refused. `hashes` has their linked logins.
        case block
        /// `hashes` has the keyed hash of the address from which a guest signed in.
        case source
        /// The tokens of a former link have ended. `hashes` has the link, which also stands in for `user`.
        case unlink
    }

    /// Ten years.
    package static let blockSeconds = 1...315_360_000
    package static let sourceDays = 7

    package let kind: Kind
    package let user: [UInt8]
    package let since: Timestamp
    /// Nil for a permanent block.
    package let until: Timestamp?
    package var hashes: [UInt64]

    package init(_ kind: Kind, user: [UInt8], since: Timestamp, until: Timestamp?, hashes: [UInt64]) {
        (self.kind, self.user, self.since, self.until, self.hashes) = (kind, user, since, until, hashes)
    }

    package func holds(at now: Timestamp) -> Bool { until.map { now < $0 } ?? true }

    /// The first bytes of an ID's SHA-256, which is all that a self-erasure leaves of a login.
    package static func hash(of id: [UInt8]) -> UInt64 {
        id.withUnsafeBytes { SHA256.digest(of: $0) }.withUnsafeBytes { $0.loadUnaligned(as: UInt64.self).bigEndian }
    }

    package static func hash(ofLink login: [UInt8], to guest: [UInt8]) -> UInt64 { hash(of: login) ^ hash(of: guest) }

    package static let layout = Layout(
        Self.init, .enumCase(\.kind), .bytes(\.user), .time(\.since), .optionalTime(\.until),
        .list(\.hashes, of: .fixed(\.self), atMost: 64))
}

/// A project's blocks and former links, as nodes copy them.
package struct Revocations: FieldCoded {
    /// Differs after each change. 0 if there are none.
    package let revision: UInt64
    /// The stored marks in a row, so that their shard decodes none. Empty if the node has this revision.
    private let bytes: [UInt8]

    package init(revision: UInt64, bytes: [UInt8]) { (self.revision, self.bytes) = (revision, bytes) }

    package func marks() throws -> [PlayerMark] {
        try bytes.withUnsafeBytes { bytes in
            var (reader, marks) = (ByteReader(bytes), [PlayerMark]())
            while !reader.isAtEnd { marks.append(try reader.readValue()) }
            return marks
        }
    }

    package static let layout = Layout(Self.init, .fixed(\.revision), .bytes(\.bytes))
}
