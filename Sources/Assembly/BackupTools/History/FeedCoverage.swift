import EventHistories
import Leaderboards
import SQLDatabases
import ShardModel

/// The records that a history has taken: those up to each shard's place, except for the scores of backlogs.
struct FeedCoverage: Sendable {
    let places: [ShardID: ShardPoint]
    let backlogs: [ShardID: [FeedBacklog]]

    init(of history: SQLHistory) async throws {
        places = try await history.restoredPlaces().shards
        backlogs = Dictionary(grouping: try await history.backlogs(), by: \.shard)
    }

    func place(of shard: ShardID) -> ShardPoint { places[shard] ?? .start }

    /// The first record of which anything is missing.
    func next(in shard: ShardID) -> UInt64 {
        (backlogs[shard] ?? []).map(\.next).reduce(place(of: shard).number + 1, min)
    }

    /// The projects whose scores in a record are missing. Nil if the whole record is.
    func deferredProjects(in record: LogRecord) -> Set<String>? {
        guard record.number <= place(of: record.shard).number else { return nil }
        let open = (backlogs[record.shard] ?? []).filter { $0.next <= record.number && record.number <= $0.last }
        return Set(open.map(\.project))
    }
}
