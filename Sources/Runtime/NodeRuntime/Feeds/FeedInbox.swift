internal import Leaderboards
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// New records of a shared log, which the node reads anyway. The feed takes them from here instead of reading them a
/// second time.
///
/// It is bounded: a reader that is behind finds the rest in the log.
final class FeedInbox: Sendable {
    private static let byteCountMax = 32 << 20

    private struct State {
        /// Has keys only for the shards that the feed wants.
        var entries: [ShardID: [LogEntry]] = [:]
        var byteCount = 0
        var hasNews = false

        mutating func take(of id: ShardID, isWanted: Bool = true) -> [LogEntry] {
            guard let taken = entries[id] else { return [] }
            entries[id] = isWanted ? [] : nil
            byteCount -= taken.reduce(0) { $0 + $1.record.payload.count }
            return taken
        }
    }

    private let state = Mutex(State())

    /// From now on only records of these shards are kept.
    func want(_ shards: Set<ShardID>) {
        state.withLock { state in
            for id in state.entries.keys where !shards.contains(id) { _ = state.take(of: id, isWanted: false) }
            for id in shards where state.entries[id] == nil { state.entries[id] = [] }
        }
    }

    /// Takes consecutive records of a shard.
    func put(_ entries: [LogEntry], of id: ShardID) {
        state.withLock { state in
            // A claim may be this node's.
            let isWanted = state.entries[id] != nil
            if entries.contains(where: { $0.record.kind == .claim || isWanted && $0.record.kind == .data }) {
                state.hasNews = true
            }
            guard isWanted else { return }
            let byteCount = entries.reduce(0) { $0 + $1.record.payload.count }
            guard state.byteCount + byteCount <= Self.byteCountMax else {
                // A hole in the middle would be read from the log again and again.
                _ = state.take(of: id)
                return
            }
            state.entries[id]!.append(contentsOf: entries)
            state.byteCount += byteCount
        }
    }

    /// Whether more than leases came since the last call.
    func takeNews() -> Bool { state.withLock { exchange(&$0.hasNews, with: false) } }

    /// The records that came since the last call.
    func take(of id: ShardID) -> [LogEntry] { state.withLock { $0.take(of: id) } }
}
