import BackupStorage
import ControlPlane
import Leaderboards

/// Applies segments to a downloaded base.
struct SegmentReplay {
    /// Milliseconds of records around a time, with which a restore completes the transactions that were in flight.
    static let margin: Int64 = 10_000

    private struct Round {
        var state: TimelineState
        var ends: [UInt64]
    }

    private let base: ArchiveBase
    private let directory: BackupDirectory
    private let time: Int64?
    private let backup: BackupExtension
    private var check: ClockCheck?
    private var control: PatchedDump?
    private var hasEarlierControl = false
    private var last: Round?
    /// The last round whose records have all their causes in the backup. A cluster's log groups are read one after
    /// another, so a cause may come with the next round.
    private var settled: Round?
    /// The first state that has everything up to `time`.
    private var reached: TimelineState?

    init(_ base: ArchiveBase, in directory: BackupDirectory, to time: Int64?, check: ClockCheck?) throws {
        self.base = base
        self.directory = directory
        self.time = time
        self.check = check
        backup = try BackupExtension(directory)
        control = try directory.control(directory.existingManifest()).map { try PatchedDump($0) }
    }

    /// The latest time that can be restored so far.
    var until: Int64? { last?.state.segment ?? 0 >= base.segments.upperBound ? settled?.state.until : nil }

    var isComplete: Bool {
        guard let time, let until else { return false }
        return until >= time + Self.margin
    }

    mutating func apply(_ segment: ArchiveSegment) throws {
        let state = segment.header.state
        backup.grow(to: state.shardCount)
        do { try backup.add(records: segment.records) } catch BackupError.damaged(let reason) {
            throw BackupError.damaged("\(BackupArchive.key(ofSegment: state.segment, in: state.timeline)): \(reason)")
        }
        try backup.add(historyChanges: segment.history)
        guard segment.header.endsRound, state.timeline == base.timeline else { return }
        if reached == nil, state.until >= base.time,
            try check?.passes(state, recordTime: backup.latestTime, lastGood: until) == false
        {
            check = nil
        }
        if reached == nil { try applyControl(segment.header) }
        let round = Round(state: state, ends: backup.ends)
        settled = state.source.cluster == nil || round.ends == last?.ends ? round : last
        last = round
    }

    /// A restore finds the state at `time` between the dump before it and the dump after it.
    private mutating func applyControl(_ header: ArchiveSegment.Header) throws {
        if let time, !hasEarlierControl, header.state.controlReadAt > time, header.state.until > base.time {
            hasEarlierControl = true
            if let control { try backup.add(control: control.encoded(), earlierAt: last?.state.until ?? base.time) }
        }
        for change in header.control { try control?.apply(change) }
        if let time, header.state.until >= time { reached = header.state }
    }

    func commit() throws -> BackupManifest {
        guard let settled, let until else { throw BackupError.damaged("base \(base.name) lacks segments") }
        if let control { try backup.add(control: control.encoded()) }
        let shardCount = (reached ?? settled.state).shardCount
        var manifest = try backup.finish(shardCount: shardCount)
        manifest.begun = Timestamp(milliseconds: until).description
        manifest.ended = manifest.begun
        manifest.source = settled.state.source
        // An unfinished round can end between tied records.
        manifest.cut = settled.ends == backup.ends ? nil : Array(settled.ends.prefix(shardCount))
        try directory.commit(manifest)
        return manifest
    }
}
