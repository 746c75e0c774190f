import BackupStorage
import ControlPlane
import Logging
import NodeSettings
import StoragePorts

/// Finds the timeline that a node's log continues, or begins one. Nodes keep no state of their own for this.
struct TimelineJoining {
    let archive: BackupArchive
    let source: ShippingSource
    let settings: Settings
    let progress: ShippingProgress

    /// - Parameter broken: a timeline that is known to have a gap at its end
    func join(_ installation: Installation, avoiding broken: Int?) async throws -> TimelineState {
        let numbers = try await archive.timelines()
        for number in numbers.reversed() {
            guard let end = try await archive.end(of: number), end.state.source.isSame(as: source.name),
                end.state.installation.matches(installation)
            else { continue }
            guard end.isIntact, number != broken, try await isContinued(end.state) else { break }
            try await archive.removeUnfinishedSegment(after: end.state)
            return end.state
        }
        var parent: TimelineState?
        if let base = try await archive.bases().last {
            guard base.installation.matches(installation) else { throw ShippingBreak.foreignArchive }
            if let end = try await archive.end(of: base.timeline)?.state {
                if broken == nil, try await hasLostData(of: end) { throw ShippingBreak.foreignArchive }
                if try await isRestored(from: end) { parent = end }
                // After a restore to an earlier moment, that timeline isn't a backup of this data.
                let isOwnPast = parent != nil || broken != nil || (!source.isCluster && end.source == source.name)
                progress.update { $0.status.completeUntil = isOwnPast ? end.until : nil }
            }
        }
        return try await begin(max(numbers.last ?? 0, broken ?? 0) + 1, installation, parent: parent)
    }

    private func isContinued(_ state: TimelineState) async throws -> Bool {
        guard state.logs.count == source.logs.count else { return false }
        for (log, cursor) in zip(source.logs, state.logs) {
            guard try await log.continues(cursor) else { return false }
        }
        return true
    }

    /// Only for standalone nodes: a cluster's replicated log protects it while it takes its first base.
    private func isRestored(from state: TimelineState) async throws -> Bool {
        guard !source.isCluster, state.source.cluster == nil, state.source != source.name,
            state.shardCount == source.origin.currentShardCount
        else { return false }
        let numbers = (0..<state.shardCount).map { $0 < state.numbers.count ? state.numbers[$0] : 0 }
        return try await source.logs[0].begins(after: numbers)
    }

    /// Whether the node started empty beside a control database that survived the loss of its log.
    private func hasLostData(of state: TimelineState) async throws -> Bool {
        // A restore into another number of shards also begins with first records.
        guard settings.controlURL != nil, state.shardCount == source.origin.currentShardCount,
            state.logs.contains(where: { $0.checksum != nil })
        else { return false }
        for log in source.logs {
            if try await log.hasPast() { return false }
        }
        return true
    }

    private func begin(_ number: Int, _ installation: Installation, parent: TimelineState?) async throws
        -> TimelineState
    {
        let now = source.now
        var state = TimelineState(
            timeline: number, source: source.name, installation: installation,
            shardCount: source.origin.currentShardCount, until: now, controlReadAt: now, logs: [],
            parent: parent.map { SegmentSpan(timeline: $0.timeline, segments: 0...$0.segment) })
        state.history = parent?.history
        state.control = try await source.control.delta(since: nil, at: now, scans: false).cursor
        for log in source.logs {
            var start = try await log.end()
            if parent != nil { start = ShippedLog.Cursor(position: await log.first()) }
            state.logs.append(start)
        }
        try await archive.append(ArchiveSegment(header: ArchiveSegment.Header(state: state)))
        progress.logger.info("backup: timeline \(number) begins in \(archive.location)")
        return state
    }
}
