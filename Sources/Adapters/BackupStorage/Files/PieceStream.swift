internal import CIntrinsics
package import Leaderboards
package import StoragePorts

// A shard's checkpoint as a file or an HTTP body, little-endian. First
//
//   0  8 B  magic
//   8  u32  format version (1)
//  12  u16  shard, u16 zero
//  16  u32  CRC32C of bytes 0 ..< 16, u32 zero
//
// then frames, one for each piece in any order, and one for the end:
//
//   0  u32  length of the payload
//   4  u32  CRC32C of the rest of the frame, seeded with the length
//   8  u8   the piece's kind (CheckpointKey.Kind), 255 for the end; 7 bytes zero
//  16  u64  the piece's serial; for the end: number of frames before it
//  24  the piece
//
// If the rest can't be sent, a frame of kind 254 comes instead of the end: its serial is the error's code
// (BackupError), its payload the text. Files never have it. Of several shard manifests the last one counts, since the
// node may take another checkpoint in the meantime. Pieces that it doesn't refer to are unused.
package enum PieceStream {
    static let formatVersion: UInt32 = 1
    static let magic: UInt64 = 0x4345_4950_4C52_554C  // "LURLPIEC", read as a little-endian word
    static let headerByteCount = 24
    static let frameByteCount = 24
    static let endKind: UInt8 = 255
    static let failureKind: UInt8 = 254
    /// Size limit for a piece, so that a damaged length can't make a reader allocate too much.
    package static let pieceByteCountMax = 1 << 30

    package static func header(of shard: ShardID) -> [UInt8] {
        let bytes = magic.littleEndianBytes + formatVersion.littleEndianBytes + UInt32(shard.number).littleEndianBytes
        return bytes + UInt64(checksum(bytes[...], seed: 0)).littleEndianBytes
    }

    package static func frame(_ key: CheckpointKey, _ piece: [UInt8]) -> [UInt8] {
        frame(kind: key.kind.rawValue, serial: key.serial, piece)
    }

    package static func end(after frameCount: Int) -> [UInt8] { frame(kind: endKind, serial: UInt64(frameCount), []) }

    package static func failure(_ error: any Error) -> [UInt8] {
        frame(kind: failureKind, serial: BackupError.code(of: error), Array("\(error)".utf8))
    }

    private static func frame(kind: UInt8, serial: UInt64, _ payload: [UInt8]) -> [UInt8] {
        var bytes = [UInt64(UInt32(payload.count)), UInt64(kind), serial].flatMap(\.littleEndianBytes) + payload
        bytes.replaceSubrange(4..<8, with: checksum(bytes[8...], seed: UInt32(payload.count)).littleEndianBytes)
        return bytes
    }

    static func isIntact(_ frame: ArraySlice<UInt8>) -> Bool {
        checksum(frame.dropFirst(8), seed: UInt32(frame.count - frameByteCount)) == load(frame, 4, as: UInt32.self)
    }

    static func checksum(_ bytes: ArraySlice<UInt8>, seed: UInt32) -> UInt32 {
        bytes.withUnsafeBytes { $0.baseAddress.map { intrinsic_crc32c(seed, $0, bytes.count) } ?? seed }
    }

    static func load<Value: FixedWidthInteger>(_ bytes: ArraySlice<UInt8>, _ offset: Int, as type: Value.Type) -> Value
    {
        bytes.withUnsafeBytes { Value(littleEndian: $0.loadUnaligned(fromByteOffset: offset, as: type)) }
    }
}

/// Decodes and checks a stream of pieces as its bytes arrive.
package struct PieceDecoder {
    package enum Frame: Hashable {
        /// `offset` is the piece's place in the stream.
        case piece(CheckpointKey, [UInt8], offset: Int)
        case end
    }

    private let shard: ShardID
    private var rest: ArraySlice<UInt8> = []
    /// Offset of `rest` in the stream.
    private var consumed = 0
    private var frameCount = 0
    private var hasHeader: Bool { consumed > 0 }
    package private(set) var isAtEnd = false

    package init(of shard: ShardID) { self.shard = shard }

    package mutating func feed(_ more: some Collection<UInt8>) { rest += more }

    /// The next frame. Nil if more bytes are needed.
    package mutating func next() throws(BackupError) -> Frame? {
        if isAtEnd {
            guard rest.isEmpty else { throw .damaged("there is data after the end") }
            return nil
        }
        if !hasHeader { try readHeader() }
        guard hasHeader, rest.count >= PieceStream.frameByteCount else { return nil }
        let length = Int(PieceStream.load(rest, 0, as: UInt32.self))
        guard length <= PieceStream.pieceByteCountMax else { throw .damaged("a piece has \(length) bytes") }
        guard rest.count >= PieceStream.frameByteCount + length else { return nil }
        let frame = rest.prefix(PieceStream.frameByteCount + length)
        guard PieceStream.isIntact(frame) else { throw .damaged("a piece at \(consumed) fails its checksum") }
        let serial = PieceStream.load(frame, 16, as: UInt64.self)
        let offset = consumed + PieceStream.frameByteCount
        consumed += frame.count
        rest = rest.dropFirst(frame.count)
        let kind = frame[frame.startIndex + 8]
        if kind == PieceStream.endKind {
            guard serial == frameCount else { throw .damaged("it has \(frameCount) pieces instead of \(serial)") }
            isAtEnd = true
            return .end
        }
        let payload = frame.dropFirst(PieceStream.frameByteCount)
        if kind == PieceStream.failureKind {
            throw .received(serial, of: shard, String(decoding: payload, as: UTF8.self))
        }
        guard let kind = CheckpointKey.Kind(rawValue: kind) else {
            throw .damaged("a piece has the unknown kind \(kind)")
        }
        frameCount += 1
        return .piece(CheckpointKey(kind: kind, shard: shard, serial: serial), Array(payload), offset: offset)
    }

    private mutating func readHeader() throws(BackupError) {
        guard rest.count >= PieceStream.headerByteCount else { return }
        let header = rest.prefix(PieceStream.headerByteCount)
        guard PieceStream.load(header, 0, as: UInt64.self) == PieceStream.magic,
            PieceStream.load(header, 16, as: UInt32.self) == PieceStream.checksum(header.prefix(16), seed: 0)
        else { throw .damaged("isn't a checkpoint of a shard") }
        let version = PieceStream.load(header, 8, as: UInt32.self)
        guard version == PieceStream.formatVersion else {
            throw .damaged("format \(version) is from a newer version of Laurel")
        }
        guard PieceStream.load(header, 12, as: UInt16.self) == shard.number else {
            throw .damaged("doesn't belong to shard \(shard)")
        }
        (consumed, rest) = (header.count, rest.dropFirst(header.count))
    }
}

extension FixedWidthInteger {
    var littleEndianBytes: [UInt8] { withUnsafeBytes(of: littleEndian) { Array($0) } }
}
