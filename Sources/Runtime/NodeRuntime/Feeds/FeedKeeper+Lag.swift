internal import ClusterTopology
internal import EventHistories
internal import Leaderboards
package import NodeCalls
internal import ShardModel
internal import StoragePorts

extension Node {
    /// How far each project's events are behind. Doesn't ask the database. Nil if there is no history.
    package func historyLag() async -> HistoryLag? { await feed?.historyLag() }
}

// How far the reader is behind, and what that means for the log.
extension FeedKeeper {
    /// When a log is short of room for other reasons, a shorter delay isn't at risk: checkpoints are older.
    private static let riskyDelay = Duration.seconds(10)

    /// The age of the oldest event that isn't stored.
    var lag: Duration { knownBacklogs.map(delay(of:)).reduce(sharedLag, max) }

    private func delay(of backlog: FeedBacklog) -> Duration {
        .milliseconds(max(0, environment.clock.now().milliseconds - backlog.since.milliseconds))
    }

    fileprivate func historyLag() async -> HistoryLag {
        let exchange = environment.ownership?.exchange
        var end: UInt64 = 0
        if exchange == nil { end = await environment.log.end.value }
        func standing(_ delay: Duration, at position: LogPosition?, of shards: [ShardID]) -> HistoryLag.Standing {
            var isNear = end - min(end, position?.value ?? end) > UInt64(hold.byteCountMax / 2)
            if !isNear, delay >= Self.riskyDelay {
                isNear =
                    exchange.map { exchange in shards.contains { exchange.pressure(on: $0) >= .nearlyFull } }
                    ?? feed.isDiskNearlyFull()
            }
            return HistoryLag.Standing(delay: delay, isNearLimit: isNear)
        }
        var lag = HistoryLag(shared: standing(sharedLag, at: hold.place, of: environment.table.all.map(\.id)))
        for backlog in knownBacklogs {
            let own = standing(delay(of: backlog), at: backlog.position, of: [backlog.shard])
            lag.projects[backlog.project, default: own].worsen(to: own)
        }
        return lag
    }

    /// How many records of a shared log have events that aren't stored. Nil if the reader can't be asked.
    ///
    /// - Parameter ends: the number of each shard's last record
    func waitingRecords(before ends: [ShardID: UInt64]) async -> UInt64? {
        guard var taken = try? await feed.reader.places().shards.mapValues(\.number),
            let backlogs = try? await feed.reader.backlogs()
        else { return nil }
        for backlog in backlogs { taken[backlog.shard] = min(taken[backlog.shard] ?? 0, backlog.next - 1) }
        return ends.reduce(0) { $0 + $1.value - min($1.value, taken[$1.key] ?? 0) }
    }

    /// The reader as a consumer of each shard's log. The reader has no name among a log's consumers, since its place is
    /// in its own database.
    func needs() async -> [LogConsumer] {
        do throws(FeedError) {
            let places = try await feed.reader.places().shards
            remember(places)
            var floors = places.mapValues { LogPosition($0.position.value + 1) }
            for backlog in try await feed.reader.backlogs() {
                floors[backlog.shard] = min(floors[backlog.shard] ?? backlog.position, backlog.position)
            }
            return floors.map { LogConsumer("history", shards: [$0], floor: $1) }
        } catch {
            return [LogConsumer("history", floor: nil)]
        }
    }
}
