import BackupStorage
import Foundation

/// Tells a live writer from a dead one by whether its timeline grows while it is pinged.
struct WriterWatch: Sendable {
    enum Verdict {
        case undecided
        case vacant
        case taken(by: TimelineState)
    }

    private struct Sighting {
        let first: Int
        var last: Int
        var deadline: ContinuousClock.Instant
    }

    private var sightings: [Int: Sighting] = [:]

    /// - Parameters:
    ///   - ends: of the timelines that others may be writing
    ///   - reading: when they were read
    mutating func observe(_ ends: [TimelineState], during reading: ClosedRange<ContinuousClock.Instant>) -> Verdict {
        var verdict = Verdict.vacant
        for end in ends {
            let deadline = reading.upperBound + Self.patience(with: end)
            var seen = sightings[end.timeline] ?? Sighting(first: end.segment, last: end.segment, deadline: deadline)
            if end.segment > seen.first + TimelineState.lateSegmentCountMax { return .taken(by: end) }
            if end.segment != seen.last { (seen.last, seen.deadline) = (end.segment, deadline) }
            sightings[end.timeline] = seen
            if reading.lowerBound < seen.deadline { verdict = .undecided }
        }
        return verdict
    }

    /// Short, because a successor has no backup while it waits.
    private static func patience(with end: TimelineState) -> Duration {
        let untilNextSegment = BackupArchive.silenceMax - max(0, MachineTime.now - end.until)
        // Version 0.2.0 ignores pings, and a cluster may be in a failover.
        let limit: Int64 = end.writer == nil ? .max : end.source.cluster == nil ? 0 : 10_000
        return .milliseconds(max(2500, min(untilNextSegment, limit)))
    }
}

/// A file that records that this node has run beside the location's writer.
///
/// Without it, a copy would take the location over as soon as the original restarts or dies.
struct RefusalMarker: Sendable {
    let path: String
    let location: String

    var isSet: Bool { FileManager.default.contents(atPath: path) == Data(location.utf8) }

    func set() throws { try Data(location.utf8).write(to: URL(fileURLWithPath: path)) }

    func remove() throws { if isSet { try FileManager.default.removeItem(atPath: path) } }
}
