import ShardModel

/// The player directory's notes about following. Numbers in keys are 4 bytes, big-endian.
///
/// Invariant: a player has a number exactly while one of their lists isn't empty.
enum FollowNote: UInt8 {
    /// By ID: the player's `PlayerNumber`.
    case number = 0xC5
    /// By number: a `StoredPlayer`.
    case player = 0xC6
    /// A chunk of a `PackedList`.
    case chunk = 0xC7
    /// The next `PlayerNumber`, while any is in use.
    case counter = 0xC8
    /// By a number that has lost its player, but is still in lists: its `Retirement`.
    case retired = 0xC9
    /// By ID: the player's `FriendCode`.
    case code = 0xCA
    /// By code: its owner's ID.
    case codeOwner = 0xCB

    var prefix: [UInt8] { [rawValue] }

    func key(_ code: InvitationCode) -> [UInt8] { prefix + code.encoded }
    func key(_ number: UInt32) -> [UInt8] { withKey(number) { Array($0) } }

    /// Starts with a checksum, because notes are found fastest if their first bytes differ.
    func key(_ user: [UInt8]) -> [UInt8] {
        FixedWriter.with(capacity: user.count + 16) { writer in
            writer.write(rawValue)
            // FNV-1a.
            writer.write(user.reduce(0x811C_9DC5 as UInt32) { ($0 ^ UInt32($1)) &* 0x0100_0193 })
            user.withUnsafeBytes { writer.writeRun($0) }
            return Array(writer.bytes)
        }
    }

    func lead(_ number: UInt32) -> UInt64 { UInt64(rawValue) << 56 | UInt64(number) << 24 }

    @inline(__always)
    func withKey<Result>(_ number: UInt32, _ body: (Notes.Bytes) -> Result) -> Result {
        withUnsafeBytes(of: lead(number).bigEndian) { body(Notes.Bytes(rebasing: $0[..<5])) }
    }
}

/// Says where the links of a retired number go.
struct Retirement: FieldCoded {
    /// The links are dropped if this number has no player.
    let heir: UInt32
    /// Whether the heir gets only other players' blocks.
    let keepsOnlyBlocks: Bool

    static let layout = Layout(Self.init, .fixed(\.heir), .flag(\.keepsOnlyBlocks))
}

/// Stands for a player in lists, or for a member in a circle. Big-endian, so that keys are in its order.
struct PlayerNumber: ByteCoded {
    let value: UInt32

    init(_ value: UInt32) { self.value = value }
    init(endOf bytes: some BidirectionalCollection<UInt8>) {
        value = bytes.suffix(4).reduce(0) { $0 << 8 | UInt32($1) }
    }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { value = try reader.read(UInt32.self).byteSwapped }
    func write(to writer: inout ByteWriter) { writer.write(value.byteSwapped) }
}
