internal import EventHistories
internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// The records that a log still has from a position on: one shard's in a shared log, and all in a node's own.
///
/// It passes over records that were cut, and ends at a damaged one.
struct LogScan {
    private let shard: ShardID
    private let environment: ShardEnvironment
    private var position: LogPosition
    private var iterator: AnyEntriesIterator?

    init(of shard: ShardID, from position: LogPosition, _ environment: ShardEnvironment) {
        (self.shard, self.position, self.environment) = (shard, position, environment)
    }

    mutating func next() async throws(FeedError) -> [LogEntry]? {
        while !Task.isCancelled {
            do throws(ReadError) {
                if iterator == nil { iterator = try await environment.records(of: shard, from: position) }
                let batch = try await iterator?.next()
                // A cancelled read may look like the end of the log.
                if Task.isCancelled { break }
                return batch
            } catch {
                if case .corrupted = error { return nil }
                position = try error.beginning(behind: position)
                iterator = nil
            }
        }
        throw .unavailable("the node is stopping")
    }
}
