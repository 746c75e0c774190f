import Leaderboards
package import StoragePorts

/// The key of a listing, which records that a piece exists. Written and removed in the same batch as the piece.
///
///     byte 0      1: belongs to a shard
///     bytes 1–2   shard
///     byte 3      0: listing
///     byte 4      the piece's kind
///     bytes 5–12  the piece's serial
///
/// RocksDB can't iterate over keys without reading the values in between. With a separate listing, finding the serials
/// of a large shard reads a few blocks instead of hundreds of megabytes. It also reveals lost pieces.
package struct PieceListingKey: Hashable {
    package let piece: CheckpointKey

    package init(_ piece: CheckpointKey) { self.piece = piece }

    package var encoded: [UInt8] { piece.encoded(as: .listing) }

    package init?(decoding bytes: [UInt8]) {
        guard let layout = KeyLayout(decoding: bytes), layout.role == .listing else { return nil }
        piece = layout.piece
    }

    /// Prefix of a shard's listing keys of one kind.
    static func prefix(_ shard: ShardID, _ kind: CheckpointKey.Kind) -> [UInt8] {
        KeyLayout.prefix(shard, .listing) + [kind.rawValue]
    }
}

/// The listing's entry for a piece.
///
///     bytes 0–3   size of the piece, without envelope
///     bytes 4–7   CRC32C of the piece's envelope
package struct PieceListing: Hashable {
    package let byteCount: UInt32
    package let checksum: UInt32

    package init(byteCount: UInt32, checksum: UInt32) {
        self.byteCount = byteCount
        self.checksum = checksum
    }

    package var encoded: [UInt8] { byteCount.bigEndianBytes + checksum.bigEndianBytes }

    package init?(decoding bytes: [UInt8]) {
        guard bytes.count == 8 else { return nil }
        byteCount = UInt32(bigEndianBytes: bytes[0..<4])
        checksum = UInt32(bigEndianBytes: bytes[4..<8])
    }
}
