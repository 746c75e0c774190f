internal import Glibc

extension UnsafeRawBufferPointer {
    func part(_ range: Range<Int>) -> UnsafeRawBufferPointer { UnsafeRawBufferPointer(rebasing: self[range]) }

    func offset(of byte: UInt8) -> Int? {
        guard let baseAddress, let found = memchr(baseAddress, Int32(byte), count) else { return nil }
        return UnsafeRawPointer(found) - baseAddress
    }

    func hasPrefix(_ other: UnsafeRawBufferPointer) -> Bool {
        other.isEmpty || count >= other.count && memcmp(baseAddress!, other.baseAddress!, other.count) == 0
    }

    func equals(_ other: UnsafeRawBufferPointer) -> Bool { count == other.count && hasPrefix(other) }
    func equals(_ text: String) -> Bool { text.withBytes { equals($0) } }
}

extension String {
    @inline(__always)
    func withBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        var text = self
        return text.withUTF8 { body(UnsafeRawBufferPointer($0)) }
    }
}

extension String? {
    func withOptionalBytes<Result>(_ body: (UnsafeRawBufferPointer?) -> Result) -> Result {
        guard let text = self else { return body(nil) }
        return text.withBytes(body)
    }
}

extension Collection<UInt8> {
    @inlinable @inline(__always)
    func withBytes<Result>(_ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        withContiguousStorageIfAvailable { body(UnsafeRawBufferPointer($0)) } ?? Array(self).withUnsafeBytes(body)
    }
}
