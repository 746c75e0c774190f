import AsyncIO
import Leaderboards
package import ShardModel

// What concerns a user in all leaderboards of a project. Every shard has to know, so each is told. All of this can be
// repeated after an error.
extension LeaderboardService {
    /// Hides a user in all leaderboards of a project, those to come included, or no longer does.
    package func setBanned(_ isBanned: Bool, project: String, user: [UInt8]) async throws(ServiceError) {
        try await tellShards(of: project, user, isBanned ? .ban : .pardon)
    }

    /// The users whom a project hides everywhere, after a name.
    package func banned(project: String, after name: [UInt8]?, limit: Int) async throws(ServiceError) -> [[UInt8]] {
        let key = LeaderboardKey.besideEach(of: shardCount, project: project)[0]
        return try await answer(BannedQuestion(key: key, name: name ?? [], limit: limit)).value.names
    }

    package func isBanned(_ user: [UInt8], in project: String) async throws(ServiceError) -> Bool {
        // The list is read from the greatest name that precedes the user's.
        var before = Array(user.dropLast())
        if let last = user.last, last > 0 { before += [last - 1] + repeatElement(255, count: max(0, 255 - user.count)) }
        return try await banned(project: project, after: before, limit: 1) == [user]
    }

    /// Ends the erasure of a person who is in no leaderboard any more.
    package func forget(project: String, user: [UInt8], kind: ErasureKind = .complete) async throws(ServiceError) {
        try await eraseFromTrash(project: project, user: user, includingUndeleted: true, kind: kind)
        try await tellShards(of: project, user, kind == .complete ? .forget : .forgetKeepingBan)
    }

    /// The first shard is told last and makes the event. So what it says holds everywhere.
    private func tellShards(
        of project: String, _ user: [UInt8], _ change: UserRequest.Change
    ) async throws(ServiceError) {
        var told: [LeaderboardKey] = []
        // A former home still has events to erase.
        let former = change == .ban || change == .pardon ? [] : otherRegions?.formerRegions(of: project) ?? []
        // A shard that was divided meanwhile may have been told after its children left.
        while case let keys = try await keysOfShards(of: project, alsoIn: former), keys != told {
            let results = await keys.dropFirst().concurrentResults { key throws(ServiceError) in
                try await self.apply(UserRequest(key: key, user: user, change: change, isTold: false))
            }
            for result in results { _ = try result.get() }
            _ = try await apply(UserRequest(key: keys[0], user: user, change: change, isTold: told.isEmpty))
            told = keys
        }
    }

    /// Names that reach every shard of every region of a project. Only the first one reaches the first shard.
    func keysOfShards(of project: String, alsoIn more: [String] = []) async throws(ServiceError) -> [LeaderboardKey] {
        var all: [LeaderboardKey] = []
        for region in [nil] + (furtherRegions(of: project) + more).map(Optional.some) {
            var keys = LeaderboardKey.besideEach(of: shardCount, project: project, in: region)
            // No shard is divided further than the first.
            while !keys[0].liesTogether, shardService?.routing != nil,
                case let count = Int(try await answer(ModulusQuestion(key: keys[0])).value.number), count > keys.count
            {
                keys = LeaderboardKey.besideEach(of: count, project: project, in: region)
            }
            all += keys
        }
        return all
    }
}

extension LeaderboardKey {
    /// A name that no leaderboard can have, in each shard that can hold keys of the project.
    ///
    /// - Parameter region: whose shards; if nil, those of the region that is home to the project
    static func besideEach(
        of shardCount: Int, project: String, in region: String? = nil
    ) -> [LeaderboardKey] {
        let first = LeaderboardKey(besideLeaderboardsOf: project, number: 0, in: region)
        // All names of such a project map to one shard, so the search for the others would never end.
        if first.liesTogether { return [first] }
        var keys: [Int: LeaderboardKey] = [:]
        var number = 0
        while keys.count < shardCount {
            let key = LeaderboardKey(besideLeaderboardsOf: project, number: number, in: region)
            keys[ShardMap.place(of: key, among: shardCount)] = key
            number += 1
        }
        return (0..<shardCount).map { keys[$0]! }
    }
}

/// How far the removal of a person from a project's leaderboards is.
package struct Erasure: Sendable {
    /// The last leaderboard that was looked at. Nil if all were.
    package var last: String?
    /// How many of them had the person.
    package var leaderboardCount = 0

    /// How many leaderboards are looked at in one call.
    package static let countAtOnce = 5000
}

extension LeaderboardService {
    /// Removes a person from the next leaderboards and sorted sets of a project.
    ///
    /// - Parameter id: the last one that an earlier call has looked at
    package func erase(
        project: String, user: [UInt8], after id: String?, kind: ErasureKind = .complete
    ) async throws(ServiceError) -> Erasure {
        if id == nil { try await eraseFromTrash(project: project, user: user, kind: kind) }
        var erasure = Erasure()
        var last = id
        var count = 0
        while true {
            // Each page asks all shards, so it has several keys of each.
            let keys = try await keys(ofProject: project, after: last, countMax: 1000)
            guard let key = keys.last else { return erasure }
            for batch in keys.chunks(of: 64) {
                let results = await batch.concurrentResults { key throws(ServiceError) in
                    // It may have been deleted in the meantime.
                    try await self.run(
                        ErasureRequest(key: key, user: user, kind: kind), ignoring: \.isUnknownLeaderboard)
                }
                for result in results where try result.get() == true { erasure.leaderboardCount += 1 }
            }
            last = key.id
            count += keys.count
            if count >= Erasure.countAtOnce {
                erasure.last = last
                return erasure
            }
        }
    }
}
