import Leaderboards
import ShardModel

// A leaderboard that gets the key of a sorted set takes over the key's bans and reviews.
extension Adoptions {
    /// Call it before the leaderboard arrives.
    func reserveRoom(toTakeOver key: LeaderboardKey, _ record: inout RecordBuilder) throws(Refusal) {
        let players = playerCases(under: key)
        if players.isEmpty { return }
        var count = shard.settings.records.scoreByteCountMax
        for player in players {
            let hiding = HidingOperation(
                leaderboard: 0, user: player.user, marks: 0, includesLevels: true, isAnnounced: true)
            count += record.measure(hiding)
            if player != player.onlyBan { count += record.measure(AdoptionOperation.moderate(key, player.onlyBan)) }
            for review in player.reviews {
                count += record.measure(ReviewOperation(leaderboard: 0, change: .store, review: review))
            }
        }
        try record.reserve(count)
    }

    /// The key keeps its bans too, in case the leaderboard is deleted.
    func takeOverCases(under key: LeaderboardKey, _ record: inout RecordBuilder) {
        guard let leaderboard = shard.inMemory(key), !leaderboard.isPlainSet else { return }
        for player in playerCases(under: key) {
            for review in player.reviews { shard.reviews.log(.store, review, in: leaderboard, &record) }
            shard.reviews.updateHiding(
                of: player.user, isBanned: player.isBanned ? true : nil, in: leaderboard, &record)
            if player != player.onlyBan { carryOut(.moderate(key, player.onlyBan), into: &record) }
        }
    }
}

extension PlayerCase {
    fileprivate var onlyBan: PlayerCase { PlayerCase(user: user, ban: ban ?? (isBanned ? .inherited : nil)) }
}
