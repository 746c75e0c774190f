import ControlDatabase
import ControlPlane
import Glibc
import Leaderboards
import Logging
import NATS
import NodeRuntime
import NodeSettings
import NodeStorage
import SQLDatabases
import Tenancy

/// The open database of events. The nodes of a cluster share one.
struct OpenHistory {
    let store: SQLHistory
    /// For other programs. Nil if they get no events.
    private(set) var stream: EventStream?
    let feed: NodeFeed

    /// Nil if no events are kept.
    init?(_ context: StartContext, _ control: OpenControlPlane, closing closer: inout Closer) async throws {
        let settings = context.settings
        let isShared = settings.cluster.name != nil
        if isShared, settings.cluster.eventBytesMax > 0, [nil, "sqlite"].contains(settings.history) {
            throw StartError("cluster-events-bytes: events come from the history, which must be in Postgres")
        }
        guard let place = settings.history else { return nil }
        // The default, which a cluster has no use for.
        if isShared, place == "sqlite" { return nil }
        if isShared, context.directory.historyFile(place) != nil {
            throw StartError("history: the nodes of a cluster share their history, so it must be in Postgres")
        }
        let identity = Self.identity(settings, control)
        let store = try await context.directory.openHistory(settings, guardedBy: identity)
        closer.add { await store.close() }
        store.onExpiryFailure { [logger = context.logger] in
            logger.warning("can't delete expired events; will retry: \($0)")
        }
        self.store = store
        if let cluster = settings.cluster.name, settings.cluster.eventBytesMax > 0 {
            let stream = EventStream(
                cluster: cluster, byteCountMax: settings.cluster.eventBytesMax,
                try LogAccess(settings.cluster).client, logger: context.logger)
            closer.add { await stream.close() }
            self.stream = stream
        }
        let directory = control.directory
        let reader = control.watch.watch(store, identity, file: context.directory.historyFile(place))
        var feed = NodeFeed(reader: reader) { ProjectID($0).map(directory.historyChoice) ?? .changes }
        feed.lossCount = { reader.lossCount }
        // A new node has never seen the history, but that of a running cluster should know every shard.
        feed.hasForgotten = { [isJoining = control.isJoining] in isJoining || reader.hasForgotten($0) }
        feed.zone = { directory.timeZone(of: $0) }
        feed.spool = context.directory.spool
        feed.hasBackpressure = { directory.hasHistoryBackpressure($0) }
        feed.bookmarks = context.directory.feedBookmarks
        feed.heldBytesMax = settings.historyLogBytes
        let (logPath, reserve) = (context.directory.logPath, 4 * settings.logSegmentBytes)
        // The reserve for deletions counts for up to half of the margin, or it would stop the history on a small disk.
        let data = context.directory.path
        let margin: @Sendable () -> Int = { reserve - min(ReserveFile.byteCount(in: data), reserve / 2) }
        feed.isDiskNearlyFull = { Self.isNearlyFull(logPath, margin()) }
        if let file = context.directory.historyFile(place) {
            feed.mustNotWrite = { Self.isNearlyFull(file, margin()) }
        }
        self.feed = feed
    }

    /// An empty history that may have been lost with the control database is left for the restore of both.
    private static func identity(_ settings: Settings, _ control: OpenControlPlane) -> HistoryGuard {
        let servers = [settings.controlURL, settings.history].compactMap { try? PostgresConfiguration(url: $0 ?? "") }
        let (store, owner) = (control.store, control.watch.identity)
        return HistoryGuard(
            installation: owner.installation ?? 0, lost: control.lostInstallation,
            isInControlDatabase: servers.count == 2 && settings.history == settings.controlURL
        ) {
            guard servers.count == 2, (try? await store.installation()) == nil else { return false }
            return owner.refusal != nil || servers[0].hasSameServer(as: servers[1])
        }
    }

    /// Whether a disk has less than a tenth of its space, or less than `reserve` bytes. Scores need that.
    private static func isNearlyFull(_ path: String, _ reserve: Int) -> Bool {
        var status = statvfs()
        guard statvfs(path, &status) == 0 else { return false }
        return status.f_bavail < max(status.f_blocks / 10, UInt(reserve) / max(status.f_frsize, 1))
    }
}
