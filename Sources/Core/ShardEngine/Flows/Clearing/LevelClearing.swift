package import Leaderboards
import RankTrees
package import ShardModel

/// Takes a level's scores out of all open rankings, a few players in each step (docs/internals/shards.md).
///
/// A note marks the level until it is empty. The caller takes the steps, and due work does if the caller is gone.
/// Players leave from the last place up, so nobody is promoted along the way.
package struct LevelClearing {
    let shard: Shard

    /// Begins a clear, and takes its first step. Precondition: all levels are in memory.
    package func begin(_ name: LevelName, in key: LeaderboardKey, requestKey: String?, into record: inout RecordBuilder)
        throws(Refusal) -> LevelChange
    {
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
        try shard.takeDueSnapshots(of: whole, closingOthers: true, into: &record)
        try shard.propose(.levelClear(whole, name), into: &record)
        level.clears = level.clears.suffix(StoredLevel.clearCountMax - 1)
        level.clears.append(.init(arrivedBy: record.time, at: whole.time(at: record.time), request: request))
        try shard.levels.store(level, as: id, in: whole, &record)
        shard.setNote(id.clearingNote, [], in: whole, &record)
        // The clear has begun, so a step without room is left to `proceed`.
        try? step(id, of: whole, workMax: RecordBuilder.Work.stepMax, &record)
        return shard.levels.change(of: id, in: whole, isChange: true)
    }

    /// Takes the next step, if the level is still being cleared. Precondition: all levels are in memory.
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

    private func step(_ id: LevelID, of whole: Leaderboard, workMax: Int, _ record: inout RecordBuilder) throws(Refusal)
    {
        let level = LevelKey(
            whole: whole.key, dimension: whole.form.definition.dimensions[id.dimension],
            value: String(decoding: id.value, as: UTF8.self))
        if let number = shard.number(of: level, in: whole) {
            let levelBoard = try shard.loaded(number)
            try shard.takeDueSnapshots(of: whole, closingOthers: true, into: &record)
            try catchUp(levelBoard, with: whole, &record)
            try removePlayers(of: levelBoard, level, from: whole, workMax: workMax, &record)
            if levelBoard.allTime.count > 0 { return }
        }
        shard.setNote(id.clearingNote, nil, in: whole, &record)
        whole.recheck()
    }

    /// Closes the seasons of a level that must not change any more.
    private func catchUp(_ level: Leaderboard, with whole: Leaderboard, _ record: inout RecordBuilder) throws(Refusal) {
        try record.requireRoomForClosing()
        shard.closeLaggingSeasons(of: level, in: whole, into: &record)
        try shard.takeDueSnapshots(of: level, into: &record)
        // Like a score, a clear gives its period a snapshot. Otherwise the one before would stand for it.
        guard whole.form.hasSnapshots else { return }
        let now = whole.time(at: record.time)
        for window in whole.definition.windows where window.snapshotsKept != nil {
            guard let season = try shard.seasonToOpen(of: window, at: now, in: whole, now: now) else { continue }
            shard.open(season, of: window, in: whole, into: &record)
        }
        shard.matchSeasons(of: level, to: whole, at: now, onlySnapshots: true, into: &record)
    }

    private func removePlayers(
        of levelBoard: Leaderboard, _ level: LevelKey, from whole: Leaderboard, workMax: Int,
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        let prefix = LevelKey(whole: whole.key, dimension: level.dimension, value: "").key.id.utf8
        var (siblings, crossing) = ([Leaderboard](), [Leaderboard]())
        let hasOneDimension = whole.form.definition.runDimensions.count == 1
        for other in try shard.levelNumbers(of: whole).map(shard.loaded)
        where other !== levelBoard && other.kind == .level {
            let isSibling = hasOneDimension || other.key.id.utf8.starts(with: prefix)
            if isSibling { siblings.append(other) } else { crossing.append(other) }
        }
        let (leaders, remainder) = (shard.leadingMembers(of: whole), LevelRemainder(whole.definition))
        defer { shard.announceLeaders(replacing: leaders, in: whole, &record) }
        let (end, workEnd) = (record.batchEnd, record.work + workMax)
        while record.isBefore(end), record.work < workEnd, levelBoard.allTime.count > 0,
            let last = levelBoard.allTime.ranking.forest.entry(at: levelBoard.allTime.count - 1, in: 0)
        {
            let user = levelBoard.members.name(of: levelBoard.allTime.member(of: last.slot))
            let lost = levelBoard.openEntries(of: user)
            for other in crossing.having(user, &record) {
                try catchUp(other, with: whole, &record)
                let former = shard.leadingMembers(of: other)
                let changes = remainder.withoutCopies(of: lost, among: other.openEntries(of: user))
                try rewrite(changes, of: user, in: other, &record)
                shard.announceLeaders(replacing: former, in: other, &record)
            }
            let changes = remainder.changes(of: whole.openEntries(of: user), without: lost) {
                siblings.having(user, &record).map { $0.openEntries(of: user) }
            }
            try rewrite(changes, of: user, in: whole, &record)
            _ = user.withUnsafeBytes { name in
                shard.apply(shard.log(RemovalOperation(leaderboard: levelBoard.number, user: name), into: &record))
            }
            // Readers of a level wait for the whole's last record.
            shard.changed(whole)
            record.work += 1 + lost.count + 2 * changes.count
        }
    }

    private func rewrite(
        _ changes: [LevelRemainder.Change], of user: [UInt8], in leaderboard: Leaderboard, _ record: inout RecordBuilder
    ) throws(Refusal) {
        // With room for the removal from the level, and for the end of the clear.
        var count = 1024
        for (season, entry) in changes {
            count += record.measure(
                RewriteOperation(
                    leaderboard: 0, season: season, user: user, entry: entry, earlierTieCount: nil, content: .zero))
        }
        try record.reserve(count)
        for (season, entry) in changes {
            shard.rewriteEntry(of: user, in: season, of: leaderboard, to: entry, into: &record)
        }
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

extension [Leaderboard] {
    fileprivate func having(_ user: [UInt8], _ record: inout RecordBuilder) -> [Leaderboard] {
        let found = filter { level in user.withUnsafeBytes { level.hasMember($0) } }
        record.work += count / 32 + found.count
        return found
    }
}

extension Leaderboard {
    fileprivate func openEntries(of user: [UInt8]) -> LevelRemainder.Entries {
        guard let member = members.find(user) else { return [] }
        let seasons: [SeasonName?] = slots(withEntryOf: member).filter { !$0.isDraft }.map { $0.name }
        return (seasons + [nil]).compactMap { season in storedEntry(of: user, in: season).map { (season, $0) } }
    }
}

extension Shard {
    package var levelClearing: LevelClearing { LevelClearing(shard: self) }
}
