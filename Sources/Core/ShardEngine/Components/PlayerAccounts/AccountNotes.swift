import Cryptography
import Leaderboards
import ShardModel

/// The player directory's notes about sign-in. A key is this byte and 16 bytes of SHA-256, so it can outlive an
/// erasure.
enum AccountNote: UInt8 {
    /// A `PlayerAccount`, by user id. A guest who was never linked, moved or erased has none.
    case player = 0x90
    /// By a login's id: the guest whom it is linked to, or no bytes if it is a player of its own.
    case login = 0x91
    /// A `PendingTransfer`, by the digest of its code.
    case transfer = 0x92
    /// By no bytes: the oldest key of the project's device secrets.
    case signingKey = 0x93
    /// A `DeviceList`, by user id.
    case devices = 0x9E
    /// By no bytes: all of the project's `DeviceKey`s, once it has rotated.
    case deviceKeys = 0x9F
    /// `StoredBanCauses`, by a guest's id. A digest of the ban's scope follows.
    case banCauses = 0x9C

    func key(_ id: [UInt8]) -> [UInt8] { [rawValue] + Array(SHA256.digest(of: id).bytes.prefix(Self.digestByteCount)) }

    private static let digestByteCount = 16

    /// Whether there is a note of this kind for the id with this digest.
    func exists(for digest: SHA256.Digest, in notes: Notes) -> Bool {
        withUnsafeTemporaryAllocation(byteCount: 1 + Self.digestByteCount, alignment: 1) { key in
            key[0] = rawValue
            digest.withUnsafeBytes { for index in 0..<Self.digestByteCount { key[1 + index] = $0[index] } }
            return notes.value(of: UnsafeRawBufferPointer(key)) != nil
        }
    }
}

struct PlayerAccount: Hashable, FieldCoded {
    struct Link: Hashable, FieldCoded {
        /// Of the login's note.
        var key: [UInt8]
        /// Nil after the player has erased themselves.
        var login: String?

        static let layout = Layout(Self.init, .bytes(\.key), .optionalText(\.login))
    }

    var generation = 0
    var links: [Link] = []
    /// The key of the player's only `PendingTransfer`.
    var transferKey: [UInt8]?

    func note(of user: [UInt8]) -> DirectoryNote {
        DirectoryNote(AccountNote.player.key(user), self == PlayerAccount() ? nil : encoded)
    }

    static let layout = Layout(Self.init, .count(\.generation), .value(\.links), .optionalBytes(\.transferKey))
}

struct PendingTransfer: FieldCoded {
    var user: [UInt8]
    var expiresAt: Timestamp

    static let layout = Layout(Self.init, .bytes(\.user), .time(\.expiresAt))
}
