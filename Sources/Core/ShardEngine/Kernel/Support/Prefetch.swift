internal import CIntrinsics

/// Asks the processor for memory that will soon be used. Reads nothing, so any address is allowed.
@usableFromInline package enum Prefetch {
    @usableFromInline package static func bytes(at start: UnsafeRawPointer?, count: Int = 1) {
        var line = UInt(bitPattern: start) & ~63
        let end = UInt(bitPattern: start) &+ UInt(truncatingIfNeeded: count)
        repeat {
            intrinsic_prefetch(UnsafeRawPointer(bitPattern: line))
            line &+= 64
        } while line < end
    }

    /// The start of an object.
    @inlinable package static func object(_ object: ObjectIdentifier, byteCount: Int = 64) {
        bytes(at: UnsafeRawPointer(bitPattern: UInt(bitPattern: object)), count: byteCount)
    }

    /// The start of a stored property.
    @inlinable @inline(__always)
    package static func property<Value: ~Copyable>(_ value: inout Value) {
        withUnsafeMutablePointer(to: &value) { bytes(at: $0, count: min(MemoryLayout<Value>.size, 128)) }
    }

    /// The object that a property's first word refers to, if it does.
    @inlinable @inline(__always)
    package static func storage<Value>(of value: inout Value, byteCount: Int = 64) {
        bytes(at: withUnsafeMutableBytes(of: &value) { $0.load(as: UnsafeRawPointer?.self) }, count: byteCount)
    }

    /// The addresses of an array's header and of some elements.
    ///
    /// Compute them first and fetch afterwards. The compiler retains an array that is borrowed during a prefetch, and
    /// that waits for the very memory.
    struct Elements {
        private let header: UnsafeRawPointer
        private let offset: Int
        private let byteCount: Int

        @inline(__always)
        init<Element>(of array: [Element], from index: Int = 0, count: Int) {
            header = unsafeBitCast(array, to: UnsafeRawPointer.self)
            offset = 32 &+ index &* MemoryLayout<Element>.stride
            byteCount = count &* MemoryLayout<Element>.stride
        }

        @inline(__always)
        func fetch() {
            bytes(at: header, count: 32)
            bytes(at: header + offset, count: byteCount)
        }
    }
}
