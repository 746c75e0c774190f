import AsyncIO
package import Leaderboards
package import ShardEngine
package import ShardModel

/// Adopts or releases a pattern in one shard. `key` is any key in that shard. Answers whether that changed anything.
package struct AdoptionRequest: LeaderboardChange, Hashable, FieldCoded {
    package static let operation: PeerOperation = "adopt-sets"

    package let key: LeaderboardKey
    let adoption: SetAdoption
    let isAdopted: Bool

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        let countBefore = record.operationCount
        if isAdopted {
            try shard.adoptions.adopt(adoption, in: key.project, into: &record)
        } else {
            shard.adoptions.release(adoption.pattern, in: key.project, into: &record)
        }
        return record.operationCount > countBefore
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.adoption), .flag(\.isAdopted))
}

/// Asks a shard for a project's patterns. `key` is any key in that shard.
package struct AdoptionsQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    package static let operation: PeerOperation = "adopted-sets"

    package let key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [SetAdoption] {
        shard.adoptions.adoptions(of: key.project)
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

extension LeaderboardService {
    package func adoptions(of project: String) async throws(ServiceError) -> [SetAdoption] {
        try await adoptions(beside: LeaderboardKey.besideEach(of: shardCount, project: project)[0])
    }

    func adoptions(beside key: LeaderboardKey) async throws(ServiceError) -> [SetAdoption] {
        try await answer(AdoptionsQuestion(key: key)).value
    }

    /// Tells every shard, and returns whether any has changed. It can be repeated after an error.
    package func setAdopted(_ isAdopted: Bool, _ adoption: SetAdoption, in project: String) async throws(ServiceError)
        -> Bool
    {
        var (told, isChange) = ([LeaderboardKey](), false)
        // A shard that was divided meanwhile may have been told after its children left.
        while case let keys = try await keysOfShards(of: project), keys != told {
            // The first shard is told last, so what it lists holds everywhere.
            for group in [keys.dropFirst(), keys.prefix(1)] {
                let results = await group.concurrentResults { key throws(ServiceError) in
                    try await self.apply(AdoptionRequest(key: key, adoption: adoption, isAdopted: isAdopted)).value
                }
                for result in results where try result.get() { isChange = true }
            }
            told = keys
        }
        return isChange
    }

    /// Whether writes to a key make events. Throws a refusal for a missing key that isn't adopted.
    package func hasEvents(_ key: LeaderboardKey) async throws(ServiceError) -> Bool {
        if try await adoptions(of: key.project).adoption(of: key.id) != nil { return true }
        return try await !describe(key).value.definition.isPlainSet
    }
}
