import AsyncIO
package import Leaderboards
import ShardEngine
package import ShardModel

extension LeaderboardService {
    /// A project's deleted leaderboards that can be brought back, the latest first.
    package func deletedLeaderboards(of project: String, after cursor: String? = nil, limit: Int = .max)
        async throws(ServiceError) -> [DeletedLeaderboard]
    {
        let results = try await keysOfShards(of: project).concurrentResults { key throws(ServiceError) in
            try await self.answer(TrashQuestion(key: key, cursor: cursor ?? "", limit: limit)).value
        }
        // During a division, several names lead to one shard.
        var found: Set<DeletedLeaderboard> = []
        for result in results {
            found.formUnion(try result.get())
        }
        return found.page(after: "", limit: limit)
    }

    package func absences(of key: LeaderboardKey) async throws(ServiceError) -> [Absence] {
        try await answer(AbsencesQuestion(key: key)).value
    }

    /// Erases a player from a project's deleted leaderboards. Idempotent.
    ///
    /// An erasure does this before and after it visits the others, since leaderboards can change sides meanwhile.
    package func eraseFromTrash(
        project: String, user: [UInt8], includingUndeleted: Bool = false, kind: ErasureKind = .complete
    )
        async throws(ServiceError)
    {
        let walk = TrashWalk(includingUndeleted: includingUndeleted, kind: kind)
        var covered: [LeaderboardKey] = []
        // Repeated if shards were divided meanwhile.
        while case let keys = try await keysOfShards(of: project), keys != covered {
            let results = await keys.concurrentResults { key throws(ServiceError) in
                var request = TrashErasureRequest(key: key, user: user, walk: walk)
                while let last = try await self.apply(request).value.first { request.walk.last = last.id }
            }
            for result in results { try result.get() }
            covered = keys
        }
    }
}
