internal import Glibc

/// A growing buffer with a stable address once it is complete, so that requests are sent without a copy.
package struct ByteBuilder: ~Copyable {
    package private(set) var start: UnsafeMutablePointer<UInt8>
    package private(set) var count = 0
    private var capacity: Int

    package init(capacity: Int = 4096) {
        self.capacity = capacity
        start = Self.resized(nil, to: capacity)
    }

    deinit { free(start) }

    package mutating func clear() { count = 0 }

    package mutating func append(_ text: StaticString) {
        append(text.utf8Start, text.utf8CodeUnitCount)
    }

    package mutating func append(_ bytes: [UInt8]) {
        bytes.withUnsafeBufferPointer { if let start = $0.baseAddress { append(start, $0.count) } }
    }

    package mutating func append(_ bytes: borrowing ByteBuilder) { append(bytes.start, bytes.count) }

    package mutating func append(_ bytes: UnsafePointer<UInt8>, _ byteCount: Int) {
        reserve(byteCount)
        (start + count).update(from: bytes, count: byteCount)
        count += byteCount
    }

    /// Appends a number, which isn't negative, with leading zeros up to `digits`.
    package mutating func append(number: Int, digits: Int = 1) {
        var width = 1
        var rest = number
        while rest >= 10 {
            rest /= 10
            width += 1
        }
        width = max(width, digits)
        reserve(width)
        rest = number
        for place in stride(from: width - 1, through: 0, by: -1) {
            start[count + place] = 48 + UInt8(truncatingIfNeeded: rest % 10)
            rest /= 10
        }
        count += width
    }

    package var text: String { String(decoding: UnsafeBufferPointer(start: start, count: count), as: UTF8.self) }

    private mutating func reserve(_ more: Int) {
        guard count + more > capacity else { return }
        capacity = max(capacity * 2, count + more)
        start = Self.resized(start, to: capacity)
    }

    /// `realloc` remaps the pages of a large buffer instead of copying them.
    private static func resized(_ old: UnsafeMutablePointer<UInt8>?, to capacity: Int) -> UnsafeMutablePointer<UInt8> {
        guard let memory = realloc(old, max(capacity, 1)) else { fatalError("no memory for \(capacity) bytes") }
        return memory.bindMemory(to: UInt8.self, capacity: capacity)
    }
}
