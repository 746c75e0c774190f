internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardEngine

extension ShardActor {
    /// Deletes expired sets to free memory and disk. Clients don't see them any more.
    func deleteExpiredSets() async throws(ServiceError) {
        resumeWrites()
        try await expireRequests()
        while mayDoOwnWork, let next = shard.keyspace.nextExpiry,
            next <= environment.clock.now()
        {
            let (numbers, stored) = shard.keyspace.expiredSets(
                at: environment.clock.now(), countMax: Self.expiredAtOnce)
            var pieces: [StoredPieces] = []
            for stored in stored {
                // One that can't be read must not keep the others.
                if let list = await piecesToDelete(stored) { pieces.append(list) }
            }
            guard mayDoOwnWork else { return }
            let lists = pieces
            let deleted = try await write("expire keys") { shard, record in
                shard.keyspace.deleteExpired(numbers, stored: lists, into: &record)
            }
            if deleted.value == 0 { return }
        }
    }

    /// How many sets are deleted before other commands get their turn.
    private static var expiredAtOnce: Int { 256 }

    /// The pieces of a set that is only on disk. Its members and entries aren't read.
    private func piecesToDelete(_ stored: StoredLeaderboard) async -> StoredPieces? {
        let loader = environment.loader(of: id)
        do throws(PieceTrouble) {
            return try await onThread { () throws(LoadError) in try loader.pieces(of: stored) }
        } catch {
            // The usual way of loading it finds the damage, and goes back to the checkpoint before.
            try? await load([.leaderboard(stored)])
            return nil
        }
    }
}
