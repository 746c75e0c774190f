import BackupStorage
import Leaderboards

/// Decides which timeline a restore uses. It refuses to choose between timelines that were written side by side.
struct TimelineChoice {
    let location: String
    /// The one written last at the end.
    let all: [ArchiveTimeline]

    func choose(at time: Timestamp?, timeline: Int?) throws -> ArchiveTimeline {
        let named = all.filter { timeline == nil || $0.number == timeline }
        let covering = named.filter { $0.covers(time) }
        let current = covering.filter { old in !covering.contains { $0.succession(of: old) == .follows } }
        guard let chosen = current.last else { throw absence(at: time, timeline: timeline, among: named) }
        let rivals = current.filter { $0.number == chosen.number || $0.overlaps(chosen) }
        guard rivals.count > 1 else { return chosen }
        let choices = rivals.map { "timeline \($0.number) by \($0.source) (\($0.period))" }
        throw BackupError.refused(
            "\(location) has timelines that were written at the same time: \(choices.joined(separator: " and ")). "
                + "Choose one with --timeline, or with the setting restore-timeline")
    }

    /// After a clock is set back, two timelines cover the same times. Only the operator knows which clock was right.
    func adviceOnDoubt(about chosen: ArchiveTimeline, at time: Timestamp?) -> String {
        let candidates = all.filter { $0.number < chosen.number && $0.covers(time) }
        guard let earlier = candidates.map(\.number).max() else {
            return "To restore anyway, add --timeline \(chosen.number)"
        }
        return "If the clock was instead behind when timeline \(chosen.number) began, add --timeline \(earlier). "
            + "Otherwise, to restore anyway, add --timeline \(chosen.number)"
    }

    private func absence(at time: Timestamp?, timeline: Int?, among named: [ArchiveTimeline]) -> BackupError {
        guard let time, let last = named.last else {
            return .refused("\(location) has no backup" + (timeline.map { " in timeline \($0)" } ?? ""))
        }
        let advice = time.milliseconds > last.until ? ". An idle node extends it once a minute: wait, or omit --at" : ""
        let periods = named.map(\.period).joined(separator: " and ")
        return .refused("the backup doesn't cover \(time), only \(periods)\(advice)")
    }
}

extension ArchiveTimeline {
    /// When its first successor began.
    func replacementTime(among all: [ArchiveTimeline]) -> Int64? {
        all.filter { $0.succession(of: self) == .follows }.compactMap { $0.end?.begun }.min()
    }

    fileprivate var period: String { "\(Timestamp(milliseconds: bases[0].time)) to \(Timestamp(milliseconds: until))" }

    fileprivate func covers(_ time: Timestamp?) -> Bool {
        time.map { (bases[0].time...until).contains($0.milliseconds) } ?? true
    }

    fileprivate func succession(of other: ArchiveTimeline) -> TimelineState.Succession {
        other.end.flatMap { end?.succession(of: $0) } ?? .unknown
    }

    fileprivate func overlaps(_ other: ArchiveTimeline) -> Bool {
        succession(of: other) == .overlaps || other.succession(of: self) == .overlaps
            || (other.until > bases[0].time && other.bases[0].time < until)
    }
}
