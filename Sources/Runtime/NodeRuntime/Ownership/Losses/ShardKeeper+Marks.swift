internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardModel

extension ShardKeeper {
    private static let markInterval = Duration.seconds(1)

    /// Keeps the marks of a log's shards current, and checks them after the start and after each outage of the log.
    func keepMarks(of place: Int) async {
        guard let marks = cluster.marks else { return }
        while (try? await environment.clock.sleep(atMost: Self.markInterval)) != nil, !Task.isCancelled {
            let shards = shards(of: place)
            await marks.advance(to: shards)
            let due = marks.due
            await check(shards.filter { due.contains($0.id) }, against: marks)
        }
    }

    private func check(_ shards: [ShardActor], against marks: ShardMarks) async {
        let ids = shards.map(\.id)
        // The watch reports why the log can't be read.
        guard let found = try? await ShardRecovery(environment: environment).contradictions(among: ids) else {
            return marks.noteOutage(of: ids)
        }
        for shard in shards {
            // An operator may have accepted the loss in the meantime.
            let reason = environment.ownership?.mark(of: shard.id) == nil ? nil : found[shard.id]
            if marks.note(reason, of: shard.id, at: now), let reason { await quarantine(shard, reason) }
        }
    }
}

extension ShardMarks {
    fileprivate func advance(to shards: [ShardActor]) async {
        _ = await shards.inspect { shard in
            if shard.role != .vacant, let point = shard.tail.point { self.advance(shard.id, to: point) }
        }
    }
}

extension Node {
    /// Compares the shared log with what this node has applied. Returns the first contradiction, even if unconfirmed.
    package func logContradiction() async throws -> String? {
        guard let ownership = environment.ownership else { return nil }
        await ownership.marks?.advance(to: environment.table.all)
        for place in ownership.logs.indices {
            let ids = environment.table.all.map(\.id).filter { ownership.group(of: $0) == place }
            let found = try await ShardRecovery(environment: environment).contradictions(among: ids)
            if let (id, reason) = found.min(by: { $0.key < $1.key }) { return "shard \(id): \(reason)" }
        }
        return nil
    }
}
