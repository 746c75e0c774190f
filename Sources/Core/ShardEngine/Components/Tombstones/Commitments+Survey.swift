import Leaderboards
import ShardModel

extension Commitments {
    /// For `covers`. A restore that repeats a banned player's erasure notes a forfeit, which is no new decision.
    init(ofReturning whole: Leaderboard) {
        self.init(of: whole)
        banned += ((bannedNames ?? []) + (whole.account?.bannedNames ?? [])).map(whole.members.firstForfeitTrace)
    }

    /// Visits all bans, strikes and claims, but no entries.
    init(of whole: Leaderboard) {
        let members = whole.members
        let slots: [UInt32] = members.marks.filter { $0.value & Self.banMarks != 0 }.keys.sorted()
        let names: [[UInt8]] = slots.map { members.name(of: $0) }
        incarnation = whole.incarnation
        deletedAt = DeletedLeaderboard(trashKey: whole.key)?.deletedAt
        clockOffsetMilliseconds = whole.form.definition.clockOffsetMilliseconds
        banned =
            names.map { IDHash(of: $0) } + members.erasureTraces(banned: names + (whole.account?.bannedNames ?? []))
        bannedNames = names
        strikes = whole.strikes(of: nil).map {
            Strike(
                id: IDHash(of: Array($0.score.id.utf8)), player: IDHash(of: $0.user), receivedAt: $0.score.receivedAt)
        }
        // Rejected runs name no player or time, so that a restore hides nobody for them.
        let rejected = whole.rejectedRuns.map { IDHash(of: $0) }
        strikes += rejected.map { Strike(id: $0, player: $0, receivedAt: .never) }
        seasons = whole.seasons.compactMap { whole.paidSeason($0) }
        for window in Set(whole.seasons.map(\.window) + whole.form.windowNames).sorted() {
            guard let last = whole.lastDropped(of: window) else { continue }
            dropped.append(DroppedSeasons(window: window, end: last))
        }
    }
}
