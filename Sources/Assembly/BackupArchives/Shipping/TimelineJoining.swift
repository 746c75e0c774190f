import BackupStorage
import ControlPlane
import Logging
import NodeRuntime
import NodeSettings
import StoragePorts

/// Finds the timeline that a node's log continues, or begins one once no other node is writing.
///
/// Only the latest timeline is joined. If two nodes come to write nevertheless, the later one goes on: it has
/// begun only because the other was silent, and the game has moved to it.
struct TimelineJoining: Sendable {
    private let archive: BackupArchive
    private let source: ShippingSource
    private let settings: Settings
    private let progress: ShippingProgress
    private let marker: RefusalMarker
    private var watch = WriterWatch()
    private var isRefused = false
    /// Known after the first join, so that later ones work without the control database.
    private var installation: Installation?
    /// The end of the last round that this node has shipped.
    var shipped: TimelineState?
    /// A timeline that is known to have a gap at its end.
    var broken: Int?

    init(_ archive: BackupArchive, _ source: ShippingSource, _ settings: Settings, _ progress: ShippingProgress) {
        self.archive = archive
        self.source = source
        self.settings = settings
        self.progress = progress
        marker = RefusalMarker(archive, settings)
    }

    /// Returns nil while it waits for a sign of another writer.
    mutating func join(isLast: Bool) async throws -> TimelineState? {
        // In a cluster, another node may have taken the location over since the marker was set.
        if isRefused || !source.isCluster, marker.isSet { try refuse() }
        let found = try await currentInstallation()
        guard let state = try await find(found, isLast: isLast) else { return nil }
        (installation, watch, isRefused, broken) = (found, WriterWatch(), false, nil)
        try marker.remove()
        source.node.standing.note(nil, by: .backup)
        return state
    }

    /// Returns an earlier timeline that has grown beside this one. Throws if this node must stop writing.
    mutating func rival(of own: TimelineState) async throws -> TimelineState? {
        var rival: TimelineState?
        for (other, _) in try await archive.ends(except: own.timeline) {
            guard other.timeline > own.timeline || own.succession(of: other) == .overlaps else { continue }
            if source.isCluster, try await isOwn(other) { throw ShippingBreak.conflict }
            if other.timeline > own.timeline { try await giveWay(to: other, own: own.timeline) }
            rival = other
        }
        return rival
    }

    private func currentInstallation() async throws -> Installation {
        if let installation { return installation }
        return Installation(createdAt: try await source.control.creationTime(), region: settings.cluster.region)
    }

    private mutating func find(_ installation: Installation, isLast: Bool) async throws -> TimelineState? {
        let bases = try await archive.bases()
        let readAt = ContinuousClock.now
        let ends = try await archive.ends()
        let states = ends.map(\.state)
        if let last = shipped, !states.contains(where: { $0.timeline == last.timeline && $0.segment >= last.segment }) {
            shipped = nil
            throw ShippingBreak.changedLocation
        }
        let own = try await ownEnd(among: ends, installation)
        if let (state, isIntact) = own, isIntact, canResume(state, among: states, bases) {
            // After a crash, a standalone node can't tell itself from a clone.
            let isCertain = source.isCluster || state.writer == nil || isLast
            guard try await isVacant(isCertain ? [] : [state], readAt: readAt) else { return nil }
            try await archive.removeUnfinishedSegment(after: state)
            return state
        }
        guard bases.last?.installation.matches(installation) ?? true else { throw ShippingBreak.foreignArchive }
        let latest = states.last { $0.timeline == bases.last?.timeline }
        if let latest, broken == nil, own?.state.hasRecords != true, try await hasLostData(of: latest) {
            throw ShippingBreak.foreignArchive
        }
        if marker.isSet { try refuse() }
        // A restored cluster can have a name that was used before, whereas a restored node has a new number.
        let former = source.isCluster ? own?.state : states.last { $0.source == source.name }
        if let latest, try await isSuperseded(by: latest, former: former) {
            try await giveWay(to: latest, own: former?.timeline)
        }
        let others = states.filter { state in
            !(source.isCluster && state.timeline == own?.state.timeline)
                && !states.contains { $0.writer == source.writer && $0.succession(of: state) == .follows }
        }
        guard try await isVacant(others, readAt: readAt, own: own?.state.timeline) else { return nil }
        return try await begin(after: states, latest: latest, own: own?.state, installation)
    }

    private func ownEnd(among ends: [TimelineEnd], _ installation: Installation) async throws -> TimelineEnd? {
        for end in ends.reversed() {
            guard try await isOwn(end.state) else { continue }
            if end.state.installation.matches(installation) { return end }
            if end.state.hasRecords, end.state.installation.createdAt != installation.createdAt {
                throw ShippingBreak.foreignDatabase
            }
        }
        return nil
    }

    private func canResume(_ own: TimelineState, among states: [TimelineState], _ bases: [ArchiveBase]) -> Bool {
        own.timeline != broken && [states.last?.timeline, shipped?.timeline].contains(own.timeline)
            && !states.contains { own.succession(of: $0) == .overlaps }
            && !bases.contains { $0.timeline == own.timeline && $0.segments.upperBound > own.segment }
    }

    private mutating func isVacant(_ states: [TimelineState], readAt: ContinuousClock.Instant, own: Int? = nil)
        async throws -> Bool
    {
        let open = states.filter { $0.writer != source.writer && ($0.isClosed != true || $0.source.cluster != nil) }
        switch watch.observe(open, during: readAt...ContinuousClock.now) {
        case .vacant: return true
        case .taken(let other): try await giveWay(to: other, own: own)
        case .undecided:
            do { try await archive.ping() } catch {
                watch = WriterWatch()
                throw error
            }
            return false
        }
    }

    /// - Parameter own: the latest timeline that the log continues
    private mutating func giveWay(to other: TimelineState, own: Int?) async throws -> Never {
        let replaced = own.flatMap { $0 < other.timeline ? $0 : nil }
        try marker.set(replaced == nil ? .duplicate : .replaced)
        source.node.standing.note(marker.objection, by: .backup)
        (watch, shipped) = (WriterWatch(), nil)
        progress.logger.error("backup: \(other.source.name) has written timeline \(other.timeline) at this location")
        if let replaced { try await archive.dispute(other.timeline, for: replaced, because: .returned) }
        try refuse()
    }

    private mutating func refuse() throws -> Never {
        isRefused = true
        source.node.standing.note(marker.objection, by: .backup)
        throw ShippingBreak.secondWriter(marker)
    }

    private func isOwn(_ state: TimelineState) async throws -> Bool {
        guard state.source.isSame(as: source.name), state.logs.count == source.logs.count else { return false }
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
        guard settings.controlURL != nil, state.shardCount == source.origin.currentShardCount, state.hasRecords
        else { return false }
        for log in source.logs {
            if try await log.hasPast() { return false }
        }
        return true
    }

    /// Whether the whole data directory has gone back, as to a disk snapshot. Its own marks have gone back with it.
    private func isRolledBack(from state: TimelineState) async throws -> Bool {
        guard !source.isCluster, state.source == source.name, let cursor = state.logs.first else { return false }
        return try await source.logs[0].hasLost(cursor)
    }

    /// Whether another node has taken this one's place, without the two having met.
    private func isSuperseded(by state: TimelineState, former: TimelineState?) async throws -> Bool {
        guard let former, !state.source.isSame(as: source.name), state.succession(of: former) == .follows
        else { return false }
        return try await !archive.isDisputed(state.timeline)
    }

    /// - Parameters:
    ///   - latest: the end of the latest timeline that has a base
    ///   - own: the end of the latest timeline that the log continues
    private mutating func begin(
        after earlier: [TimelineState], latest: TimelineState?, own: TimelineState?, _ installation: Installation
    ) async throws -> TimelineState {
        if let reason = try await source.node.logContradiction() {
            throw BackupError.refused("the log has lost records or was replaced, so it isn't backed up: \(reason)")
        }
        var parent: TimelineState?
        if let latest {
            if try await isRestored(from: latest) { parent = latest }
            // After a restore to an earlier moment, that timeline isn't a backup of this data.
            let isOwnPast = parent != nil || broken != nil || (!source.isCluster && latest.source == source.name)
            progress.update { $0.status.completeUntil = isOwnPast ? latest.until : nil }
        }
        // Of two nodes that begin at once, one must lose, so only unreadable timelines are skipped.
        var number = max(earlier.last?.timeline ?? 0, broken ?? 0) + 1
        for taken in try await archive.timelines() where taken >= number {
            if try await archive.end(of: taken) != nil { throw ShippingBreak.conflict }
            number = taken + 1
        }
        let now = source.now
        var state = TimelineState(
            timeline: number, source: source.name, installation: installation,
            shardCount: source.origin.currentShardCount, until: now, controlReadAt: now, logs: [],
            parent: parent.map { SegmentSpan(timeline: $0.timeline, segments: 0...$0.segment) })
        (state.begun, state.writer) = (MachineTime.now, source.writer)
        state.predecessors = Dictionary(uniqueKeysWithValues: earlier.suffix(32).map { ($0.timeline, $0.segment) })
        state.history = parent?.history
        state.control = try await source.control.delta(since: nil, at: now, scans: false).cursor
        try await source.requireDatabase(of: installation)
        for log in source.logs {
            var start = try await log.end()
            if parent != nil { start = ShippedLog.Cursor(position: await log.first()) }
            state.logs.append(start)
        }
        if let latest, try await isRolledBack(from: latest) {
            try await archive.dispute(number, for: latest.timeline, because: .rollback)
        }
        try await archive.append(ArchiveSegment(header: ArchiveSegment.Header(state: state)))
        progress.logger.info("backup: timeline \(number) begins in \(archive.location)")
        return state
    }
}
