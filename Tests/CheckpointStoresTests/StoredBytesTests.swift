import Leaderboards
import LocalStorage
import PortConformance
import StoragePorts
import Testing

/// Stored data stays readable for ever, so these bytes must not change.
struct StoredBytesTests {
    private let shard = ShardID(0x0102)
    private let serial: UInt64 = 0x1122_3344_5566_7788

    private func encoded(_ kind: CheckpointKey.Kind, shard: ShardID, serial: UInt64) -> [UInt8] {
        CheckpointKey(kind: kind, shard: shard, serial: serial).encodedPieceKey
    }

    @Test func `Keys have the bytes they always had`() {
        func hex(_ bytes: [UInt8]) -> String {
            bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
        }
        #expect(
            hex(encoded(.shardManifest, shard: shard, serial: serial)) == "010102" + "01" + "01" + "1122334455667788")
        #expect(
            hex(encoded(.leaderboardManifest, shard: shard, serial: 1)) == "010102" + "01" + "02" + "0000000000000001")
        #expect(hex(encoded(.entryChunk, shard: shard, serial: serial)) == "010102" + "01" + "03" + "1122334455667788")
        #expect(
            hex(encoded(.memberChunk, shard: ShardID(0), serial: .max)) == "010000" + "01" + "04" + "ffffffffffffffff")
        let listed = CheckpointKey(kind: .entryChunk, shard: shard, serial: serial)
        #expect(hex(PieceListingKey(listed).encoded) == "010102" + "00" + "03" + "1122334455667788")
        #expect(hex(PieceListing(byteCount: 32_768, checksum: 0xA1B2_C3D4).encoded) == "00008000a1b2c3d4")
        #expect(hex(StoreVersionKey.encoded) == "0000")
    }

    @Test func `An envelope has the bytes it always had`() {
        let header = Envelope.header(
            key: encoded(.entryChunk, shard: shard, serial: serial), bytes: Array("laurel".utf8))
        #expect(header == [1, 0, 0, 0] + goldenChecksum)
    }

    /// CRC32C of the 13 key bytes, 01 00 00 00 and "laurel", computed with another implementation.
    private let goldenChecksum: [UInt8] = [0x4A, 0x79, 0xDB, 0xD3]

    @Test(arguments: [ShardID(0), ShardID(255), ShardID(256), ShardID(.max)], [0, 255, 256, 1 << 40, UInt64.max])
    func `Keys decode to what was encoded, and only as their own kind`(_ shard: ShardID, _ serial: UInt64) {
        for kind in CheckpointKey.Kind.allCases {
            let key = CheckpointKey(kind: kind, shard: shard, serial: serial)
            #expect(CheckpointKey(decodingPieceKey: key.encodedPieceKey) == key)
            #expect(CheckpointKey(decodingPieceKey: key.encodedPieceKey + [0]) == nil)
            #expect(CheckpointKey(decodingPieceKey: Array(key.encodedPieceKey.dropLast())) == nil)
            let listing = PieceListingKey(key)
            #expect(PieceListingKey(decoding: listing.encoded) == listing)
            #expect(PieceListingKey(decoding: key.encodedPieceKey) == nil)
            #expect(CheckpointKey(decodingPieceKey: listing.encoded) == nil)
        }
    }

    @Test func `The order of the bytes is the order of shard and serial`() {
        let keys = [(0, 9), (1, 0), (1, 255), (1, 256), (255, 1), (256, 0), (256, UInt64.max)]
            .map { encoded(.entryChunk, shard: ShardID($0.0), serial: $0.1) }
        #expect(zip(keys, keys.dropFirst()).allSatisfy { $0.lexicographicallyPrecedes($1) })
    }

    @Test func `Any flipped bit of an envelope, its value or its key is noticed`() throws {
        let key = encoded(.entryChunk, shard: shard, serial: serial)
        let value = CheckpointStoreConformance.bytes(seed: 7, count: 40)
        let stored = Envelope.header(key: key, bytes: value) + value
        func open(_ stored: [UInt8], _ key: [UInt8]) throws -> [UInt8] {
            try stored.withUnsafeBytes { [UInt8](try Envelope.open($0, key: key)) }
        }
        #expect(try open(stored, key) == value)
        for bit in 0..<(stored.count * 8) {
            var flipped = stored
            flipped[bit / 8] ^= 1 << (bit % 8)
            guard case .corrupted = try refusal({ _ = try open(flipped, key) }) else {
                Issue.record("bit \(bit) flipped unnoticed")
                continue
            }
        }
        for bit in 0..<(key.count * 8) {
            var other = key
            other[bit / 8] ^= 1 << (bit % 8)
            #expect(try refusal { _ = try open(stored, other) } != nil)
        }
        for count in 0..<stored.count {
            #expect(try refusal { _ = try open(Array(stored.prefix(count)), key) } != nil)
        }
    }

    @Test func `An envelope of a newer Laurel is told from a damaged one`() throws {
        let key = encoded(.entryChunk, shard: shard, serial: serial)
        let stored = Envelope.header(key: key, bytes: [1, 2], version: 2) + [1, 2]
        let error = try refusal { _ = try stored.withUnsafeBytes { try Envelope.open($0, key: key).count } }
        #expect(error == .unknownVersion(2))
    }
}
