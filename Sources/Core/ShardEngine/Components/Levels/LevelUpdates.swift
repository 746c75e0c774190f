import Leaderboards
import ShardModel

/// Tells the levels that all-time was turned off or on, since each counts its own entries, and how long attachments are
/// kept. Other changes of the definition can wait for a level's next score.
struct LevelUpdates: TimedWork {
    let shard: Shard

    private static let note: [UInt8] = [0xEE]

    /// Call this after a definition has changed.
    func start(in whole: Leaderboard, after old: LeaderboardDefinition, _ record: inout RecordBuilder) {
        let changed = old.contest.rankingsOff.symmetricDifference(whole.form.rankingsOff)
        guard changed.contains(.allTime) || old.expiry.attachmentDays != whole.form.definition.expiry.attachmentDays
        else { return }
        if whole.form.hasLevels { shard.setNote(Self.note, [], in: whole, &record) }
    }

    static func due(in whole: Leaderboard) -> Due? { Due(nowIf: isPending(in: whole), in: whole) }

    private static func isPending(in whole: Leaderboard) -> Bool {
        whole.form.hasLevels && whole.hasNotes && whole.members.notes[note] != nil
    }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        Self.isPending(in: whole) ? shard.missingLevels(of: whole) : []
    }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        guard Self.isPending(in: whole), shard.missingLevels(of: whole).isEmpty else { return 0 }
        let (off, days) = (whole.form.rankingsOff.intersection(.allTime), whole.form.definition.expiry.attachmentDays)
        for level in shard.levelNumbers(of: whole).lazy.map(shard.residentLeaderboard)
        where level.kind == .level
            && (level.form.rankingsOff != off || level.form.definition.expiry.attachmentDays != days)
        {
            guard record.hasRoomForDueWork else { return 1 }
            var definition = level.definition
            (definition.contest.rankingsOff, definition.expiry.attachmentDays) = (off, days)
            shard.redefine(level, definition, into: &record)
            record.work += 4
        }
        shard.setNote(Self.note, nil, in: whole, &record)
        return 1
    }
}
