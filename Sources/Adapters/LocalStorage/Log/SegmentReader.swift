internal import Glibc

/// Reads the groups of one segment with large reads. Must be used on one thread.
@safe final class SegmentReader {
    /// A valid group. Its body stays valid until the next call of the reader.
    @safe struct Group {
        let header: GroupHeader
        let offset: Int
        let body: UnsafeRawBufferPointer
        let isVerified: Bool

        /// Header and body.
        var wholeBytes: UnsafeRawBufferPointer {
            unsafe UnsafeRawBufferPointer(
                start: body.baseAddress! - GroupHeader.byteCount, count: body.count + GroupHeader.byteCount)
        }
    }

    private let file: any LogFile
    private let header: SegmentHeader
    private let seed: UInt32
    private let isVerified: Bool
    private var window: UnsafeMutableRawBufferPointer
    private var windowOffset = 0
    private var windowByteCount = 0

    init(_ file: any LogFile, _ header: SegmentHeader, windowByteCount: Int = 256 << 10, isVerified: Bool = true) {
        self.file = file
        self.header = header
        self.isVerified = isVerified
        seed = header.groupSeed
        unsafe window = .allocate(byteCount: windowByteCount, alignment: 4096)
    }

    deinit { unsafe window.deallocate() }

    /// The group at `offset`. Nil if it isn't complete and valid.
    func group(at offset: Int) throws(SystemError) -> Group? {
        guard let header = try groupHeader(at: offset) else { return nil }
        guard offset + header.byteCount <= self.header.fileByteCount else { return nil }
        guard let bytes = try unsafe bytes(at: offset, count: header.byteCount) else { return nil }
        let body = unsafe UnsafeRawBufferPointer(rebasing: bytes[GroupHeader.byteCount...])
        guard unsafe !isVerified || GroupHeader.bodyChecksum(body, seed: seed) == header.bodyChecksum else {
            return nil
        }
        return unsafe Group(header: header, offset: offset, body: body, isVerified: isVerified)
    }

    /// The header at `offset`. Nil if it is invalid or names another position. The group's content may be torn.
    func groupHeader(at offset: Int) throws(SystemError) -> GroupHeader? {
        guard let bytes = try unsafe bytes(at: offset, count: GroupHeader.byteCount) else { return nil }
        let header = unsafe GroupHeader.decode(bytes, seed: seed, isVerified: isVerified)
        return header?.position == self.header.position(at: offset) ? header : nil
    }

    /// Whether there is any valid header. For a segment whose first position isn't known.
    func hasGroupHeader() throws(SystemError) -> Bool {
        try firstGroupOffset(from: SegmentHeader.byteCount) { _, _ in true } != nil
    }

    /// The offset of the first valid and wanted header from `offset` on. Checks every 8 bytes.
    func firstGroupOffset(from offset: Int, where isWanted: (Int, GroupHeader) -> Bool) throws(SystemError) -> Int? {
        var offset = offset
        while let bytes = unsafe try longestRun(at: offset), bytes.count >= GroupHeader.byteCount {
            let last = bytes.count - GroupHeader.byteCount
            var step = 0
            while step <= last {
                if unsafe bytes.hasBlockWithoutMagic(at: step) {
                    unsafe step += UnsafeRawBufferPointer.blockByteCount
                    continue
                }
                let candidate = unsafe UnsafeRawBufferPointer(rebasing: bytes[step...])
                if let header = unsafe GroupHeader.decode(candidate, seed: seed), isWanted(offset + step, header) {
                    return offset + step
                }
                step += 8
            }
            offset += step
        }
        return nil
    }

    /// Whether there are only zeros from `offset` on.
    func isBlank(from offset: Int) throws(SystemError) -> Bool {
        var offset = offset
        while let bytes = unsafe try longestRun(at: offset), let start = bytes.baseAddress {
            guard unsafe bytes[0] == 0, unsafe memcmp(start, start + 1, bytes.count - 1) == 0 else { return false }
            offset += bytes.count
        }
        return true
    }

    /// The end of the last non-zero word from `offset` on, or `offset` if there is none.
    func endOfContent(from offset: Int) throws(SystemError) -> Int {
        var offset = offset
        var end = offset
        while let bytes = unsafe try longestRun(at: offset), bytes.count >= 8 {
            var step = 0
            while step + 8 <= bytes.count {
                if unsafe bytes.hasBlankBlock(at: step) {
                    unsafe step += UnsafeRawBufferPointer.blockByteCount
                    continue
                }
                if unsafe bytes.word(at: step) != 0 { end = offset + step + 8 }
                step += 8
            }
            offset += step
        }
        return end
    }

    /// `count` bytes, or nil if the file ends before.
    private func bytes(at offset: Int, count: Int) throws(SystemError) -> UnsafeRawBufferPointer? {
        if offset < windowOffset || offset + count > windowOffset + windowByteCount {
            try fill(from: offset, atLeast: count)
            guard windowByteCount >= count else { return nil }
        }
        let start = offset - windowOffset
        return unsafe UnsafeRawBufferPointer(rebasing: window[start..<start + count])
    }

    /// The bytes of the window from `offset` on, after reading if necessary. Nil at the end of the file.
    private func longestRun(at offset: Int) throws(SystemError) -> UnsafeRawBufferPointer? {
        if offset < windowOffset || offset + GroupHeader.byteCount > windowOffset + windowByteCount {
            unsafe try fill(from: offset, atLeast: window.count)
            guard windowByteCount > 0 else { return nil }
        }
        return unsafe UnsafeRawBufferPointer(rebasing: window[(offset - windowOffset)..<windowByteCount])
    }

    private func fill(from offset: Int, atLeast count: Int) throws(SystemError) {
        if unsafe count > window.count {
            unsafe window.deallocate()
            unsafe window = .allocate(byteCount: count, alignment: 4096)
        }
        windowOffset = offset
        windowByteCount = 0
        windowByteCount = try unsafe file.readAll(into: window, at: offset)
    }
}

extension UnsafeRawBufferPointer {
    fileprivate static let blockByteCount = 4096

    /// Whether a block begins here in which no group can start. The loop has no branch, so that it's vectorised.
    fileprivate func hasBlockWithoutMagic(at offset: Int) -> Bool {
        guard offset % 512 == 0, unsafe count - offset >= Self.blockByteCount else { return false }
        let start = unsafe baseAddress! + offset
        var matches: UInt32 = 0
        for index in unsafe 0..<Self.blockByteCount / 4 {
            let word = unsafe start.loadUnaligned(fromByteOffset: index &* 4, as: UInt32.self)
            matches &+= word == GroupHeader.magic.littleEndian ? 1 : 0
        }
        return matches == 0
    }

    /// Whether a block of zeros begins here. Lets scans skip the unused part of a segment quickly.
    fileprivate func hasBlankBlock(at offset: Int) -> Bool {
        guard offset % 512 == 0, unsafe count - offset >= Self.blockByteCount, unsafe self[offset] == 0 else {
            return false
        }
        let start = unsafe baseAddress! + offset
        return unsafe memcmp(start, start + 1, Self.blockByteCount - 1) == 0
    }
}
