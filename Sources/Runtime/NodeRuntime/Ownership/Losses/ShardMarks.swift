internal import Leaderboards
internal import ShardModel
internal import Synchronization

/// The newest record that this node has applied to each shard, and the shards whose log seems to lack it.
///
/// The marks are stored apart from the log and are much newer than checkpoints. A chain hash covers all earlier records,
/// so they expose a log that is empty, older or another cluster's, yet accept a faithful copy on other servers.
package final class ShardMarks: Sendable {
    private struct Doubt {
        let since: Duration
        var count = 0
        /// Set once the doubt has lasted too long for a lagging replica.
        var verdict: String?
    }

    private struct State {
        var points: [ShardID: ShardPoint] = [:]
        var unchecked: Set<ShardID> = []
        var doubts: [ShardID: Doubt] = [:]
    }

    private let state: Mutex<State>

    private static let doubtMax = Duration.seconds(10)
    private static let doubtCountMin = 5

    /// Each row has a shard, a record's number, its epoch, its position and the two halves of its chain hash.
    package init(rows: [[UInt64]]) {
        var points: [ShardID: ShardPoint] = [:]
        for row in rows where row.count == 6 {
            guard let shard = UInt16(exactly: row[0]) else { continue }
            points[ShardID(shard)] = ShardPoint(
                position: LogPosition(row[3]), number: row[1], hash: ChainHash(low: row[4], high: row[5]), epoch: row[2]
            )
        }
        state = Mutex(State(points: points, unchecked: Set(points.keys)))
    }

    package var rows: [[UInt64]] {
        state.withLock { $0.points }.sorted { $0.key < $1.key }.map { id, point in
            [UInt64(id.number), point.number, point.epoch, point.position.value, point.hash.low, point.hash.high]
        }
    }

    /// The confirmed contradictions, in whole sentences. Nil if there are none.
    package var problem: String? {
        let verdicts = state.withLock { $0.doubts.compactMapValues(\.verdict) }
        guard let (id, reason) = verdicts.min(by: { $0.key < $1.key }) else { return nil }
        let others = verdicts.count > 1 ? " In all, \(verdicts.count) shards are affected." : ""
        return "The log is empty, older than before or another cluster's. Shard \(id): \(reason).\(others)"
    }

    subscript(id: ShardID) -> ShardPoint? { state.withLock { $0.points[id] } }

    func advance(_ id: ShardID, to point: ShardPoint) { state.withLock { $0.points[id] = point } }

    func requestCheck(of ids: [ShardID]) { state.withLock { $0.unchecked.formUnion(ids) } }

    /// The shards to compare with the log.
    var due: Set<ShardID> { state.withLock { $0.unchecked.union($0.doubts.keys) } }

    /// Takes the result of a comparison. Returns whether the contradiction is confirmed.
    func note(_ contradiction: String?, of id: ShardID, at now: Duration) -> Bool {
        state.withLock { state in
            state.unchecked.remove(id)
            var doubt = state.doubts.removeValue(forKey: id) ?? Doubt(since: now)
            guard let contradiction else { return false }
            doubt.count += 1
            if doubt.count >= Self.doubtCountMin, now - doubt.since >= Self.doubtMax { doubt.verdict = contradiction }
            state.doubts[id] = doubt
            return doubt.verdict != nil
        }
    }

    /// An outage proves nothing, so unconfirmed doubts start again after it.
    func noteOutage(of ids: [ShardID]) {
        state.withLock { state in
            state.unchecked.formUnion(ids)
            for id in ids where state.doubts[id]?.verdict == nil { state.doubts[id] = nil }
        }
    }
}
