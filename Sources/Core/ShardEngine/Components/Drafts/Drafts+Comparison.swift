package import Leaderboards
package import ShardModel

// Precondition: the pieces returned by `missingForComparison` are loaded. A nil ranking is the usual one.
extension Drafts {
    /// One side of a comparison. A season that it lacks is empty.
    private typealias Side = (leaderboard: Leaderboard, name: SeasonName?)

    /// The rankings that an exchange would replace: all-time, then the latest seasons first.
    package func draftRankings(of key: LeaderboardKey, now: Timestamp) throws(Refusal) -> [DraftRanking] {
        let leaderboard = try shard.resident(key, at: now)
        let isLegacy = leaderboard.draft == nil
        let slots =
            isLegacy ? leaderboard.seasons.filter { !leaderboard.isFinalResult($0) } : leaderboard.exchangedSlots
        var seen: Set<SeasonName?> = [nil]
        let seasons = (slots.filter { !$0.isDraft } + slots.filter(\.isDraft)).filter {
            seen.insert($0.ranking).inserted
        }
        return (isLegacy || leaderboard.draftIndex(of: nil) != nil ? [DraftRanking(nil)] : [])
            + seasons.sorted { $0.season.start > $1.season.start }.map {
                DraftRanking($0.ranking, isClosed: $0.isClosed, hasResult: leaderboard.isFinalResult($0))
            }
    }

    package func missingForComparison(of key: LeaderboardKey, _ ranking: DraftRanking?, now: Timestamp)
        -> [MissingPiece]
    {
        let whole = shard.missing(for: key)
        guard whole.isEmpty, let leaderboard = shard.numbers[key].map(shard.residentLeaderboard) else { return whole }
        return sides(of: ranking, in: leaderboard, now: now).flatMap { owner, name in
            owner.missingBoards(of: owner.seasons.filter { $0.name == name })
        }
    }

    /// Compares some rows of a ranking with the draft. Nil unless that is ready.
    package func compareDraft(
        of key: LeaderboardKey, _ ranking: DraftRanking?, from offset: Int, now: Timestamp
    ) throws(Refusal) -> DraftComparison? {
        let leaderboard = try shard.resident(key, at: max(now, shard.time))
        guard leaderboard.draft == nil ? shard.partNumber(key.draft) != nil : leaderboard.isDraftReady else {
            return nil
        }
        let views = sides(of: ranking, in: leaderboard, now: now).map { owner, name in
            let board = owner.board(named: name)
            return BoardView(board: board, season: nil, sharesRanks: board?.rules.ranksAreUnique == false)
        }
        let (real, draft) = (views[0], views[1])
        let rows = real.entries(
            (offset..<offset + DraftComparison.rowCountMax).clamped(to: 0..<real.total), metadata: false)
        let moves = rows.compactMap { row in
            let rank = draft.slot(of: row.user).flatMap { draft.board?.rank(of: $0) }
            return rank == row.rank ? nil : DraftComparison.Move(user: row.user, before: row.rank, after: rank)
        }
        var comparison = DraftComparison(
            count: rows.count, movedCount: moves.count,
            moves: Array(moves.sorted { $0.distance > $1.distance }.prefix(DraftComparison.moveCountMax)),
            totalBefore: real.total, totalAfter: draft.total,
            isSame: moves.isEmpty && real.board?.content ?? .zero == draft.board?.content ?? .zero)
        // Another tie rule may move rows that aren't compared.
        if real.total > DraftComparison.rowCountMax, real.board?.rules.tie != draft.board?.rules.tie {
            comparison.isSame = false
        }
        if offset == 0, ranking == nil {
            comparison.firstBefore = Array(rows.prefix(DraftComparison.firstCount))
            comparison.firstAfter = draft.entries(0..<min(draft.total, DraftComparison.firstCount), metadata: false)
        }
        if !comparison.isSame, let name = ranking?.season, let board = draft.board, leaderboard.draft != nil {
            comparison.rewardChanges = leaderboard.rewardChanges(in: name, replacedBy: board, from: offset)
        }
        return comparison
    }

    /// The definition with the order of the selected ranking, which a replay may have left as it was.
    package func definition(of key: LeaderboardKey, ordering selector: BoardSelector, now: Timestamp) throws(Refusal)
        -> LeaderboardDefinition
    {
        let leaderboard = try shard.resident(key, at: max(now, shard.time))
        var definition = leaderboard.definition
        guard leaderboard.hasNotes, let rules = try shard.view(of: leaderboard, selector, now: now).board?.rules else {
            return definition
        }
        definition.tie = rules.tie
        for (index, column) in rules.columns.enumerated() {
            (definition.columns[index].order, definition.columns[index].decimals) = (column.order, column.decimals)
        }
        return definition
    }

    /// The real side, then the draft's.
    private func sides(of ranking: DraftRanking?, in leaderboard: Leaderboard, now: Timestamp) -> [Side] {
        let (draft, legacy) = (leaderboard.draft, legacyDraft(of: leaderboard))
        var (real, new) = (ranking?.season, ranking?.season)
        let rules =
            draft.map { leaderboard.definition.merging($0.state.rules, since: $0.state.base) } ?? legacy?.definition
        if ranking == nil, let window = leaderboard.definition.windows.first, window.name == rules?.windows.first?.name
        {
            let now = leaderboard.time(at: now)
            real = SeasonName(window: window.name, id: leaderboard.latestSeason(of: window, at: now)?.id ?? "")
            new = real
            if let own = draft?.ownWindows.first(where: { $0.name == window.name }) {
                let stored = leaderboard.index(ofSeasonAt: now, window: own.name.otherSide)
                new?.id = (stored.map { leaderboard.seasons[$0].season } ?? own.latestSeason(at: now))?.id ?? ""
            }
        }
        guard let draft else { return [(leaderboard, real), (legacy ?? leaderboard, new)] }
        let isReplaced = leaderboard.draftIndex(of: new) != nil || draft.rebuiltWindows.contains(new?.window ?? "")
        return [(leaderboard, real), (leaderboard, isReplaced ? Draft.name(of: new) : real)]
    }
}

extension Leaderboard {
    fileprivate func rewardChanges(in name: SeasonName, replacedBy draft: Board, from offset: Int)
        -> [DraftComparison.RewardChange]
    {
        guard let index = index(ofSeason: name.id, window: name.window), seasons[index].isClosed,
            let old = Standings(ofSeasonAt: index, in: self), !old.rewards.isEmpty,
            let new = Standings(ofSeasonAt: index, in: self, draft: draft)
        else { return [] }
        let sides = [old, new].map { $0.users(at: offset..<offset + DraftComparison.rowCountMax) }
        var (changes, seen) = ([DraftComparison.RewardChange](), Set<[UInt8]>())
        for row in 0..<DraftComparison.rowCountMax {
            for side in sides where row < side.count && seen.insert(side[row]).inserted {
                let user = side[row]
                let (before, after) = (old.place(of: user)?.reward, new.place(of: user)?.reward)
                if before == after { continue }
                let hasClaimed = claim(of: user, in: seasons[index]) != nil
                changes.append(.init(user: user, before: before?.name, after: after?.name, hasClaimed: hasClaimed))
                if changes.count == DraftComparison.moveCountMax { return changes }
            }
        }
        return changes
    }
}
