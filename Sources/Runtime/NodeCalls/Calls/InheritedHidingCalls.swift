import AsyncIO
package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for a player's ban and reviews under a key. The list is empty if the key can have no heirs.
package struct HidingOriginQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "hiding-causes"

    package let key: LeaderboardKey
    let user: [UInt8]

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [HidingOrigin] {
        var filter = ReviewFilter()
        (filter.user, filter.limit) = (user, .max)
        // It's refused only if the key has neither a set nor any reviews.
        let reviews = (try? shard.listReviews(of: key, filter, now: now)) ?? []
        return shard.adoptions.origin(key, of: user, reviews: reviews).map { [$0] } ?? []
    }

    package static let layout = Layout(Self.init, .value(\.key), .bytes(\.user))
}

/// Asks a shard for the keys whose inherited hiding differs from its origin. `key` is any key in that shard.
struct HidingHeirsQuestion: LeaderboardQuestion, FieldCoded {
    static let operation: PeerOperation = "hiding-heirs"

    let key: LeaderboardKey
    let origin: HidingOrigin

    func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [LeaderboardKey] {
        shard.adoptions.outdatedHeirs(of: origin, in: key.project)
    }

    static let layout = Layout(Self.init, .value(\.key), .value(\.origin))
}

/// Makes a key's inherited hiding agree with its origin.
struct HidingUpdateRequest: LeaderboardChange, FieldCoded {
    static let operation: PeerOperation = "hiding-update"

    let key: LeaderboardKey
    let origin: HidingOrigin

    func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> PeerNothing {
        try shard.adoptions.update(heir: key, from: origin, into: &record)
        return PeerNothing()
    }

    static let layout = Layout(Self.init, .value(\.key), .value(\.origin))
}

extension LeaderboardService {
    /// Passes a lifted ban or a decision on to the sorted sets that inherited it. It can be repeated after an error.
    package func updateInheritedHiding(of user: [UInt8], from key: LeaderboardKey) async throws(ServiceError) {
        // Sets may be copied meanwhile, and one search can miss a set that moves between shards.
        var wasCurrent = false
        for _ in 0..<16 {
            let question = HidingOriginQuestion(key: key, user: user)
            guard let origin = try await answer(question).value.first else { return }
            let heirs = try await outdatedHeirs(of: origin, in: key.project)
            if heirs.isEmpty, wasCurrent { return }
            wasCurrent = heirs.isEmpty
            for batch in heirs.chunks(of: 64) {
                _ = try await batch.concurrentMap { heir throws(ServiceError) in
                    _ = try await self.apply(HidingUpdateRequest(key: heir, origin: origin))
                    // A read waits for a crossing that may have copied the old state.
                    _ = try await self.answer(HidingOriginQuestion(key: heir, user: user))
                }
            }
        }
        throw .unavailable("the player's sorted sets are being copied; repeat the request", retryAfter: 1)
    }

    private func outdatedHeirs(of origin: HidingOrigin, in project: String) async throws(ServiceError)
        -> [LeaderboardKey]
    {
        let found = try await keysOfShards(of: project).concurrentMap { key throws(ServiceError) in
            try await self.answer(HidingHeirsQuestion(key: key, origin: origin)).value
        }
        return Set(found.joined()).sorted()
    }
}
