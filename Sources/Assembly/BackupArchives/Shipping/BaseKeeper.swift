import BackupStorage
import Cryptography
import Logging
import NodeRuntime
import NodeSettings
import StoragePorts

/// Takes, verifies and expires bases, one task at a time. The schedule follows from the archive, so it survives restarts.
struct BaseKeeper: Sendable {
    private enum Chore: String, CaseIterable {
        case verification = "verifying"
        case base = "taking a base"
        case expiry = "expiring"
    }

    private let archive: BackupArchive
    private let source: ShippingSource
    private let settings: BackupSettings
    private let progress: ShippingProgress
    private var bases: [ArchiveBase] = []
    /// The session in which `bases` were listed. Nil if they are outdated.
    private var session: Int?
    private var listedAt: Int64 = 0
    private var probedAt: Int64 = 0
    private var emptiedAt: Int64?
    private var mayHaveGarbage = true
    private var retries: [Chore: (at: Int64, delay: Int64)] = [:]
    /// Bases ahead of the schedule wait until then, so that they take at most a twentieth of the time.
    private var restsUntil: Int64 = 0
    private var bursts = BurstWatch()

    init(_ archive: BackupArchive, _ source: ShippingSource, _ settings: BackupSettings, _ progress: ShippingProgress) {
        self.archive = archive
        self.source = source
        self.settings = settings
        self.progress = progress
    }

    mutating func step() async {
        let progress = progress
        // The clock was set back, so every deadline is too late.
        if source.now < max(probedAt, listedAt) - MachineTime.tolerance {
            self = BaseKeeper(archive, source, settings, progress)
        }
        await probe()
        for chore in Chore.allCases {
            await refresh()
            guard !Task.isCancelled, session != nil, let end = progress.current.end else { return }
            let begun = source.now
            bursts.observe(end.byteCount, at: begun)
            guard begun >= retries[chore]?.at ?? 0, isDue(chore, end) else { continue }
            let keeper = self
            let isDone = await progress.attempt(chore.rawValue) { try await keeper.perform(chore, end) } ?? false
            // Damage is retried with backoff too, since every new base may have it.
            let isRepair = chore == .base && newest(in: end)?.isDamaged == true
            let delay = min(2 * (retries[chore]?.delay ?? 500), isRepair ? 21_600_000 : 600_000)
            retries[chore] = isDone && !isRepair ? nil : (source.now + delay, delay)
            if chore != .verification { mayHaveGarbage = chore == .base || !isDone }
            if chore != .expiry {
                restsUntil = (chore == .base ? begun : max(restsUntil, begun)) + 20 * (source.now - begun)
            }
            session = nil
        }
    }

    /// Notices that the newest base was deleted.
    private mutating func probe() async {
        guard let base = bases.last, source.now - max(probedAt, listedAt) > 5000 else { return }
        probedAt = source.now
        // After an error too: the listing reports it.
        if (try? await archive.store.get("bases/" + base.name)) == nil { session = nil }
    }

    private mutating func refresh() async {
        let (state, archive) = (progress.current, archive)
        guard session != state.session || source.now - listedAt > 300_000, let end = state.end else { return }
        (session, listedAt) = (nil, source.now)
        let listed: [ArchiveBase]? = await progress.attempt("listing the bases") { try await archive.bases() }
        guard let listed else { return }
        let emptied = "all bases disappeared from the location, so earlier moments can't be restored"
        if listed.isEmpty, !bases.isEmpty {
            emptiedAt = listedAt
            progress.logger.error("backup: \(emptied)")
        }
        let loss = (emptiedAt ?? .min) > listedAt - 3_600_000 ? emptied : nil
        (bases, session) = (listed, state.session)
        let isRestorable = newest(in: end)?.isDamaged == false
        let checks = listed.compactMap(\.check).filter { !MachineTime.isAhead($0.time) }
        let check = checks.max { $0.time < $1.time }
        // A new base repairs damage within seconds, but the operator must still hear of it.
        let recent = checks.last { $0.failure != nil && listedAt - $0.time < 3_600_000 }
        let intact = listed.reversed().prefix { !$0.isDamaged }
        progress.update {
            if listed.isEmpty { $0.status.completeUntil = nil }
            $0.restorableTimeline = isRestorable ? end.timeline : nil
            $0.status.restorableFrom = intact.map(\.time).min()
            $0.status.lastBase = listed.last?.time
            $0.status.lastVerification = check?.time
            $0.status.verificationFailure = check?.failure ?? recent?.failure ?? loss
        }
    }

    private func newest(in end: TimelineState) -> ArchiveBase? { bases.last { $0.timeline == end.timeline } }

    private func retention(_ end: TimelineState) -> ArchiveRetention {
        ArchiveRetention(
            bases, own: end.timeline, seconds: settings.retentionSeconds, at: source.now,
            needsCheck: settings.verifySeconds > 0)
    }

    private func isDue(_ chore: Chore, _ end: TimelineState) -> Bool {
        if chore == .expiry { return mayHaveGarbage || !retention(end).expired.isEmpty }
        guard let base = newest(in: end), !base.isDamaged, !base.isProvisional else { return chore == .base }
        let now = source.now
        if chore == .verification {
            return settings.verifySeconds > 0 && (now - (base.check?.time ?? 0)) / 1000 >= settings.verifySeconds
        }
        if (now - base.time) / 1000 >= min(settings.intervalSeconds, settings.retentionSeconds) { return true }
        // A restore needs the pepper of the newest keys.
        if let stored = base.pepper, let own = source.pepper, !MAC.secret(stored.hexadecimal, matches: own.hexadecimal)
        {
            return true
        }
        if bursts.outdates(baseBegunAt: base.begun, byteCount: base.byteCount) { return true }
        let isLogLong = end.byteCount - base.logByteCount > max(base.byteCount, 128 << 20)
        return now >= restsUntil && (isLogLong || end.historyGap ?? 0 >= base.segments.lowerBound)
    }

    /// Returns nil if this node has left the timeline in the meantime.
    private func perform(_ chore: Chore, _ end: TimelineState) async throws -> Bool? {
        // If this fails, the next base or verification reports it.
        defer { try? source.scratch.discard() }
        try await runWatched {
            let stored = try await archive.segment(end.segment, in: end.timeline).header.state
            guard stored.writer == end.writer else { throw ShippingBreak.changedLocation }
            switch chore {
            case .base:
                try await BaseTaking(
                    archive: archive, source: source, progress: progress, start: end,
                    retentionSeconds: settings.retentionSeconds
                ).run(beside: bases)
            case .verification: if let base = newest(in: end) { try await verify(base) }
            case .expiry:
                try await archive.expire(retention(end), own: end.timeline, listedAt: listedAt)
            }
        } by: {
            while progress.current.end?.timeline == end.timeline {
                if chore != .expiry, source.isDiskNearlyFull() {
                    throw BackupError.file("the disk has no room for a temporary copy in \(source.scratch.path)")
                }
                try await Task.sleep(for: .milliseconds(100))
            }
        }
        return progress.current.end?.timeline == end.timeline ? true : nil
    }

    private func verify(_ base: ArchiveBase) async throws {
        var failure: String?
        do {
            let manifest = try await archive.fetch(base, to: source.scratch, at: nil) { _ in }
            try await DedicatedThread.run(isLowPriority: true) {
                _ = try BackupVerification(directory: source.scratch).run(manifest)
            }
        } catch BackupError.damaged(let reason) {
            failure = reason
        } catch let error as RecoveryError {
            failure = error.description
        }
        if let failure {
            progress.logger.error("backup: base \(base.name) is damaged and will be replaced: \(failure)")
        }
        let check = ArchiveBase.Check(time: source.now, failure: failure)
        try await archive.store.put("checks/" + base.name, ArchiveDocument.encode(check))
    }
}
