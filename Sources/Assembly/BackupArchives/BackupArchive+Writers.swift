import AsyncIO
import BackupStorage
import Foundation
import Leaderboards
import StoragePorts

/// The machine's own time, for comparisons with times that other processes have stored.
enum MachineTime {
    /// Milliseconds by which healthy clocks may differ.
    static let tolerance: Int64 = 10_000

    static var now: Int64 { Int64(Date().timeIntervalSince1970 * 1000) }

    static func isAhead(_ time: Int64) -> Bool { time > now + tolerance }
}

/// Why an earlier timeline may be the right one instead of its successor.
enum TimelineDispute: String {
    /// Its writer has come back, and found another in its place.
    case returned
    /// It has records that the successor's writer has lost, or never had.
    case rollback
}

// Finding out who writes to a location.
extension BackupArchive {
    /// Milliseconds within which even an idle node writes a segment.
    static let silenceMax: Int64 = 75_000
    private static let pingKey = "probes/ping"

    /// Describes a node that wrote recently and hasn't shut down. It may have crashed since. Only reads.
    package func liveWriter() async throws -> String? {
        let states = try await translated { try await ends().map(\.state) }
        let live = states.last { state in
            state.isClosed != true && abs(MachineTime.now - state.until) < Self.silenceMax
                && !states.contains { $0.succession(of: state) == .follows }
        }
        return live.map {
            "\($0.source.name) was writing to \(location) \(max(0, MachineTime.now - $0.until) / 1000) s ago"
        }
    }

    /// The ends of the timelines that have a segment, in ascending order.
    func ends(except own: Int? = nil) async throws -> [TimelineEnd] {
        let found = try await timelines().filter { $0 != own }.inParallel(8) { try await end(of: $0) }
        return found.compactMap { $0 }.sorted { $0.state.timeline < $1.state.timeline }
    }

    /// Asks the location's writer for a segment, even if it is idle.
    func ping() async throws { try await store.put(Self.pingKey, Array(UUID().uuidString.utf8)) }

    /// Changes with each ping. An unreadable one doesn't stop the backup.
    func lastPing() async throws -> [UInt8]? {
        do { return try await store.get(Self.pingKey) } catch let error as ObjectStoreError {
            if case .unavailable = error { throw error }
            return nil
        }
    }

    func dispute(_ successor: Int, for timeline: Int, because reason: TimelineDispute) async throws {
        try await store.put(Self.key(ofDispute: successor), Array("\(timeline) \(reason.rawValue)".utf8))
    }

    func isDisputed(_ timeline: Int) async throws -> Bool { try await store.get(Self.key(ofDispute: timeline)) != nil }

    /// Throws if the timeline that this one replaced may be the right one.
    func requireUndisputed(_ timeline: Int) async throws {
        let key = Self.key(ofDispute: timeline)
        guard let bytes = try await store.get(key) else { return }
        let text = String(decoding: bytes, as: UTF8.self)
        let earlier = text.prefix(while: \.isNumber)
        let cause =
            text.hasSuffix(TimelineDispute.rollback.rawValue)
            ? "the node's data went back to an older state, and timeline \(earlier) has writes that it has lost"
            : "the node of timeline \(earlier) came back after timeline \(timeline) had replaced it"
        throw BackupError.refused(
            "\(cause), so a restore needs --timeline or restore-timeline. "
                + "If timeline \(timeline) is the right one, delete \(key) in \(location)")
    }

    private static func key(ofDispute timeline: Int) -> String { "probes/disputed-\(timeline)" }

    /// Throws if the store lets a second conditional write replace the first.
    func probeConditionalWrites() async throws {
        guard location.hasPrefix("s3://") else { return }
        let key = "probes/\(UUID().uuidString)"
        _ = try await store.putIfAbsent(key, [1])
        let isReplaced = try await store.putIfAbsent(key, [2])
        try await store.delete(key)
        guard isReplaced else { return }
        throw BackupError.refused(
            "the bucket ignores conditional writes (If-None-Match), so two nodes could overwrite each other's "
                + "segments: use another provider or a directory")
    }
}
