package import Leaderboards
import RankTrees
package import ShardModel

// Reads everything that `erase` removes.
extension Shard {
    package func missing(toExport source: PlayerData.Source) -> [MissingPiece] {
        if let whole = missingWhole(source.key) { return [whole] }
        guard let number = numbers[source.key], let window = source.board.window, let season = source.board.season
        else { return [] }
        return [.season(leaderboard: number, window: window, season: season)].filter(isMissing)
    }

    /// Precondition: the pieces returned by `missing(toExport:)` are loaded.
    package func data(of user: [UInt8], in source: PlayerData.Source, at now: Timestamp) throws(Refusal) -> PlayerData {
        let leaderboard: Leaderboard
        if source.key.kind.isInTrash, let number = numbers[source.key] {
            leaderboard = residentLeaderboard(number)
        } else {
            leaderboard = try resident(source.key, at: now)
        }
        // A folded leaderboard has no notes about players.
        if leaderboard.isResting, leaderboard.kind.isLevel,
            user.withUnsafeBytes(leaderboard.findMember) == nil
        {
            return PlayerData()
        }
        var data = PlayerData()
        if let member = leaderboard.members.find(user) {
            leaderboard.add(member, in: source.board, to: &data)
        }
        if source.board.window == nil {
            for component in components { component.export(user, from: leaderboard, to: &data) }
            data.unread += levelNumbers(of: leaderboard).map { PlayerData.Source(leaderboards[$0]!.key) }
        }
        return data
    }

    /// Loads no season or level. A key that doesn't exist can still have the bans of an adopted set.
    package func presence(of users: [[UInt8]], on key: LeaderboardKey, now: Timestamp) -> PlayerPresence {
        var found = PlayerPresence()
        if adoptions.moderation(of: key) != nil {
            found.banned = users.filter { adoptions.playerCase(of: $0, in: key).isBanned }
            found.mayHaveData = users.contains { adoptions.playerCase(of: $0, in: key).hides }
        }
        guard let leaderboard = try? resident(key, at: max(now, time)) else { return found }
        // Bans outlast a clear, so their causes do too.
        if !leaderboard.isPlainSet { found.createdAt = leaderboard.lineage?.createdAt ?? leaderboard.createdAt }
        // A seat needs no member.
        if leaderboard.definition.contest.tournament != nil { found.mayHaveData = true }
        for user in users {
            if leaderboard.hasRuns(of: user) { found.mayHaveData = true }
            guard let member = user.withUnsafeBytes(leaderboard.findMember) else { continue }
            found.mayHaveData = true
            if leaderboard.allTime.slot(of: member) != nil || !leaderboard.strikes(of: user, limit: 1).isEmpty {
                found.scored.append(user)
            }
            if leaderboard.localMarks(of: user) & HidingReason.leaderboard.rawValue != 0 { found.banned.append(user) }
        }
        return found
    }
}

extension Leaderboard {

    func add(_ member: UInt32, in wanted: BoardSelector, to data: inout PlayerData) {
        if let window = wanted.window {
            let index = wanted.season.flatMap { self.index(ofSeason: $0, window: window) }
            if let index, let row = row(of: member, in: seasons[index]) { data.rows = [row] }
            return
        }
        data.isHidden = members.isHiddenHere(member)
        data.dimensions = dimensions { members.value(of: member, dimension: $0) }
        data.rows = ([nil] + seasons.filter { !$0.isClosed }).compactMap { row(of: member, in: $0) }
        data.unread = seasons.filter { $0.isClosed && ($0.board == nil || $0.board?.slot(of: member) != nil) }.map {
            PlayerData.Source(key, BoardSelector(window: $0.window, season: $0.season.id))
        }
    }

    /// - Parameter season: nil for all-time
    private func row(of member: UInt32, in season: SeasonSlot?) -> PlayerData.Row? {
        guard let board = season == nil ? allTime : season?.board, let slot = board.slot(of: member) else { return nil }
        var row = PlayerData.Row(
            BoardSelector(window: season?.ranking?.window, season: season?.ranking?.id),
            BoardView.entry(slot, rank: board.rank(of: slot), true, in: board))
        (row.isClosed, row.isDraft) = (season?.isClosed ?? false, board.isDraft || isLegacyDraft)
        row.dimensions = dimensions { board.slices[$0].forest.tree(of: slot) ?? 0 }
        if kind.isLevel, !isLegacyDraft {
            // The key of a `LevelKey`.
            let names = key.id.utf8.split(separator: 1, maxSplits: 2).map { String(decoding: $0, as: UTF8.self) }
            (row.board.dimension, row.board.value) = (names.dropFirst().first, names.last)
        }
        return row
    }

    /// - Parameter value: the number of a dimension's value, or 0
    private func dimensions(_ value: (Int) -> UInt32) -> [String: String] {
        var values: [String: String] = [:]
        for (index, name) in definition.dimensions.enumerated() where value(index) != 0 {
            values[name] = String(decoding: members.valueName(value(index), dimension: index), as: UTF8.self)
        }
        return values
    }
}
