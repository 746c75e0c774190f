internal import CIntrinsics

// A group is what one write contains: a header, then records in the layout of `LogRecord+Codec`. Little-endian.
//
//   0  u32  magic
//   4  u32  CRC32C of bytes 8 ..< 40, seeded with log id and segment number
//   8  u64  position of this header
//  16  u64  durable end: everything below this position was durable when the group was made
//  24  u32  length of the records, a multiple of 8
//  28  u32  number of records; in an end, the log's digest (`LogDigest`) or 0
//  32  u32  CRC32C of the records, seeded the same
//  36  u32  kind: 1 records, 2 end of a run

/// The header of a group. A group is valid or torn as a whole.
///
/// **How to tell a torn tail from damage.** A group is written only after the previous one was synced, so at any time
/// at most one group, the last, isn't durable. A power cut may keep some of its sectors and lose others, but the group
/// validates only if all of it is there. So if there is no valid group at a position:
///
/// - A valid header further on, with a durable end above that position, can only have been written after the missing
///   group was synced. Its records were acknowledged. This is damage, and the log refuses to open.
/// - Without such a header, the group was the last one and its sync hadn't returned. None of its records was
///   acknowledged. This is a torn tail, which is dropped.
///
/// The second case can't exclude damage to the last group of a log that wasn't closed, so a torn tail is always
/// reported. A closed log ends with an empty group that proves where it ended, so there such damage is detected.
struct GroupHeader: Hashable {
    static let magic: UInt32 = 0x5052_474C  // "LGRP"
    static let byteCount = 40

    /// Numbers are never reused.
    enum Kind: UInt32 {
        case records = 1
        /// Written when the log is closed: everything below is durable. The next opening overwrites it.
        case end = 2
    }

    var position: UInt64
    var durableEnd: UInt64
    var bodyByteCount: Int
    var recordCount: Int
    var bodyChecksum: UInt32
    var kind: Kind

    var byteCount: Int { Self.byteCount + bodyByteCount }
    var end: UInt64 { position + UInt64(byteCount) }

    /// The group that closes a log. It has no body.
    static func closing(at position: UInt64, _ digest: LogDigest, seed: UInt32) -> GroupHeader {
        GroupHeader(
            position: position, durableEnd: position, bodyByteCount: 0, recordCount: digest.stored, bodyChecksum: seed,
            kind: .end)
    }

    /// Writes a group without a body.
    func write(to file: any LogFile, of segment: SegmentHeader) throws(SystemError) {
        let bytes = UnsafeMutableRawBufferPointer.allocate(byteCount: Self.byteCount, alignment: 8)
        defer { unsafe bytes.deallocate() }
        unsafe encode(into: bytes, seed: segment.groupSeed)
        try unsafe file.writeAll(UnsafeRawBufferPointer(bytes), at: segment.offset(of: position))
    }

    func encode(into bytes: UnsafeMutableRawBufferPointer, seed: UInt32) {
        unsafe bytes.store(Self.magic, at: 0)
        unsafe bytes.store(position, at: 8)
        unsafe bytes.store(durableEnd, at: 16)
        unsafe bytes.store(UInt32(bodyByteCount), at: 24)
        unsafe bytes.store(UInt32(recordCount), at: 28)
        unsafe bytes.store(bodyChecksum, at: 32)
        unsafe bytes.store(kind.rawValue, at: 36)
        unsafe bytes.store(Self.checksum(UnsafeRawBufferPointer(bytes), seed: seed), at: 4)
    }

    /// The header at the start of `bytes`, or nil if it isn't valid. The caller must compare its position. With
    /// `isVerified` false, the checksum is ignored.
    static func decode(_ bytes: UnsafeRawBufferPointer, seed: UInt32, isVerified: Bool = true) -> GroupHeader? {
        guard unsafe bytes.halfWord(at: 0) == magic else { return nil }
        guard unsafe !isVerified || bytes.halfWord(at: 4) == checksum(bytes, seed: seed) else { return nil }
        guard let kind = unsafe Kind(rawValue: bytes.halfWord(at: 36)) else { return nil }
        return unsafe GroupHeader(
            position: bytes.word(at: 8), durableEnd: bytes.word(at: 16), bodyByteCount: Int(bytes.halfWord(at: 24)),
            recordCount: Int(bytes.halfWord(at: 28)), bodyChecksum: bytes.halfWord(at: 32), kind: kind)
    }

    static func bodyChecksum(_ body: UnsafeRawBufferPointer, seed: UInt32) -> UInt32 {
        guard let start = body.baseAddress else { return seed }
        return unsafe intrinsic_crc32c(seed, start, body.count)
    }

    private static func checksum(_ bytes: UnsafeRawBufferPointer, seed: UInt32) -> UInt32 {
        unsafe intrinsic_crc32c(seed, bytes.baseAddress! + 8, byteCount - 8)
    }
}
