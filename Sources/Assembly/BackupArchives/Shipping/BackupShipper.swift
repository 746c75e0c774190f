import BackupStorage
import ControlPlane
import Foundation
import Leaderboards
package import Logging
import NodeCalls
import NodeRuntime
package import NodeSettings
import ServiceLifecycle
package import StoragePorts
import Telemetry

/// The continuous backup of a node or a cluster. It ships a round of changes every second, while `BaseKeeper` takes,
/// verifies and expires bases on another thread. Requests never wait for either.
package struct BackupShipper: Service, CustomStringConvertible {
    private struct Session: Sendable {
        var joining: TimelineJoining
        var writer: TimelineWriter?
        var isLeading = false
        var pause = Duration.seconds(1)
        var ping: [UInt8]?
        var hasRival = false
        var hasConditionalWrites = false
        /// Rounds since the last join or ping, when a second writer is most likely to appear.
        var calmRoundCount = 0
    }

    package let description = "backup shipping"
    private let archive: BackupArchive
    private let source: ShippingSource
    private let settings: Settings
    private let progress: ShippingProgress

    /// Holds the log from now on, so create it before the node runs.
    package init(_ source: ShippingSource, to archive: BackupArchive, _ settings: Settings, logger: Logger) {
        self.archive = archive
        self.source = source
        self.settings = settings
        progress = ShippingProgress(
            BackupStatus(location: archive.location, isEncrypted: archive.isEncrypted), logger: logger)
        let (byteCountMax, isFull) = (UInt64(settings.backup.logBytes), source.isDiskNearlyFull)
        source.node.shippingHold.limit { $0 <= byteCountMax && !isFull() }
        source.node.shippingHold.move(to: [.start])
        source.node.standing.requireClearance()
        if !source.isCluster { source.node.standing.note(RefusalMarker(archive, settings).objection, by: .backup) }
    }

    /// The mount may come or go at any time.
    private func checkDisk() {
        let location = archive.location
        guard !location.hasPrefix("s3://") else { return }
        let isInside = Self.names(in: location).starts(with: Self.names(in: settings.dataDirectory))
        let disks = [location, settings.dataDirectory].map { path -> dev_t? in
            var status = stat()
            return stat(path, &status) == 0 ? status.st_dev : nil
        }
        guard isInside || disks[0] != nil && disks[0] == disks[1] else { return RaisedFaults.clear(location) }
        let place = isInside ? "inside the data directory" : "on the data directory's disk"
        progress.logger.raise(
            .warning(
                .configuration, "The backup \(location) is \(place), and would be lost with it.",
                advice: "Mount its volume, or set backup to another disk or a bucket."), of: location)
    }

    private static func names(in path: String) -> [String] {
        let absolute = path.hasPrefix("/") ? path : FileManager.default.currentDirectoryPath + "/" + path
        return URL(fileURLWithPath: absolute).standardized.pathComponents
    }

    /// Up to 20 s old on the nodes of a cluster that aren't shipping.
    package var status: BackupStatus {
        let state = progress.current
        var status = state.status
        if !state.problems.isEmpty { status.problem = state.problems.values.sorted().joined(separator: "; ") }
        // The backup must age even if the clock is set back.
        let latest = source.now - Int64(state.advancedAt.duration(to: .now) / .milliseconds(1))
        if let until = status.completeUntil, until > latest + MachineTime.tolerance { status.completeUntil = latest }
        return status
    }

    package func run() async throws {
        let (rounds, roundEnded) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                try await DedicatedThread.run {
                    let session = await cancelWhenGracefulShutdown { await shipContinuously(roundEnded) }
                    if session.isLeading { await shipRest(session) }
                }
            }
            group.addTask {
                try await DedicatedThread.run {
                    await cancelWhenGracefulShutdown {
                        var keeper = BaseKeeper(archive, source, settings.backup, progress)
                        for await _ in rounds { await keeper.step() }
                    }
                }
            }
            group.addTask {
                await cancelWhenGracefulShutdown {
                    while (try? await Task.sleep(for: NodeStanding.beatInterval)) != nil { source.node.standing.beat() }
                }
            }
            if source.isCluster { group.addTask { await cancelWhenGracefulShutdown { await shareStatus() } } }
            try await group.waitForAll()
        }
    }

    private func shipContinuously(_ roundEnded: AsyncStream<Void>.Continuation) async -> Session {
        let fresh = Session(joining: TimelineJoining(archive, source, settings, progress))
        var session = fresh
        var diskCheckAt = ContinuousClock.now
        while !Task.isCancelled {
            let begun = ContinuousClock.now
            session.pause = .seconds(1)
            if await source.node.readiness().isStarting {
                session.pause = .milliseconds(100)
            } else if await source.isResponsible() {
                if !session.isLeading { source.node.shippingHold.move(to: [.start]) }
                session.isLeading = true
                let readAt = source.node.clock.uptime()
                await progress.attempt(ShippingProgress.shipping) { () -> Bool? in
                    try await ship(&session, isLast: false)
                    return session.writer == nil ? nil : true
                }
                if session.writer != nil { source.node.standing.clear(asOf: readAt) }
                if session.writer != nil { roundEnded.yield() }
            } else {
                if session.isLeading {
                    progress.update { ($0.end, $0.restorableTimeline, $0.problems) = (nil, nil, [:]) }
                    source.node.standing.note(nil, by: .backup)
                }
                session = fresh
                source.node.shippingHold.move(to: [])
            }
            if begun >= diskCheckAt {
                checkDisk()
                // The first round creates the directory.
                if session.writer != nil { diskCheckAt = begun + .seconds(10) }
            }
            try? await Task.sleep(until: begun + session.pause)
        }
        return session
    }

    private func ship(_ session: inout Session, isLast: Bool) async throws {
        do {
            if session.writer == nil { try await join(&session, isLast: isLast) }
            guard session.writer != nil else { return }
            let ping = isLast ? session.ping : try await archive.lastPing()
            let isPinged = ping != session.ping || session.hasRival
            if ping != session.ping { (session.ping, session.calmRoundCount) = (ping, 0) }
            try await session.writer?.shipRound(isLast: isLast, isPinged: isPinged)
            session.joining.shipped = session.writer?.state
            if !isLast { try await inspectLocation(&session) }
        } catch {
            if let cause = error as? ShippingBreak { handle(cause, &session) }
            session.writer = nil
            guard case ShippingBreak.lostControlChanges = error, !isLast else { throw error }
            progress.logger.notice("backup: \(ShippingBreak.lostControlChanges.description)")
        }
    }

    private func handle(_ cause: ShippingBreak, _ session: inout Session) {
        switch cause {
        case .conflict, .foreignDatabase: break
        case .gap, .lostControlChanges:
            if let writer = session.writer { session.joining.broken = writer.state.timeline }
        case .changedLocation:
            session.joining.shipped = nil
            progress.leaveTimeline()
        case .foreignArchive, .secondWriter:
            progress.leaveTimeline()
            source.node.shippingHold.move(to: [])
            // Neither hides a successor that the standing doesn't know of.
            source.node.standing.clear(asOf: source.node.clock.uptime())
            if case .foreignArchive = cause { session.pause = .seconds(10) }
        }
    }

    /// Reports a location that another node writes to, or could. Shipping goes on, as that is better than no backup.
    private func inspectLocation(_ session: inout Session) async throws {
        defer { session.calmRoundCount += 1 }
        guard let own = session.writer?.state,
            session.calmRoundCount.isMultiple(of: session.calmRoundCount < 30 ? 5 : 60)
        else { return }
        let rival = try await session.joining.rival(of: own)
        session.hasRival = rival != nil
        await progress.attempt("checking the location") { () -> Bool? in
            if !session.hasConditionalWrites { try await archive.probeConditionalWrites() }
            session.hasConditionalWrites = true
            if own.timeline > 1 { try await archive.requireUndisputed(own.timeline) }
            guard let rival else { return true }
            throw BackupError.refused(
                "\(rival.source.name) has written timeline \(rival.timeline) there, so a restore needs --timeline. "
                    + "Stop that node, and then restart this one")
        }
    }

    private func join(_ session: inout Session, isLast: Bool) async throws {
        guard let state = try await session.joining.join(isLast: isLast) else { return }
        session.writer = TimelineWriter(state, in: archive, source, progress)
        (session.calmRoundCount, session.hasConditionalWrites) = (0, false)
        progress.update {
            $0.session += 1
            $0.status.problem = nil
            $0.problems[Self.sharing] = nil
        }
    }

    /// Runs after the servers have stopped. What it can't ship in time stays in the log for the next start.
    private func shipRest(_ last: Session) async {
        await progress.attempt("shipping the last changes") {
            try await runWatched {
                // Relaxed writes are acknowledged up to 100 ms before they are in the log.
                try await Task.sleep(for: .milliseconds(150))
                var session = last
                do {
                    try await ship(&session, isLast: true)
                    if session.writer?.isUnsettled == true { try await ship(&session, isLast: true) }
                } catch ShippingBreak.conflict where source.isCluster {
                    // The next owner of the first shard has taken over.
                }
            } by: {
                try await Task.sleep(for: .seconds(max(2, settings.shutdownSeconds / 6)))
                throw BackupError.unavailable("\(archive.location) didn't respond in time")
            }
        }
    }

    private static let sharing = "sharing the status"

    private func shareStatus() async {
        var key: String?
        while (try? await Task.sleep(for: .seconds(status.completeUntil == nil ? 2 : 10))) != nil {
            if key == nil { key = await progress.attempt(Self.sharing) { try await statusKey() } }
            if let key { await progress.attempt(Self.sharing) { try await exchangeStatus(at: key) } }
        }
    }

    /// Unique to this cluster, so that a wrong location doesn't show another cluster's health.
    private func statusKey() async throws -> String {
        let createdAt = try await source.control.creationTime()
        let identity = "\(createdAt) \(source.name.name) \(settings.cluster.region ?? "")"
        return "status/\(ArchiveDocument.checksum(of: ArraySlice(identity.utf8)).prefix(16))"
    }

    private func exchangeStatus(at key: String) async throws {
        if await source.isResponsible() {
            if progress.current.end != nil { try await archive.store.put(key, ArchiveDocument.encode(status)) }
        } else if let shared = try await archive.document(key, as: BackupStatus.self) {
            progress.update { if $0.end == nil { $0.status = shared } }
        }
    }
}
