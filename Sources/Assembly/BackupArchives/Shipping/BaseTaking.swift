import BackupStorage
import Leaderboards
import Logging
import StoragePorts

/// Adds a base to a timeline while its segments are being shipped.
struct BaseTaking: Sendable {
    let archive: BackupArchive
    let source: ShippingSource
    let progress: ShippingProgress
    /// The end of the timeline before anything was read.
    let start: TimelineState
    let retentionSeconds: Int

    func run(beside bases: [ArchiveBase]) async throws {
        let (now, first) = (source.now, start.segment + 1)
        var base = ArchiveBase(
            timeline: start.timeline, begun: now, time: now, segments: first...first, installation: start.installation,
            byteCount: 0, logByteCount: start.byteCount, pepper: archive.isEncrypted ? source.pepper : nil)
        base.retentionSeconds = retentionSeconds
        try await source.requireDatabase(of: start.installation)
        var numbers: [Int: UInt64] = [:]
        if let parent = start.parent, !bases.contains(where: { $0.timeline == start.timeline }),
            let earlier = bases.last(where: { $0.timeline == parent.timeline }), !earlier.isDamaged,
            parent.segments.contains(earlier.segments.upperBound)
        {
            try await inherit(earlier, through: parent.segments.upperBound, as: &base)
        } else {
            var options = source.baseOptions
            // Scores that have no backup can't wait for the history.
            options.toleratesHistoryFailure = bases.last { $0.timeline == start.timeline }?.isDamaged ?? true
            for shard in try await upload(&base, options).shards { numbers[Int(shard.shard)] = shard.end?.number }
        }
        var end = try await mark(numbers)
        base.time = end.until
        if source.isCluster { end = try await mark(numbers) }
        guard end.segment >= first else { throw BackupError.unavailable("segments were deleted in the meantime") }
        base.segments = base.segments.lowerBound...end.segment
        try await archive.store.put("bases/" + base.name, ArchiveDocument.encode(base))
        progress.logger.info("backup: base \(base.name) is complete, with \(base.byteCount) bytes")
    }

    private func upload(_ base: inout ArchiveBase, _ options: BackupTaking.Options) async throws -> BackupManifest {
        try source.scratch.reset()
        let manifest = try await BackupTaking(
            source.origin, to: source.scratch, options, now: { Timestamp(milliseconds: source.now) }
        ).run()
        try await source.requireDatabase(of: start.installation)
        base.historyFailure = manifest.historyFailure
        base.byteCount = BackupDirectory.files(ofFirstRun: manifest).reduce(0) { $0 + $1.bytes }
        try await archive.upload(base, manifest, from: source.scratch)
        return manifest
    }

    /// The control database isn't inherited, because the restore may have rewound it.
    private func inherit(_ earlier: ArchiveBase, through last: Int, as base: inout ArchiveBase) async throws {
        var dump: [UInt8] = []
        try await source.origin.control { dump += $0 }
        try await source.requireDatabase(of: start.installation)
        let file = FileSeal(path: "control.jsonl", bytes: dump.count, sha256: ArchiveDocument.checksum(of: dump[...]))
        try await archive.store.put(base.prefix + file.path, dump)
        let span = SegmentSpan(timeline: earlier.timeline, segments: earlier.segments.lowerBound...last)
        base.inheritance = ArchiveBase.Inheritance(
            prefix: earlier.inheritance?.prefix ?? earlier.prefix, spans: (earlier.inheritance?.spans ?? []) + [span],
            control: file)
        base.segments = 1...1
        base.byteCount = dump.count
    }

    /// Waits for a round that reads the logs and the whole control database after this call.
    private func mark(_ numbers: [Int: UInt64]) async throws -> TimelineState {
        let request = ShippingProgress.MarkRequest(timeline: start.timeline, time: source.now, numbers: numbers)
        progress.update { ($0.request, $0.mark) = (request, nil) }
        defer { progress.update { $0.request = nil } }
        while true {
            if let mark = progress.current.mark { return mark }
            try await Task.sleep(for: .milliseconds(50))
        }
    }
}
