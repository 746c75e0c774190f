import EventHistories
import Leaderboards
import SQLDatabases
import ShardModel
import Synchronization

/// The feed's view of the history. It notices when the database lacks records that it had before.
final class WatchedHistory: FeedReader {
    private struct State {
        /// The last record of each shard that the database is known to have.
        var records: [ShardID: UInt64]
        /// Shards that the database has forgotten altogether.
        var forgotten: Set<ShardID> = []
        var lossCount = 0
    }

    let identity: HistoryGuard
    private let store: SQLHistory
    private let state: Mutex<State>
    private let didLose: @Sendable (_ isEmpty: Bool) -> Void

    init(
        _ store: SQLHistory, _ identity: HistoryGuard, records: [Int: UInt64],
        didLose: @escaping @Sendable (_ isEmpty: Bool) -> Void
    ) {
        (self.store, self.identity) = (store, identity)
        self.didLose = didLose
        let pairs = records.map { (ShardID(UInt16(clamping: $0.key)), $0.value) }
        state = Mutex(State(records: Dictionary(pairs) { $1 }))
    }

    /// For the next start.
    var records: [Int: UInt64] {
        state.withLock { state in
            var records: [Int: UInt64] = [:]
            for id in state.forgotten.union(state.records.keys) { records[Int(id.number)] = state.records[id] ?? 0 }
            return records
        }
    }

    var lossCount: Int { state.withLock { $0.lossCount } }

    func hasForgotten(_ shard: ShardID) -> Bool { state.withLock { $0.forgotten.contains(shard) } }

    func places() async throws(FeedError) -> FeedPlaces {
        // Taken first, since the result may lack what is stored during the call.
        let before = state.withLock { $0 }
        let places = try await store.places()
        let found = places.shards.mapValues(\.number)
        let behind = before.records.filter { id, record in found[id].map { $0 < record } ?? true }
        let gaps = behind.isEmpty ? [] : try await store.gaps().filter { $0.gap.reason == .otherHistory }
        // A place goes back on purpose when the log has lost records.
        let isLoss = behind.contains { id, record in
            !gaps.contains { $0.shard == id && $0.gap.records.upperBound >= record }
        }
        state.withLock { state in
            guard state.lossCount == before.lossCount else { return }
            state.records.merge(found) { max($0, $1) }
            for id in behind.keys { state.records[id] = found[id] }
            let missing = behind.keys.filter { found[$0] == nil }
            state.forgotten.formUnion(missing)
            let isAccepted = identity.takeAcceptedLoss()
            guard isLoss else { return }
            state.lossCount += 1
            if !isAccepted { didLose(missing.count == before.records.count) }
        }
        return places
    }

    func take(_ parts: [FeedPart], upTo end: LogPosition?, at now: Timestamp) async throws(FeedError) -> Set<ShardID> {
        let taken = try await store.take(parts, upTo: end, at: now)
        state.withLock { state in
            for part in parts where taken.contains(part.shard) { state.records[part.shard] = part.place.number }
        }
        return taken
    }

    func board(_ number: UInt32, of shard: ShardID) async throws(FeedError) -> FeedBoard? {
        try await store.board(number, of: shard)
    }

    func boards(_ numbers: ClosedRange<UInt32>, of shard: ShardID) async throws(FeedError) -> [UInt32: FeedBoard] {
        try await store.boards(numbers, of: shard)
    }

    func backlogs() async throws(FeedError) -> [FeedBacklog] { try await store.backlogs() }

    func backlogNotes(of shard: ShardID) async throws(FeedError) -> [BacklogNote] {
        try await store.backlogNotes(of: shard)
    }
}
