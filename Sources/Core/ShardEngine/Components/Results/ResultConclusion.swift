package import Leaderboards
package import ShardModel

/// Makes the `result.settled` of the seasons that couldn't have it at once, because it needs levels, clans or room.
struct ResultConclusion: TimedWork {
    let shard: Shard

    static func due(in whole: Leaderboard) -> Due? { Due(nowIf: whole.nextConclusion != nil, in: whole) }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        guard let name = whole.nextConclusion, let index = whole.index(ofSeason: name.id, window: name.window) else {
            return []
        }
        var pins: [AnyObject] = []
        defer { pinned += pins.compactMap { $0 as? Members } }
        return shard.results.missing(toSummarize: whole.seasons[index], of: whole, at: now, pins: &pins)
    }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        var count = 0
        while let name = whole.nextConclusion, record.hasRoomForDueWork {
            if let index = whole.index(ofSeason: name.id, window: name.window), shard.results.mayConclude {
                guard shard.results.announceResult(ofSeasonAt: index, in: whole, &record) else { break }
            }
            shard.removeNotes(Note.conclusion(of: SeasonNote(window: name.window, season: name.id)), of: whole, &record)
            count += 1
            record.work += 16
        }
        return count
    }
}

// Each season has one `result.settled`, after the last of its rankings has settled.
extension Results {
    /// Nodes of 0.3.0 can't read the operation.
    fileprivate var mayConclude: Bool { shard.mayWrite(revision: 4) }

    /// Call this after each step that may have been the last of a season's settling.
    func conclude(_ slot: Leaderboard.SeasonSlot, in whole: Leaderboard, _ record: inout RecordBuilder) {
        guard mayConclude, let index = whole.index(ofSeason: slot.season.id, window: slot.window) else { return }
        if let result = whole[slot.note.result] {
            guard result.settlement != nil, result.levels?.stage ?? .announced == .announced,
                !whole.hasWithheldResult(in: slot)
            else { return }
        }
        // The note would keep a small leaderboard from folding, so most never get one.
        let hasRoom = record.hasRoom(for: record.reservedByteCount + record.room.closingByteCountMax)
        // Levels may be on disk, and the rules of clans are stored later in a closing.
        let scopes = whole.rewards(of: slot).map(\.scope) + [whole.mainScope(of: slot) ?? .leaderboard]
        if scopes.allSatisfy({ $0 == .leaderboard }), hasRoom, announceResult(ofSeasonAt: index, in: whole, &record) {
            return
        }
        shard.setNote(Note.conclusion(of: slot.note), slot.name.encoded, in: whole, &record)
    }

    /// The next pieces to load for `preview`.
    package func missing(
        forPreview key: LeaderboardKey, _ season: BoardSelector, now: Timestamp, pins: inout [AnyObject]
    )
        -> [MissingPiece]
    {
        guard let selected = try? select(key, season, now: now), let slot = selected.slot else { return [] }
        return missing(toSummarize: slot, of: selected.leaderboard, at: now, pins: &pins)
    }

    /// What `result.settled` would say if the season settled now. Precondition: its pieces are loaded.
    package func preview(_ key: LeaderboardKey, _ season: BoardSelector, now: Timestamp) throws(Refusal)
        -> SettledResult
    {
        let selected = try select(key, season, now: now)
        if let index = selected.index { return summary(ofSeasonAt: index, in: selected.leaderboard, at: now) }
        var empty = SettledResult(
            season: SettledSeason(
                window: selected.window, season: selected.season?.id ?? "",
                Settlement(at: selected.now, cause: .closing), playerCount: 0, first: []))
        empty.mainRanking = selected.leaderboard.form.definition.mainRanking(in: selected.window)
        return empty
    }

    fileprivate func missing(
        toSummarize slot: Leaderboard.SeasonSlot, of whole: Leaderboard, at now: Timestamp, pins: inout [AnyObject]
    ) -> [MissingPiece] {
        let first: [RewardScope] = [.leaderboard] + (whole.mainScope(of: slot).map { [$0] } ?? [])
        let scopes = first + rankings(of: slot, in: whole, from: .init()).scopes.map(\.0)
        return missing(toVisit: scopes, slot, whole.key, now, &pins)
    }

    /// False if pieces are missing.
    fileprivate func announceResult(ofSeasonAt index: Int, in whole: Leaderboard, _ record: inout RecordBuilder) -> Bool
    {
        var pins: [AnyObject] = []
        let slot = whole.seasons[index]
        guard missing(toSummarize: slot, of: whole, at: record.time, pins: &pins).isEmpty else { return false }
        var result = summary(ofSeasonAt: index, in: whole, at: record.time)
        while !result.winners.isEmpty, result.winners.encoded.count > record.room.scoreByteCountMax / 4 {
            result.winners.removeLast((result.winners.count + 3) / 4)
            result.hasMoreWinners = true
        }
        let operation = ConcludeOperation(leaderboard: whole.number, identity: whole.identity(of: slot), result: result)
        shard.carryOut(operation, into: &record)
        return true
    }

    private func summary(ofSeasonAt index: Int, in whole: Leaderboard, at now: Timestamp) -> SettledResult {
        let slot = whole.seasons[index]
        let main = whole.mainScope(of: slot).flatMap { winners(of: $0, inSeasonAt: index, of: whole, at: now) }
        let podium = 0..<SettledResult.firstCountMax
        let first = main.flatMap { $0.clans == nil ? $0.places.users(at: podium).compactMap($0.place) : nil }
        let settlement = whole[slot.note.result]?.settlement ?? Settlement(at: whole.time(at: now), cause: .closing)
        let playerCount = winners(of: .leaderboard, inSeasonAt: index, of: whole, at: now)?.places.playerCount
        var result = SettledResult(
            season: SettledSeason(
                window: slot.window, season: slot.season.id, settlement, playerCount: playerCount ?? 0,
                first: first ?? []))
        result.mainRanking = whole.mainRanking(of: slot)
        if let table = main?.clans { result.clans = table.clans(at: podium).compactMap(table.row) }
        var page = WinnerPage()
        let next = list(index, of: whole, user: nil, from: .init(), SettledResult.winnerCountMax, at: now, into: &page)
        (result.winners, result.hasMoreWinners) = (page.winners, next != nil || page.withheldCount > 0)
        return result
    }
}

extension Leaderboard {
    fileprivate var nextConclusion: SeasonName? {
        guard hasNotes, kind == .leaderboard, let key = members.notes.firstKey(from: Note.conclusions),
            key.starts(with: Note.conclusions)
        else { return nil }
        return members.notes.decoded(key)
    }

    /// By the standings and clans that the season ended with.
    fileprivate func mainRanking(of slot: SeasonSlot) -> RankingName? {
        var definition = form.definition
        definition.contest.standings = standingsRule(in: slot)
        if definition.contest.groups.isEmpty, let scoring = groupScoring(by: nil, in: slot) {
            definition.contest.groups = [scoring.rule]
        }
        return definition.mainRanking(in: slot.window)
    }

    fileprivate func mainScope(of slot: SeasonSlot) -> RewardScope? {
        mainRanking(of: slot).map { BoardSelector().selecting(named: $0)?.rewardScope ?? .leaderboard }
    }
}
