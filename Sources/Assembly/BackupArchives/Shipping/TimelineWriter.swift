import BackupStorage
import ControlPlane
import EventHistories
import Leaderboards
import NodeRuntime
import StoragePorts

/// Appends segments to a timeline. After an error it is discarded, and a new one continues from what the archive has.
///
/// The log is the only queue, so at most one segment is in memory.
struct TimelineWriter: Sendable {
    private struct ControlReading: Sendable {
        var delta: ControlDelta
        var request: ShippingProgress.MarkRequest?
    }

    private static let segmentByteCount = 8 << 20
    private static let readingHistory = "reading the history"

    private let archive: BackupArchive
    private let source: ShippingSource
    private let progress: ShippingProgress
    private let controlRead = LingeringRead<ControlReading>()
    private let historyRead = LingeringRead<HistoryChanges>()
    private(set) var state: TimelineState
    /// Set if another segment must follow, even an empty one: a restore of a cluster leaves out the last round's records.
    private(set) var isUnsettled = true
    /// `until` of the last round that this writer has stored.
    private var writtenUntil: Int64?
    /// The fingerprint of the last segment, and when the location last had it.
    private var stored: (fingerprint: [UInt8], at: ContinuousClock.Instant)?

    init(_ state: TimelineState, in archive: BackupArchive, _ source: ShippingSource, _ progress: ShippingProgress) {
        self.state = state
        self.state.writer = source.writer
        self.archive = archive
        self.source = source
        self.progress = progress
    }

    /// Ships everything that has been acknowledged. An idle node writes once a minute, which proves that it still can.
    mutating func shipRound(isLast: Bool, isPinged: Bool) async throws {
        // The last changes are safer in this timeline than in one without a base.
        if MachineTime.isAhead(state.until), state.until > source.now + MachineTime.tolerance, !isLast {
            throw ShippingBreak.gap("the backup is ahead of the clock")
        }
        state.isClosed = isLast ? true : nil
        let (machineTime, begun, before) = (MachineTime.now, source.now, state)
        if state.noteLag(of: begun, behind: machineTime) { isUnsettled = true }
        let history = await readHistory()
        let control = await readControl(scans: isLast)
        if control?.delta.hasLostCommits == true { throw ShippingBreak.lostControlChanges }
        var lasts: [UInt64?] = []
        for log in source.logs { lasts.append(try await log.last()) }
        let controlReadAt = source.now
        let records = try await shipRecords(through: lasts)
        let request = control?.request.flatMap { $0.timeline == before.timeline ? $0 : nil }
        if let request { learn(request.numbers) }
        state.until = max(begun, before.until)
        state.controlReadAt = controlReadAt
        state.shardCount = max(before.shardCount, source.origin.currentShardCount)
        state.control = control?.delta.cursor ?? before.control
        state.history = history?.cursor ?? before.history
        if history?.needsSnapshot == true { state.historyGap = state.segment + 1 }
        let (tables, events) = (control?.delta.tables ?? [], history?.bytes ?? [])
        let hasRecords = state.logs != before.logs
        let hasChanges = hasRecords || !tables.isEmpty || !events.isEmpty || state.historyGap != before.historyGap
        let hasScanned = state.control?.scannedAt != before.control?.scannedAt
        let isWritten = hasChanges || hasScanned || isUnsettled || isLast || isPinged || request != nil
        if isWritten {
            try await append(records, control: tables, history: events, endsRound: true)
        } else if let stored, stored.at.duration(to: .now) > .seconds(5) {
            try await requireLastSegment()
        }
        isUnsettled = source.isCluster && hasRecords
        let (end, until) = (state, isUnsettled ? before.until : state.until)
        let restorableUntil: Int64? = isWritten && !isUnsettled ? until : writtenUntil
        if isWritten { writtenUntil = state.until }
        // A failing history is reported on its own, and a restore rebuilds its events from the records.
        let awaitsHistory =
            source.history != nil && history == nil && progress.current.problems[Self.readingHistory] == nil
        progress.update {
            $0.end = end
            $0.status.restorableUntil = restorableUntil
            // Without the control database the backup isn't complete.
            if control != nil, !awaitsHistory { $0.shippedUntil = min(until, begun) }
            if request != nil, $0.request == request { ($0.request, $0.mark) = (nil, end) }
        }
    }

    private func readHistory() async -> HistoryChanges? {
        guard let history = source.history else { return nil }
        let (cursor, now) = (state.history, Timestamp(milliseconds: source.now))
        return await progress.attempt(Self.readingHistory) {
            try await historyRead.poll { try await history.changes(since: cursor, at: now) }
        }
    }

    private func readControl(scans: Bool) async -> ControlReading? {
        let (source, request, installation) = (source, progress.current.request, state.installation)
        // The base's dump may have versions of rows that no scan has seen.
        let cursor = state.control.map {
            request == nil ? $0 : ControlCursor(revision: $0.revision, stamp: $0.stamp, scannedAt: $0.scannedAt)
        }
        return await progress.attempt("reading the control database") {
            try await controlRead.poll {
                let delta = try await source.control.delta(
                    since: cursor, at: source.now, scans: scans || request != nil)
                if delta.hasLostCommits || !delta.tables.isEmpty { try await source.requireDatabase(of: installation) }
                return ControlReading(delta: delta, request: request)
            }
        }
    }

    /// Ships full segments up to these positions of the logs, and returns the remaining records.
    private mutating func shipRecords(through lasts: [UInt64?]) async throws -> [UInt8] {
        var records: [UInt8] = []
        for (group, log) in source.logs.enumerated() {
            while let last = lasts[group], state.logs[group].next <= last {
                let start = state.logs[group].next
                var isContiguous = true
                try await log.read(from: start) { position, record in
                    isContiguous = advance(group, to: ShippedLog.Fields(position, record))
                    withUnsafeBytes(of: position.value.littleEndian) { records.append(contentsOf: $0) }
                    records.append(contentsOf: record)
                    return isContiguous && position.value < last && records.count < Self.segmentByteCount
                }
                guard isContiguous else { throw ShippingBreak.gap("records were removed before they were shipped") }
                guard state.logs[group].next > start else { throw BackupError.unavailable("the log ended early") }
                guard records.count >= Self.segmentByteCount else { continue }
                try await append(records, endsRound: false)
                records.removeAll(keepingCapacity: true)
            }
        }
        return records
    }

    /// Returns false after a gap. A shared log is truncated shard by shard, and an accepted loss skips numbers.
    private mutating func advance(_ group: Int, to record: ShippedLog.Fields) -> Bool {
        let expected = max(state.logs[group].next, 1)
        state.logs[group] = record.cursor
        let known = lastNumber(of: record.shard)
        state.numbers[record.shard] = record.number
        return (!source.isCluster || record.cursor.position == expected) && (known == 0 || record.number == known + 1)
    }

    private mutating func learn(_ numbers: [Int: UInt64]) {
        for (shard, number) in numbers where lastNumber(of: shard) == 0 { state.numbers[shard] = number }
    }

    private mutating func lastNumber(of shard: Int) -> UInt64 {
        while state.numbers.count <= shard { state.numbers.append(0) }
        return state.numbers[shard]
    }

    /// An emptied, older or foreign location would accept the next segment too.
    private mutating func requireLastSegment() async throws {
        guard let found = try await archive.fingerprint(ofSegment: state.segment, in: state.timeline),
            found == stored?.fingerprint ?? found
        else { throw ShippingBreak.changedLocation }
        stored = (found, .now)
    }

    private mutating func append(
        _ records: [UInt8], control: [ChangedRows] = [], history: [UInt8] = [], endsRound: Bool
    ) async throws {
        try await requireLastSegment()
        state.segment += 1
        state.byteCount += records.count
        let header = ArchiveSegment.Header(state: state, endsRound: endsRound, control: control)
        let fingerprint = try await archive.append(
            ArchiveSegment(header: header, history: history[...], records: records[...]))
        // A slow write may have been retried across an outage.
        if let stored, stored.at.duration(to: .now) > .milliseconds(100),
            try await archive.fingerprint(ofSegment: state.segment - 1, in: state.timeline) != stored.fingerprint
        {
            throw ShippingBreak.gap(ShippingBreak.changedLocation.description)
        }
        stored = (fingerprint, .now)
        source.node.shippingHold.move(to: state.logs.map { LogPosition($0.position) })
    }
}
