package import Leaderboards
import RankTrees
package import ShardModel

/// Takes a level's scores out of all open rankings, or brings them back, a few players in each step (docs/internals/shards.md).
///
/// A note marks the level until that is complete. The caller takes the steps, and due work does if the caller is gone.
/// Players leave from the last place up, so nobody is promoted along the way.
///
/// Precondition: all levels are in memory.
package struct LevelClearing {
    /// The value of that note. It is empty for a clear that can't be undone, as beside nodes of 0.3.0.
    private enum Work: UInt8 {
        case clear = 1
        /// A clear, after which the level is deleted with its closed seasons.
        case purge, undo
    }

    let shard: Shard

    /// Begins a clear, and takes its first step.
    package func begin(_ name: LevelName, in key: LeaderboardKey, requestKey: String?, into record: inout RecordBuilder)
        throws(Refusal) -> LevelChange
    {
        try begin(shard.mayWrite(revision: 4) ? .clear : nil, name, in: key, requestKey: requestKey, into: &record)
    }

    /// Begins deleting a level with its settings and all its seasons.
    ///
    /// - Parameter isForced: even if it was played in a season with prizes that has ended
    package func purge(_ name: LevelName, in key: LeaderboardKey, isForced: Bool, into record: inout RecordBuilder)
        throws(Refusal)
        -> LevelChange
    {
        guard shard.mayWrite(revision: 4) else { throw .objection(.olderNodes) }
        let whole = try shard.defined(key, at: record.time)
        let level = try LevelRankings(shard.levels.changeable(name, of: whole), of: whole, in: shard)?.level
        if !isForced, let level, level.seasons.contains(where: { decidesPrizes($0.name, of: whole, at: record.time) }) {
            throw .objection(.endedSeason)
        }
        return try begin(.purge, name, in: key, requestKey: nil, into: &record)
    }

    /// Begins the undo of the last clear.
    package func undo(_ name: LevelName, in key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal)
        -> LevelChange
    {
        let whole = try shard.defined(key, at: record.time)
        let id = try shard.levels.changeable(name, of: whole)
        if let work = whole.members.notes[id.clearingNote] {
            guard work == [Work.undo.rawValue] else { throw .objection(.busy) }
            return shard.levels.change(of: id, in: whole, isChange: false)
        }
        guard var stored = whole.storedLevel(id),
            let level = try LevelRankings(id, of: whole, in: shard)?.level, let kept = level.clearedEntries,
            let first = stored.clears.firstIndex(where: { $0.arrivedBy == kept.clearedAt }), record.time < kept.until,
            whole.replays.recomputedAt ?? kept.clearedAt <= kept.clearedAt
        else { throw .objection(.noLevelClearToUndo) }
        guard level.allTime.count == 0 else { throw .objection(.levelHasNewScores) }
        try whole.account?.require(Holdings(entries: level.clearedEntryCount))
        try shard.propose(.levelClear(whole, name), into: &record)
        // Later clears found the level empty.
        let clears = Array(stored.clears[first...])
        stored.clears.removeLast(clears.count)
        try shard.levels.store(stored, as: id, in: whole, &record)
        let now = whole.time(at: record.time)
        let waiting = whole.seasons.filter { whole.awaitsClosing($0, at: now) && whole.willHaveResult($0) }
        shard.levels.remember(undone: clears, of: id, missing: waiting.map(\.name), in: whole, &record)
        shard.clearedEntries.postponeExpiry(in: level, &record)
        return start(.undo, id, of: whole, &record)
    }

    /// Takes the next step, if the level is still being cleared or restored.
    package func proceed(_ name: LevelName, in key: LeaderboardKey, into record: inout RecordBuilder) throws(Refusal)
        -> LevelChange
    {
        let whole = try shard.defined(key, at: record.time)
        let id = try shard.levels.changeable(name, of: whole)
        if whole.members.notes[id.clearingNote] != nil {
            try step(id, of: whole, workMax: RecordBuilder.Work.stepMax, &record)
        }
        return shard.levels.change(of: id, in: whole, isChange: false)
    }

    /// Takes one player's entries out of a level's open rankings, at once.
    ///
    /// - Parameter isForced: even if one is in a season with prizes that has ended
    package func remove(
        _ user: [UInt8], from name: LevelName, in key: LeaderboardKey, isForced: Bool, into record: inout RecordBuilder
    )
        throws(Refusal) -> LevelChange
    {
        let whole = try shard.defined(key, at: record.time)
        let id = try shard.levels.changeable(name, of: whole)
        guard shard.mayWrite(revision: 4) else { throw .objection(.olderNodes) }
        if whole.isHeld(user) || whole.hasLaggingLevels || whole.members.notes[id.clearingNote] != nil {
            throw .objection(.busy)
        }
        guard let rankings = try LevelRankings(id, of: whole, in: shard),
            rankings.level.storedEntry(of: user, in: nil) != nil || rankings.level.clearedPlayer(user) != nil
        else { throw .unknownUser }
        try rankings.catchUp(&record)
        for slot in isForced ? [] : rankings.level.seasons.filter({ !$0.isClosed && !$0.isDraft })
        where rankings.level.storedEntry(of: user, in: slot.name) != nil
            && decidesPrizes(slot.name, of: whole, at: record.time)
        {
            throw .objection(.endedSeason)
        }
        let leaders = [whole, rankings.level].map { shard.leaders(of: $0, watching: user) }
        try rankings.remove(user, keeping: nil, &record)
        let removals: [StoredLevel.Clear] = whole.members.notes.decoded(id.removalNote(of: user)) ?? []
        let removal = StoredLevel.Clear(arrivedBy: record.time, at: whole.time(at: record.time), request: nil)
        let all = Array((removals + [removal]).suffix(StoredLevel.clearCountMax))
        shard.setNote(id.removalNote(of: user), all.encoded, in: whole, &record)
        if !shard.drafts.hasOnlyCopy(ofEntriesOf: user, in: whole) {
            shard.drafts.refreshDraft(of: user, in: whole, into: &record)
        }
        for former in leaders { shard.announceLeaders(since: former, into: &record) }
        whole.recheck()
        return shard.levels.change(of: id, in: whole, isChange: true)
    }

    /// Whether a season has ended, and has a result or will get one.
    private func decidesPrizes(_ season: SeasonName, of whole: Leaderboard, at time: Timestamp) -> Bool {
        guard let slot = whole.index(ofSeason: season.id, window: season.window).map({ whole.seasons[$0] }) else {
            return false
        }
        if slot.isClosed { return whole.hasResult(slot) }
        return whole.awaitsClosing(slot, at: whole.time(at: time)) && whole.willHaveResult(slot)
    }

    private func begin(
        _ work: Work?, _ name: LevelName, in key: LeaderboardKey, requestKey: String?, into record: inout RecordBuilder
    ) throws(Refusal) -> LevelChange {
        let whole = try shard.defined(key, at: record.time)
        let id = try shard.levels.changeable(name, of: whole)
        var level = whole.storedLevel(id) ?? StoredLevel()
        let request = requestKey.map { IDHash(of: Array($0.utf8)) }
        if request != nil, level.clears.contains(where: { $0.request == request }) {
            return shard.levels.change(of: id, in: whole, isChange: false)
        }
        guard !level.clears.isEmpty || whole.levelIndex(of: id.dimension).contains(id.value) else {
            throw .objection(.unknownLevel)
        }
        let running = whole.members.notes[id.clearingNote]
        if running == [Work.undo.rawValue] { throw .objection(.busy) }
        if running != nil, work == .clear { return shard.levels.change(of: id, in: whole, isChange: false) }
        try shard.takeDueSnapshots(of: whole, closingOthers: true, into: &record)
        if work != .purge { try shard.results.checkClear(of: name, in: whole, at: record.time) }
        try shard.propose(.levelClear(whole, name), into: &record)
        level.clears = level.clears.suffix(StoredLevel.clearCountMax - 1)
        level.clears.append(.init(arrivedBy: record.time, at: whole.time(at: record.time), request: request))
        if work == .purge { level.settings = nil }
        try shard.levels.store(level, as: id, in: whole, &record)
        return start(work, id, of: whole, &record)
    }

    private func start(_ work: Work?, _ id: LevelID, of whole: Leaderboard, _ record: inout RecordBuilder)
        -> LevelChange
    {
        shard.setNote(id.clearingNote, work.map { [$0.rawValue] } ?? [], in: whole, &record)
        // It has begun, so a step without room is left to `proceed`.
        try? step(id, of: whole, workMax: RecordBuilder.Work.stepMax, &record)
        return shard.levels.change(of: id, in: whole, isChange: true)
    }

    private func step(_ id: LevelID, of whole: Leaderboard, workMax: Int, _ record: inout RecordBuilder) throws(Refusal)
    {
        let work = whole.members.notes[id.clearingNote]?.first.flatMap(Work.init)
        if let rankings = try LevelRankings(id, of: whole, in: shard) {
            try rankings.catchUp(&record)
            let level = rankings.level
            let owners = work == .undo ? [whole, level] : [whole]
            let leaders = owners.map(shard.leadingMembers)
            let isComplete: Bool
            do {
                defer {
                    for (owner, former) in zip(owners, leaders) {
                        shard.announceLeaders(replacing: former, in: owner, &record)
                    }
                }
                isComplete = try advance(work, rankings, whole.storedLevel(id), workMax: workMax, &record)
            }
            guard isComplete else { return }
            if work == .purge { shard.dimensionValues.free(level, of: whole, into: &record) }
        }
        shard.setNote(id.clearingNote, nil, in: whole, &record)
        whole.recheck()
    }

    /// Returns whether no player is left.
    private func advance(
        _ work: Work?, _ rankings: LevelRankings, _ stored: StoredLevel?, workMax: Int, _ record: inout RecordBuilder
    ) throws(Refusal) -> Bool {
        let (level, end, workEnd) = (rankings.level, record.batchEnd, record.work + workMax)
        if work == .clear, let time = stored?.clears.last?.arrivedBy,
            !shard.clearedEntries.begin(at: time, in: level, &record)
        {
            return false
        }
        while record.isBefore(end), record.work < workEnd {
            if work == .undo {
                guard let next = level.nextClearedPlayer else {
                    return shard.clearedEntries.dropSome(of: level, &record)
                }
                try rankings.restore(next, &record)
                continue
            }
            let index = level.allTime.count - 1
            guard index >= 0, let last = level.allTime.ranking.forest.entry(at: index, in: 0) else { return true }
            let place = level.rules.tie == .last ? ~UInt32(index) : UInt32(index)
            try rankings.remove(
                level.members.name(of: level.allTime.member(of: last.slot)), keeping: work == .clear ? place : nil,
                &record)
        }
        return work != .undo && level.allTime.count == 0
    }
}

// Continues a clear whose caller is gone.
extension LevelClearing: TimedWork {
    static func due(in whole: Leaderboard) -> Due? { Due(nowIf: whole.isClearingLevel, in: whole) }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        whole.isClearingLevel ? shard.missingLevels(of: whole) : []
    }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) throws(Refusal) -> Int {
        guard whole.isClearingLevel, let note = whole.members.notes.firstKey(from: Note.clearingLevels),
            shard.missingLevels(of: whole).isEmpty
        else { return 0 }
        guard record.hasRoomForDueWork else { return 1 }
        record.isPutOff = false
        do { try step(LevelID(note: note), of: whole, workMax: Shard.dueWorkMax, &record) } catch {
            // Without room, it continues in the next record.
            if !record.isPutOff { throw error }
        }
        return 1
    }
}

extension Shard {
    package var levelClearing: LevelClearing { LevelClearing(shard: self) }
}
