internal import Leaderboards
package import NIOCore
internal import Synchronization

// What a watchdog asks. None of it waits for a shard.
extension Node {
    package func shardNumbers(on loop: any EventLoop) -> [Int] {
        environment.table.all.filter { $0.eventLoop === loop }.map { Int($0.id.number) }
    }

    /// Whether a shard is applying its log again, as after a full disk. One record may load a leaderboard of any size.
    package var isReplayingLog: Bool { environment.replays.count.load(ordering: .relaxed) > 0 }
}

/// Counts the threads that are applying records for a recovery.
final class RunningReplays: Sendable {
    fileprivate let count = Atomic(0)

    func begin() { count.add(1, ordering: .relaxed) }
    func end() { count.subtract(1, ordering: .relaxed) }
}
