internal import CIntrinsics
internal import RankTrees
internal import Synchronization

/// The memory allocator. It keeps freed memory for reuse, even after a million leaderboards have left.
package enum Allocator {
    /// Returns freed memory to the system. Blocks.
    package static func returnFreed() { intrinsic_return_freed() }

    /// Frees some of the large tables that are no longer used. Returns how many bytes are left.
    package static func releaseRetired(byteCount: Int) -> Int { HugePages.releaseRetired(byteCount: byteCount) }

    /// A structure that is no longer used. Sendable because its holder can only release it, once.
    package final class Garbage: @unchecked Sendable {
        private var value: Any?

        fileprivate init(value: Any) { self.value = value }

        package func release() { value = nil }
    }

    /// Smaller structures are freed within about a millisecond.
    static let largeByteCount = 1 << 20

    private struct Collector { let collect: @Sendable (Garbage) -> Void }

    private static let collector = Mutex<Collector?>(nil)

    /// From now on `collect` gets large leaderboards and seasons, to release them on another thread. Their largest
    /// tables then wait for `releaseRetired`.
    package static func freeLargeStructures(with collect: @escaping @Sendable (Garbage) -> Void) {
        collector.withLock { $0 = Collector(collect: collect) }
        HugePages.keepRetired()
    }

    /// For tests, which share the collector with every node in their process.
    @TaskLocal static var willFree: (@Sendable () -> Void)?

    static func free(_ value: Any) {
        willFree?()
        collector.withLock { $0 }?.collect(Garbage(value: value))
    }
}
