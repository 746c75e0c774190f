package import Leaderboards
package import ShardModel

/// Struck scores (docs/internals/players.md).
package struct Strikes {
    let shard: Shard

    var watches: [ScoreWatch] {
        get { shard.states.strikes }
        nonmutating _modify { yield &shard.states.strikes }
    }

    /// A page of struck scores, or the one with an id.
    package func strikes(
        on key: LeaderboardKey, id: String?, user: [UInt8]?, after last: String?, limit: Int, now: Timestamp
    )
        throws(Refusal) -> [PlayerScore]
    {
        let leaderboard = try shard.resident(key, at: now)
        guard let id else { return leaderboard.strikes(of: user, after: last, limit: limit) }
        return leaderboard.struckScore(id).map { [$0] } ?? []
    }

    package func hasStrikes(on key: LeaderboardKey, now: Timestamp) throws(Refusal) -> Bool {
        try shard.resident(key, at: now).hasStrikes
    }

    /// All levels, if the score's event is too old to name its own.
    func levels(of score: RecordedScore, in whole: Leaderboard) -> [(number: UInt32, value: FeedEvent.Dimension)] {
        let values =
            score.runDimensions ?? whole.allLevels.map { FeedEvent.Dimension(name: $0.dimension, value: $0.value) }
        return values.compactMap { value in
            shard.number(of: LevelKey(whole: whole.key, dimension: value.name, value: value.value), in: whole)
                .map { ($0, value) }
        }
    }

    /// Events have the real time, and nothing else says what a test clock showed then.
    func noteRealTime(ofSnapshot slot: Leaderboard.SeasonSlot, in whole: Leaderboard, into record: inout RecordBuilder)
    {
        guard whole.form.definition.clockOffsetMilliseconds != 0, whole.showsAllTime(slot.window), !whole.kind.isLevel
        else { return }
        shard.note(slot.note.realTime, Milestone(reviewCount: whole.reviewCount, at: record.time), in: whole, &record)
    }

    /// Lets later strikes find the snapshots of the windows that a new definition removes.
    func noteRemovedSnapshots(
        of leaderboard: Leaderboard, before new: LeaderboardDefinition, into record: inout RecordBuilder
    ) {
        for name in leaderboard.form.windowNames
        where leaderboard.showsAllTime(name) && !new.windows.contains(where: { $0.name == name }) {
            let taken = leaderboard.seasons.filter { $0.window == name && $0.isClosed }
            guard let last = taken.map(\.closesAt).max() else { continue }
            shard.note(
                Note.lastSnapshot(of: name), Milestone(reviewCount: leaderboard.reviewCount, at: last), in: leaderboard,
                &record)
        }
    }
}

extension Shard {
    package var strikes: Strikes { Strikes(shard: self) }
}

extension SeasonNote {
    var realTime: NoteKey<Milestone> { NoteKey(in: prefix, "S") }
}
