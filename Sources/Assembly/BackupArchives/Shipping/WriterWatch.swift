import BackupStorage
import Foundation
import NodeCalls
import NodeRuntime
import NodeSettings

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
/// Without it, a copy would take the location over as soon as the original restarts or dies. The file has the location
/// and, unless 0.3.0 wrote it, a line with the reason.
struct RefusalMarker: Sendable {
    enum Reason: String {
        /// The other node came later.
        case replaced
        case duplicate
    }

    let path: String
    let location: String

    init(_ archive: BackupArchive, _ settings: Settings) {
        (path, location) = (settings.dataDirectory + "/backup-refused", archive.location)
    }

    private var lines: [Substring] {
        String(decoding: FileManager.default.contents(atPath: path) ?? Data(), as: UTF8.self).split(separator: "\n")
    }

    var isSet: Bool { lines.first == location[...] }

    var objection: NodeStanding.Objection? {
        guard isSet, let reason = lines.last.flatMap({ Reason(rawValue: String($0)) }) else { return nil }
        let takeOver =
            "If this node has the data that counts, stop the other one, and delete \(path)."
        return switch reason {
        case .replaced:
            .init(.replaced("a node that was restored from its backup has taken over"), advice: "Stop it. \(takeOver)")
        case .duplicate:
            .init(
                .duplicate("it was started while the original was writing their backup"),
                advice: "For a rehearsal, restore again with --as-copy. \(takeOver)")
        }
    }

    func set(_ reason: Reason) throws { try Data("\(location)\n\(reason)".utf8).write(to: URL(fileURLWithPath: path)) }

    func remove() throws { if isSet { try FileManager.default.removeItem(atPath: path) } }
}
