package import Leaderboards
package import ShardModel

// Precondition: the pieces returned by `missingForComparison` are loaded. A nil ranking is the usual one.
extension Reranking {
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

    /// Precondition: the leaderboard's levels are in memory.
    package func changedLevels(of key: LeaderboardKey, from offset: Int, now: Timestamp) throws(Refusal)
        -> DraftLevelPage
    {
        let whole = try shard.resident(key, at: now)
        var (page, found, work) = (DraftLevelPage(), [DraftRanking](), 0)
        for (index, level) in shard.drafts.levels(of: whole).enumerated().dropFirst(offset) where level.draft != nil {
            guard work < RecordBuilder.Work.stepMax else {
                page.next = index
                break
            }
            work += 2 + level.seasons.count
            for name in level.changedRankings where name.map(whole.draftKeeps) != true {
                let index = name.flatMap { whole.index(ofSeason: $0.id, window: $0.window) }
                let slot = (index ?? whole.draftIndex(of: name)).map { whole.seasons[$0] }
                var ranking = DraftRanking(
                    name, isClosed: slot?.isClosed == true, hasResult: slot.map(whole.isFinalResult) == true)
                ranking.level = level.rankedLevel
                found.append(ranking)
            }
        }
        page.add(found, of: found.count)
        return page
    }

    package func missingForComparison(of key: LeaderboardKey, _ ranking: DraftRanking?, now: Timestamp)
        -> [MissingPiece]
    {
        let whole = shard.missing(for: key, withLevels: shard.inMemory(key)?.form.hasLevels != true)
        guard whole.isEmpty, let leaderboard = shard.numbers[key].map(shard.residentLeaderboard) else { return whole }
        let level = ranking?.level.flatMap { shard.drafts.number(of: $0, in: leaderboard) }
        if let stored = level.flatMap(shard.missing(numbered:)) { return [stored] }
        guard let owner = owner(of: ranking, in: leaderboard) else { return [] }
        return sides(of: ranking, in: owner, now: now).flatMap { owner, name in
            owner.missingBoards(of: owner.seasons.filter { $0.name == name })
        }
    }

    /// Compares some rows of a ranking with the draft. Nil unless that is ready.
    package func compareDraft(
        of key: LeaderboardKey, _ ranking: DraftRanking?, from offset: Int, now: Timestamp
    ) throws(Refusal) -> DraftComparison? {
        let leaderboard = try shard.resident(key, at: max(now, shard.time))
        guard leaderboard.draft == nil ? shard.levelNumber(key.draft) != nil : leaderboard.isDraftReady else {
            return nil
        }
        guard let owner = owner(of: ranking, in: leaderboard) else { return nil }
        let views = sides(of: ranking, in: owner, now: now).map { owner, name in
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
        // Contents are hashed by sort key, which is the same for opposite scores in opposite orders.
        if real.total > 0, real.board?.rules.first.order != draft.board?.rules.first.order { comparison.isSame = false }
        if offset == 0, ranking == nil {
            comparison.firstBefore = Array(rows.prefix(DraftComparison.firstCount))
            comparison.firstAfter = draft.entries(0..<min(draft.total, DraftComparison.firstCount), metadata: false)
        }
        if !comparison.isSame, let name = ranking?.season, let board = draft.board, leaderboard.draft != nil {
            let scope: RewardScope = ranking?.level.map { .level(dimension: $0.name, value: $0.value) } ?? .leaderboard
            comparison.rewardChanges = leaderboard.rewardChanges(
                in: name, scope, of: real.board, replacedBy: board, from: offset, in: shard)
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

    private func owner(of ranking: DraftRanking?, in whole: Leaderboard) -> Leaderboard? {
        guard let name = ranking?.level else { return whole }
        return shard.drafts.number(of: name, in: whole).flatMap(shard.drafts.level(numbered:))
    }

    /// The real side, then the draft's.
    private func sides(of ranking: DraftRanking?, in leaderboard: Leaderboard, now: Timestamp) -> [Side] {
        let (draft, legacy) = (leaderboard.draft, shard.drafts.legacyDraft(of: leaderboard))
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
    /// The rankings whose sides have other entries, or order them by other rules. It loads no season.
    fileprivate var changedRankings: [SeasonName?] {
        func contents(at index: Int?) -> BoardSum {
            guard let slot = index.map({ seasons[$0] }) else { return BoardSum(entryCount: 0, content: .zero) }
            return slot.board.map { BoardSum(entryCount: $0.count, content: $0.content) } ?? slot.closing
        }
        var seen = Set<SeasonName?>()
        let usual = Scoring(definition, excluding: [])
        return exchangedSlots.map(\.ranking).filter { name in
            guard seen.insert(name).inserted else { return false }
            let (real, new) = (name.flatMap { index(ofSeason: $0.id, window: $0.window) }, draftIndex(of: name))
            let old = name == nil ? BoardSum(entryCount: allTime.count, content: allTime.content) : contents(at: real)
            guard old == contents(at: new) else { return true }
            guard old.entryCount > 0, let new else { return false }
            let before = (real.flatMap { self[seasons[$0].note.scoring] } ?? usual).definition
            let after = scoring(of: seasons[new]).definition
            if old.entryCount == 1 { return before.columns[0].order != after.columns[0].order }
            return before.tie != after.tie || before.columns.map(\.order) != after.columns.map(\.order)
        }
    }

    fileprivate func rewardChanges(
        in name: SeasonName, _ scope: RewardScope, of real: Board?, replacedBy draft: Board, from offset: Int,
        in shard: Shard
    ) -> [DraftComparison.RewardChange] {
        guard let index = index(ofSeason: name.id, window: name.window), seasons[index].isClosed,
            let old = real.map({ Winners($0, as: scope, ofSeasonAt: index, in: self, of: shard) }), !old.rewards.isEmpty
        else { return [] }
        let new = Winners(draft, as: scope, ofSeasonAt: index, in: self, of: shard)
        let sides = [old, new].map { $0.places.users(at: offset..<offset + DraftComparison.rowCountMax) }
        var (changes, seen) = ([DraftComparison.RewardChange](), Set<[UInt8]>())
        for row in 0..<DraftComparison.rowCountMax {
            for side in sides where row < side.count && seen.insert(side[row]).inserted {
                let user = side[row]
                let (before, after) = (old.place(of: user)?.reward, new.place(of: user)?.reward)
                if before == after { continue }
                let hasClaimed = claim(of: user, in: seasons[index], scope) != nil
                changes.append(.init(user: user, before: before?.name, after: after?.name, hasClaimed: hasClaimed))
                if changes.count == DraftComparison.moveCountMax { return changes }
            }
        }
        return changes
    }
}
