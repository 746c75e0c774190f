import Leaderboards
import ShardModel

/// A ranking that a score may have counted in. Slices and groups follow their ranking's entries.
struct AffectedRanking {
    /// A strike is one step of its shard, and must fit into one record.
    static let countMax = 2000

    /// The whole leaderboard, or the level of a run dimension's value.
    let leaderboard: Leaderboard
    let whole: Leaderboard
    let level: FeedEvent.Dimension?
    /// Nil for all-time.
    let slot: Leaderboard.SeasonSlot?
    var isSnapshot = false
    /// Older versions didn't note whether a window that they removed had snapshots, so the player's entry must show it.
    var isPresumed = false
    /// The real time of a snapshot that was taken by a test clock.
    var takenAt: Timestamp?

    /// The ranking's season, unless it is all-time or a snapshot of that.
    var ownSeason: SeasonName? { isSnapshot ? nil : slot?.name }

    func matches(_ change: StrikeResult.Change) -> Bool { change.season == slot?.name && change.level == level }

    /// Whether the player's entries were removed after the score, this one included.
    func hasLost(_ score: RecordedScore) -> Bool {
        guard let removedAt = score.removedAt else { return false }
        return slot.map { !$0.isClosed || removedAt < leaderboard.closing(of: $0) } ?? true
    }

    /// Whether the score's level was cleared after it, while this ranking was open.
    func wasCleared(of score: RecordedScore, by user: [UInt8]) -> Bool {
        let levels = score.runDimensions ?? []
        return whole.clearTime(ofRunOn: levels, by: user, receivedAt: score.receivedAt).map(wasOpen(at:)) == true
            || whole.undoMissed(slot?.name, ofRunOn: levels, receivedAt: score.receivedAt)
    }

    func wasOpen(at time: Timestamp) -> Bool {
        slot.map { !whole.wasSealed($0.name, at: time) } ?? true
    }

    /// Seasons of a removed window count too: they keep their entries, and the window may return.
    fileprivate func mayCount(_ score: RecordedScore, windows: [String], rebuiltAt: [String: Timestamp]) -> Bool {
        guard let slot else { return true }
        if isSnapshot { return slot.isClosed && wasOpen(for: score) }
        let isRebuilt = rebuiltAt[slot.window].map { score.receivedAt <= $0 } ?? false
        return isNamed(by: score) || (spans(score) && (!slot.isClosed || isRebuilt || windows.contains(slot.window)))
    }

    /// Whether the score's event says that it counted in the season.
    func isNamed(by score: RecordedScore) -> Bool {
        score.seasons.contains { $0.name == slot?.name && $0.result != nil }
    }

    /// Whether the score belongs to the season by its time, as in a window that a replay has filled.
    func spans(_ score: RecordedScore) -> Bool {
        guard let slot, slot.season.contains(score.at) else { return false }
        return ReplayedEvent(score).counts(in: slot.season, of: slot.window)
    }

    /// Whether the score arrived before the season was sealed. With a test clock, its own time decides in doubt.
    func wasOpen(for score: RecordedScore) -> Bool {
        if let takenAt, score.receivedAt != takenAt { return score.receivedAt < takenAt }
        return (leaderboard.form.definition.clockOffsetMilliseconds == 0 ? score.receivedAt : score.at) < slot?.closesAt
            ?? .never
    }
}

extension RecordedScore {
    /// Whether its event names a season of the window, which it never does for snapshots.
    func isPlaced(in window: String) -> Bool { seasons.contains { $0.name.window == window } }
}

extension ReplayedEvent {
    /// With the fields that decide where a replay lets the score count.
    init(_ recorded: RecordedScore) {
        self.init(user: [], order: 0, arrivedAt: recorded.receivedAt)
        (score, at, deviceAt, build) = (recorded.score, recorded.at, recorded.deviceAt, recorded.build)
        placements = recorded.seasons.map { Placement($0.name, isLate: $0.result == nil, isFirst: $0.isFirst) }
    }
}

extension Scoring {
    /// The score with the columns' decimals. Nil if a replay has taken it out.
    func counted(_ recorded: RecordedScore) -> RecordedScore? {
        if !exclusions.isEmpty, excludes(ReplayedEvent(recorded)) { return nil }
        var counted = recorded
        do { counted.score = try definition.score(of: recorded.score) } catch { return nil }
        return counted
    }
}

extension Striking {
    /// Each leaderboard's all-time ranking comes before its seasons. Precondition: the score's levels are in memory.
    func rankings(affectedBy score: RecordedScore, of user: [UInt8], in whole: Leaderboard) -> [AffectedRanking] {
        var owners: [(Leaderboard, FeedEvent.Dimension?)] = [(whole, nil)]
        for (number, level) in shard.strikes.levels(of: score, in: whole) {
            owners.append((shard.residentLeaderboard(number), level))
        }
        let (rebuiltAt, hasTestClock) = (whole.replays.rebuiltAt, whole.form.definition.clockOffsetMilliseconds != 0)
        func isSnapshot(_ slot: Leaderboard.SeasonSlot) -> Bool {
            if whole.showsAllTime(slot.window) { return true }
            guard rebuiltAt[slot.window] == nil, let last = whole[Note.lastSnapshot(of: slot.window)] else {
                return false
            }
            return slot.closesAt <= last.at
        }
        func mayBeSnapshot(_ slot: Leaderboard.SeasonSlot) -> Bool {
            slot.isClosed && !isSnapshot(slot) && rebuiltAt[slot.window] == nil
                && !whole.form.windowNames.contains(slot.window) && !score.isPlaced(in: slot.window)
        }
        return owners.flatMap { leaderboard, level in
            let seasons = leaderboard.seasons.filter { !$0.isDraft }
                .map { slot in
                    AffectedRanking(
                        leaderboard: leaderboard, whole: whole, level: level, slot: slot,
                        isSnapshot: isSnapshot(slot) || mayBeSnapshot(slot), isPresumed: mayBeSnapshot(slot),
                        takenAt: hasTestClock ? whole[slot.note.realTime]?.at : nil)
                }
                .filter { $0.mayCount(score, windows: whole.form.windowNames, rebuiltAt: rebuiltAt) }
            return ([AffectedRanking(leaderboard: leaderboard, whole: whole, level: level, slot: nil)] + seasons)
                .filter { !$0.hasLost(score) && !$0.wasCleared(of: score, by: user) }
        }
    }
}
