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

    /// An array's header and some elements. Asking the array for their address would wait for the header.
    @inlinable @inline(__always)
    package static func elements<Element>(of array: [Element], from index: Int = 0, count: Int = 1) {
        let (header, stride) = (unsafeBitCast(array, to: UnsafeRawPointer.self), MemoryLayout<Element>.stride)
        bytes(at: header, count: 32)
        bytes(at: header + (32 &+ index &* stride), count: count &* stride)
    }
}
