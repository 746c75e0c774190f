import BackupStorage
import EventHistories
import Events
import Leaderboards
import NodeRuntime
import ShardEngine
import ShardModel
import StoragePorts

extension ReplayStore {
    /// Lists the replays of a restored shard again that were dropped or replaced before the history's snapshot.
    func recoverReplays(of id: ShardID, in store: any CheckpointStore) async throws {
        guard let generation = try store.serials(of: .shardManifest, shard: id).last else { return }
        for stored in try store.manifest(generation, of: id).leaderboards {
            guard let draft = try store.loader(of: id).draft(of: stored) else { continue }
            let known: Replay?
            // A damaged row mustn't prevent a restore.
            do throws(FeedError) { known = try await replay(of: stored.key) } catch {
                if case .failed = error { continue }
                throw error
            }
            // One that is still there is the same, or was about to take the draft's place.
            if known == nil { try await start(Replay(stored.key, draft)) }
        }
    }
}

extension Replay {
    /// The job gets the rest from the shard.
    fileprivate init(_ key: LeaderboardKey, _ draft: StoredDraft) {
        let plan = draft.plan
        var progress = Progress(at: draft.changedAt)
        progress.stage = .filling
        progress.isAdopted = plan.adoptedAt != nil
        progress.withoutUsers = plan.users.map { EventDocument.text(of: $0) }
        progress.until = plan.until?.milliseconds
        progress.withoutBuilds = plan.builds
        progress.changesResults = plan.changesResults
        (progress.hasSharedDraft, progress.skipsDuplicates, progress.isRestored) = (true, true, true)
        self.init(key, id: draft.id, by: plan.rules, progress)
    }
}
