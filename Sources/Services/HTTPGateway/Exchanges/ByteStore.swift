import Glibc

/// Growable bytes with one owner, so that appending needs no uniqueness check.
struct ByteStore: ~Copyable {
    private var start: UnsafeMutableRawPointer
    private var capacity = Self.initialCapacity
    private(set) var count = 0

    private static var initialCapacity: Int { 512 }

    init() { start = .allocate(byteCount: Self.initialCapacity, alignment: 1) }

    deinit { start.deallocate() }

    /// Valid until the next change.
    var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: start, count: count) }

    mutating func removeAll(keepingAtMost byteCount: Int) {
        count = 0
        if capacity > byteCount { resize(to: Self.initialCapacity) }
    }

    @inline(__always)
    mutating func append(_ bytes: UnsafeRawBufferPointer) {
        guard let source = bytes.baseAddress else { return }
        if capacity &- count < bytes.count { resize(to: max(2 * capacity, count + bytes.count)) }
        (start + count).copyMemory(from: source, byteCount: bytes.count)
        count &+= bytes.count
    }

    @inline(__always)
    mutating func append(_ text: StaticString) { append(text.bytes) }

    mutating func append(text: String) {
        var text = text
        text.withUTF8 { append(UnsafeRawBufferPointer($0)) }
    }

    mutating func append(decimal number: Int) {
        if number < 0 { append("-") }
        withUnsafeTemporaryAllocation(byteCount: 20, alignment: 1) { digits in
            var (rest, first) = (number.magnitude, 20)
            repeat {
                first -= 1
                digits[first] = UInt8(ascii: "0") + UInt8(rest % 10)
                rest /= 10
            } while rest > 0
            append(UnsafeRawBufferPointer(rebasing: digits[first..<20]))
        }
    }

    @inline(never)
    private mutating func resize(to byteCount: Int) {
        let other = UnsafeMutableRawPointer.allocate(byteCount: byteCount, alignment: 1)
        other.copyMemory(from: start, byteCount: count)
        start.deallocate()
        (start, capacity) = (other, byteCount)
    }
}

extension StaticString {
    @inline(__always)
    var bytes: UnsafeRawBufferPointer { UnsafeRawBufferPointer(start: utf8Start, count: utf8CodeUnitCount) }
}

extension UnsafeRawBufferPointer {
    var text: String { String(decoding: self, as: UTF8.self) }

    /// The offset of the first such byte, or `count`.
    @inline(__always)
    func offset(of character: Unicode.Scalar) -> Int {
        guard let baseAddress, let found = memchr(baseAddress, Int32(character.value), count) else { return count }
        return UnsafeRawPointer(found) - baseAddress
    }

    @inline(__always)
    func begins(with text: StaticString) -> Bool {
        count >= text.utf8CodeUnitCount && memcmp(baseAddress!, text.utf8Start, text.utf8CodeUnitCount) == 0
    }

    @inline(__always)
    func equals(_ text: StaticString) -> Bool { count == text.utf8CodeUnitCount && begins(with: text) }

    func equals(text: String) -> Bool {
        var text = text
        return text.withUTF8 { $0.count == count && (isEmpty || memcmp($0.baseAddress!, baseAddress!, count) == 0) }
    }

    /// Ignores the case. Precondition: these bytes have no control characters, and `lowercase` has only letters, spaces
    /// and hyphens.
    @inline(__always)
    func matches(_ lowercase: StaticString) -> Bool {
        let other = lowercase.bytes
        guard count == other.count else { return false }
        var index = 0
        while index + 8 <= other.count {
            guard word(at: index) | 0x2020_2020_2020_2020 == other.word(at: index) else { return false }
            index += 8
        }
        while index < other.count, self[index] | 0x20 == other[index] { index += 1 }
        return index == other.count
    }

    @inline(__always)
    private func word(at offset: Int) -> UInt64 {
        UInt64(littleEndian: loadUnaligned(fromByteOffset: offset, as: UInt64.self))
    }
}
