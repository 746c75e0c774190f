import CIntrinsics
import Glibc

/// Memory in huge pages (2 MiB) if the system has them. Saves a page walk on nearly every access of a large table, and
/// 511 of 512 page faults.
///
/// A node frees them gradually. A virtual machine may report free pages to its host, and its disk waits meanwhile.
package enum HugePages {
    static let byteCount = 2 << 20

    /// Allocates memory for a large table. Release it with `retire` or `deallocate`.
    package static func allocate(byteCount: Int) -> UnsafeMutableRawPointer {
        guard byteCount >= Self.byteCount else { return .allocate(byteCount: max(byteCount, 1), alignment: 64) }
        // So that retired memory doesn't add to the peak.
        _ = releaseRetired(byteCount: byteCount)
        let memory = UnsafeMutableRawPointer.allocate(byteCount: byteCount, alignment: Self.byteCount)
        // Only a hint: without huge pages everything works, but about 20% slower.
        _ = unsafe madvise(memory, byteCount, MADV_HUGEPAGE)
        return unsafe memory
    }

    /// Frees memory, now or later. Precondition: from 2 MiB on, `allocate` has returned it for this size.
    package static func retire(_ memory: UnsafeMutableRawPointer, byteCount: Int) {
        guard byteCount >= Self.byteCount else { return unsafe memory.deallocate() }
        unsafe intrinsic_retired_add(intrinsic_retired_shared(), memory, byteCount)
    }

    /// From now on, retired memory waits for `releaseRetired`.
    package static func keepRetired() { unsafe intrinsic_retired_enable(intrinsic_retired_shared()) }

    /// Returns how many bytes are left.
    package static func releaseRetired(byteCount: Int) -> Int {
        unsafe intrinsic_retired_release(intrinsic_retired_shared(), byteCount)
    }
}
