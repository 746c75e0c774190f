import Leaderboards
package import StoragePorts

/// The common layout of the keys of pieces and of their listing.
///
///     byte 0      space: 1, all that belongs to shards (0: the store itself, see `StoreVersionKey`)
///     bytes 1–2   shard
///     byte 3      role: 0 listing, 1 piece
///     byte 4      kind
///     bytes 5–12  serial
///
/// Numbers are big-endian, so that RocksDB's byte order is numeric order and the data of one shard lies together. So a
/// compaction after one shard's commit doesn't touch the files of other shards.
struct KeyLayout {
    enum Role: UInt8 {
        case listing = 0
        case piece = 1
    }

    static let space: UInt8 = 1
    static let byteCount = 13

    let role: Role
    let piece: CheckpointKey

    init?(decoding bytes: [UInt8]) {
        guard bytes.count == Self.byteCount, bytes[0] == Self.space,
            let role = Role(rawValue: bytes[3]), let kind = CheckpointKey.Kind(rawValue: bytes[4])
        else { return nil }
        self.role = role
        let shard = ShardID(UInt16(bigEndianBytes: bytes[1..<3]))
        piece = CheckpointKey(kind: kind, shard: shard, serial: UInt64(bigEndianBytes: bytes[5..<13]))
    }

    /// Prefix of all keys of a shard.
    static func prefix(_ shard: ShardID) -> [UInt8] { [space] + shard.number.bigEndianBytes }

    static func prefix(_ shard: ShardID, _ role: Role) -> [UInt8] { prefix(shard) + [role.rawValue] }
}

extension CheckpointKey {
    /// The key of the piece's bytes.
    package var encodedPieceKey: [UInt8] { encoded(as: .piece) }

    package init?(decodingPieceKey bytes: [UInt8]) {
        guard let layout = KeyLayout(decoding: bytes), layout.role == .piece else { return nil }
        self = layout.piece
    }

    func encoded(as role: KeyLayout.Role) -> [UInt8] {
        KeyLayout.prefix(shard, role) + [kind.rawValue] + serial.bigEndianBytes
    }
}

extension FixedWidthInteger where Self: UnsignedInteger {
    var bigEndianBytes: [UInt8] {
        stride(from: Self.bitWidth - 8, through: 0, by: -8).map { UInt8(truncatingIfNeeded: self >> $0) }
    }

    init(bigEndianBytes bytes: some Sequence<UInt8>) {
        self = bytes.reduce(0) { $0 << 8 | Self($1) }
    }
}
