import BackupStorage
import EventHistories
import Leaderboards
import NodeCalls
package import NodeRuntime
package import SQLDatabases
import ShardModel
package import StoragePorts

/// Sends a history for a backup: the records that it hasn't stored yet, and then its snapshot.
///
/// Together they have the events of every record that was durable at the start, even if a checkpoint in the backup is
/// ahead of the feed.
package struct HistoryOrigin: Sendable {
    private static let feedWaitMax = Duration.seconds(10)
    /// How long the feeds of other nodes get.
    private static let clusterWait = Duration.seconds(1)

    private let history: SQLHistory
    private let logs: [any CommitLog]
    private let node: Node?

    /// - Parameter node: nil if it isn't running
    package init(_ history: SQLHistory, logs: [any CommitLog], node: Node? = nil) {
        (self.history, self.logs, self.node) = (history, logs, node)
    }

    package func send(_ body: ([UInt8]) async throws -> Void) async throws {
        do {
            // An outage is reported without the wait.
            _ = try await history.places()
            try await waitForFeed()
            try await history.finishErasures()
            try await sendPendingRecords(body)
            try await history.snapshot(at: SystemClock().now(), body)
        } catch let error as FeedError {
            throw BackupError.unavailable("the history can't be read: \(error.reason)")
        } catch let error as ReadError {
            throw BackupError.unavailable("the log can't be read: \(error)")
        }
    }

    /// Keeps players who were just erased out of the file. A restore would remove them in any case.
    private func waitForFeed() async throws {
        let start = ContinuousClock.now
        if logs.first is any SharedLog { try await Task.sleep(for: Self.clusterWait) }
        while case let waited = start.duration(to: .now), waited < Self.feedWaitMax {
            guard let lag = await node?.historyLag(), lag.shared.delay > waited else { return }
            try await Task.sleep(for: .milliseconds(20))
        }
    }

    private func sendPendingRecords(_ body: ([UInt8]) async throws -> Void) async throws {
        // In this order: a backlog that begins in between lies after the place.
        let places = try await history.places()
        let backlogs = try await history.backlogs()
        var starts = places.shards.mapValues { max(LogPosition($0.position.value + 1), places.end ?? .start) }
        for backlog in backlogs { starts[backlog.shard] = min(starts[backlog.shard] ?? .start, backlog.position) }
        for log in logs {
            var wanted: [ShardID: ClosedRange<LogPosition>] = [:]
            for (shard, last) in await log.lastPositions() where last > .start && last >= starts[shard] ?? .start {
                wanted[shard] = (starts[shard] ?? .start)...last
            }
            // The feed has stored the events of truncated records by now, or has lost them too.
            try await log.send(
                wanted, framing: { HistoryFrame(.record, payload: $0.record.encoded().bytes).encoded }, to: body)
        }
    }

}
