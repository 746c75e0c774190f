package import Leaderboards
package import ShardModel

extension Shard {
    /// Adds bonus or penalty points, in the unit of the standings that they are for. See `Adjustments.add`.
    package func adjust(
        _ new: Adjustment, isDated: Bool, isForced: Bool, requestKey: String?, to key: LeaderboardKey,
        into record: inout RecordBuilder
    ) throws(Refusal) -> (adjustment: Adjustment, isChange: Bool) {
        let whole = try defined(key, at: record.time)
        let now = whole.time(at: record.time)
        var new = new
        new.isOfSum = whole.adjustsSum(at: isDated ? new.at : now, now: now)
        return try adjustments.add(
            new, isDated: isDated, isForced: isForced, requestKey: requestKey, to: whole, into: &record)
    }
}

extension Leaderboard {
    /// The present rule gives the unit, unless the seasons that have ended with this time all have the other.
    fileprivate func adjustsSum(at instant: Timestamp, now: Timestamp) -> Bool {
        let present = form.definition.contest.standings?.points == nil
        let ended = slots(at: instant).filter {
            !$0.isDraft && !showsAllTime($0.window) && ($0.isClosed || awaitsClosing($0, at: now))
        }
        let units = ended.map { standingsRule(in: $0)?.points == nil }
        return units.contains(present) ? present : units.first ?? present
    }
}
