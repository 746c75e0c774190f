import Leaderboards

/// Notices that a restore to `time` would leave out earlier writes, because a wrong clock gave them later times.
struct ClockCheck {
    let time: Int64
    /// When the timeline had ended at the latest. Any later time in it comes from a clock that was ahead.
    let latestEnd: Int64
    let onDoubt: @Sendable (String) throws -> Void

    /// Checks a round that began before `time`, or the first one after it. Returns whether its times are plausible.
    ///
    /// - Parameters:
    ///   - recordTime: the latest time in the records so far
    ///   - lastGood: the time of the previous round, if that can be restored
    func passes(_ round: TimelineState, recordTime: Int64, lastGood: Int64?) throws -> Bool {
        let stamp = max(recordTime, round.until)
        // After a clock is set back, shards keep their later time.
        guard stamp > time, stamp > min(round.controlReadAt, latestEnd) + MachineTime.tolerance else { return true }
        let advice = lastGood.map { "use --at \(Timestamp(milliseconds: $0)) or earlier" } ?? "use an earlier time"
        try onDoubt(
            "a clock was ahead (\(Timestamp(milliseconds: stamp))), so a restore to \(Timestamp(milliseconds: time)) "
                + "may lack writes from before that time: omit --at, or \(advice)")
        return false
    }
}
