internal import Leaderboards
internal import NIOPosix
import NodeCalls
internal import ShardEngine
internal import ShardModel

extension ShardActor {
    /// Runs a deletion, with space from the `DiskReserve` if the disk is full.
    /// - Parameter key: a leaderboard that may only move to the trash, which frees nothing
    func withRoomToDelete<Value>(
        _ key: LeaderboardKey?, _ body: () async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        guard let reserve = diskReserve else { return try await body() }
        if !reserve.isDiskFull {
            // This may be the first write to find the disk full.
            do throws(ServiceError) { return try await attempt(key, reserve, body) } catch {
                guard error == .noSpace else { throw error }
            }
        }
        return try await attempt(key, reserve, body)
    }

    /// Waits for the reload that follows a refused append, and skips the pause after it.
    func awaitRetryOfDisk() async throws(ServiceError) {
        try await admitRead()
        transition(.resumeWrites)
    }

    private func attempt<Value>(
        _ key: LeaderboardKey?, _ reserve: DiskReserve, _ body: () async throws(ServiceError) -> Value
    ) async throws(ServiceError) -> Value {
        guard reserve.isSpaceShort else { return try await body() }
        try await environment.threads.run(or: ServiceError.stopping) { () throws(ServiceError) in
            reserve.beginDeletion()
        }
        var shrunk: ShardID?
        // Unlike `run`, this also works for a cancelled task.
        defer { environment.threads.submit { [shrunk] _ in reserve.endDeletion(shrinking: shrunk) } }
        try await awaitRetryOfDisk()
        let value = try await body()
        if key.map(isInTrash) != true { shrunk = id }
        return value
    }

    private func isInTrash(_ key: LeaderboardKey) -> Bool {
        if state.isLent { return false }
        return shard.trash.deletedLeaderboards(of: key.project, at: environment.clock.now()).contains {
            $0.key == key
        }
    }
}
