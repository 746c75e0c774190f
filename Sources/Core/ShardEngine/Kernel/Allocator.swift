internal import CIntrinsics

/// The memory allocator. It keeps freed memory for reuse, even after a million leaderboards have left.
package enum Allocator {
    /// Returns freed memory to the system. Blocks.
    package static func returnFreed() { intrinsic_return_freed() }
}
