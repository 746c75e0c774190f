import AdminAPI
import BackupArchives
import BackupTools
import ControlPlane
import Dashboard
import Glibc
import HTTPGateway
import Hummingbird
import Jobs
import LaureldSettings
import Leaderboards
import NIOCore
import NIOPosix
import NodeCalls
import NodeLink
import NodeRuntime
import NodeStorage
import RedisFrontend
import ServiceLifecycle
import ShardEngine
import StuckThreads
import Tenancy
import UseCases

/// The servers that clients and operators connect to. Each is nil if the settings turn it off.
extension OpenNode {
    func httpServer() -> (any Service)? {
        let (settings, console, keyPath) = (context.settings, context.console, context.directory.keyPath)
        let servedAddress = servedAddress
        var http = HTTPConfiguration()
        http.host = settings.httpHost
        http.port = settings.httpPort
        http.publicURL = settings.publicURL
        http.bodyByteCountMax = min(settings.httpBodyBytesMax, engine.records.requestByteCountMax)
        http.partByteCountMax = min(http.partByteCountMax, engine.records.requestByteCountMax)
        http.updateCountMax = settings.httpUpdatesMax
        http.connectionCountMax = settings.httpConnectionsMax
        http.idleTimeoutSeconds = Int64(settings.httpIdleSeconds)
        http.isStuck = { [watchdog] in watchdog.stuckCount > 0 }
        http.prepare = prepareConnections
        http.history = history?.store
        http.liveBoards = liveBoards
        http.names = names
        http.audit = control.audit
        http.publications = Publications(store: control.store, directory: control.directory)
        http.site = site
        transport.configure(&http, settings)
        http.crossOrigin = control.crossOrigin
        let scheme = transport.certificates == nil ? "http" : "https"
        return HTTPServer(
            configuration: http, service: service, gatekeeper: control.gatekeeper,
            onRunning: { [listeners] channel in
                guard let address = channel.listeningAddress else { return }
                defer { listeners.add() }
                console.say("Laurel listens on \(scheme)://\(address), data in \(settings.dataDirectory)")
                console.say("The key for requests is in \(keyPath)")
                servedAddress.text = settings.publicURL ?? "\(scheme)://\(address.browsable)"
                console.say("The documentation is at \(servedAddress.text)/docs/")
                if settings.hasDemonstration { console.say("The demonstration is at \(servedAddress.text)/demo") }
            }, logger: context.logger)
    }

    func redisServer() -> (any Service)? {
        guard context.settings.redis != nil else { return nil }
        let console = context.console
        var redis = redis
        redis.prepare = prepareConnections
        return RedisServer(
            configuration: redis, service: service, gatekeeper: control.gatekeeper,
            eventLoops: MultiThreadedEventLoopGroup.singleton,
            onRunning: { [listeners] channel in
                guard let address = channel.listeningAddress else { return }
                defer { listeners.add() }
                console.say("Laurel speaks Redis on \(address)")
            }, logger: context.logger)
    }

    /// Prints the operator's token if it is new.
    func adminServer(_ anomalies: AnomalyWatch) async throws -> (any Service)? {
        guard let (host, port) = context.settings.admin else { return nil }
        let (directory, console) = (context.directory, context.console)
        let (token, isNew) = try directory.operatorToken()
        if isNew {
            console.say(
                "Operator's token for the admin API, shown only once and kept in \(directory.operatorTokenPath):")
            console.say("  \(token.text)")
        }
        var configuration = AdminConfiguration()
        configuration.host = host
        configuration.port = port
        configuration.idleTimeoutSeconds = Int64(context.settings.httpIdleSeconds)
        configuration.publicURL = context.settings.publicURL
        transport.configure(&configuration, context.settings)
        let scheme = configuration.certificate == nil ? "http" : "https"
        let administration = Administration(
            store: control.store, billing: control.store, pepper: try directory.pepper(context.settings),
            hooks: hooks(anomalies),
            clock: { SystemClock().now() }, random: DataDirectory.randomBytes)
        let dashboard = try dashboard(administration, token, isSecure: configuration.certificate != nil)
        return makeAdminServer(
            configuration: configuration, administration: administration, token: token,
            pages: { await dashboard.answer($0) },
            onRunning: { [listeners] channel in
                guard let address = channel.listeningAddress.map({ "\(scheme)://\($0)" }) else { return }
                defer { listeners.add() }
                console.say("Laurel is administered on \(address)")
                // Nobody should find the operator's rights in a log.
                guard isNew || isatty(STDOUT_FILENO) == 1 else { return }
                let path = dashboard.signInPath(for: token.text, lifetime: .seconds(600))
                console.say("The dashboard, for whoever opens this within ten minutes: \(address.browsable)\(path)")
            }, logger: context.logger)
    }

    private func dashboard(
        _ administration: Administration, _ token: OperatorToken, isSecure: Bool
    ) throws -> DashboardResponder {
        let actions = LeaderboardActions(
            service: service, history: history?.store, gatekeeper: control.gatekeeper, audit: control.audit,
            publications: Publications(store: control.store, directory: control.directory), names: names)
        var settings = DashboardResponder.Settings(now: { SystemClock().now() }, random: DataDirectory.randomBytes)
        settings.isSecure = isSecure
        settings.panels = context.settings.grafanaPanels
        settings.address = { [servedAddress] in servedAddress.text }
        settings.firstKeys = ["default": try context.directory.adminKey().key.text]
        let pepper = try context.directory.pepper(context.settings)
        return DashboardResponder(
            administration: administration, actions: actions, operatorToken: token, service: service,
            history: history?.store, secret: pepper.digest(of: "dashboard").bytes,
            settings: settings, logger: context.logger)
    }

    /// What the admin API asks of this node.
    private func hooks(_ anomalies: AnomalyWatch) -> Administration.Hooks {
        let (service, control, node) = (service, control, node)
        var hooks = Administration.Hooks()
        hooks.backup = BackupHooks(engine.origin(context, checkpoints, control.store, node))
        if let origin = history.map({ engine.historyOrigin($0.store, node) }) {
            hooks.backup?.history = { try await origin.send($0) }
        }
        hooks.cluster = ClusterInspector(node, routed: peers?.service, clusterName: context.settings.cluster.name)
        hooks.backupStatus = { [shipper] in shipper?.status }
        hooks.partialRestore = PartialRestoreHooks(service, history: history?.store)
        hooks.regions = peers?.regions
        hooks.purgeDelay = .seconds(context.settings.purgeAfterSeconds)
        hooks.history = history.map { HistoryHooks($0.store) { await node.feedStatus() } }
        hooks.history?.lag = { await node.historyLag() }
        hooks.history?.areScoresPaused = { [directory = control.directory] in directory.areScoresPaused(in: $0) }
        hooks.history?.areNodesCurrent = { node.areNodesCurrent }
        hooks.webhooks = history.map {
            WebhookHooks($0.store, rules: webhookRules) { project, leaderboard in
                try await service.seasonEnd(ofProject: project, leaderboard, at: SystemClock().now())
            }
        }
        if let history, let sampler {
            hooks.analytics = AnalyticsHooks(history.store) {
                try await sampler.spread(of: $0, at: SystemClock().now())
            }
        }
        // If it fails, the change is read a quarter of a second later.
        hooks.didChange = { try? await control.directory.refresh() }
        hooks.refusals = { [links = peers?.links, otherNodes = peers?.otherNodes] project in
            await RefusalExchange(gatekeeper: control.gatekeeper).report(
                of: project, asking: otherNodes?() ?? [], through: links)
        }
        hooks.loginRanges = context.settings.loginRanges
        hooks.areNodesCurrent = { node.areNodesCurrent }
        hooks.filtered = { control.gatekeeper.filterCounts(of: $0) }
        hooks.use = { project in try await service.usage(of: project.text).value.metrics }
        hooks.auditWriter = control.audit
        hooks.logger = context.logger
        hooks.anomalies = { anomalies.recent(project: $0, tenant: $1, limit: $2) }
        return hooks
    }
}

extension RedisConfiguration {
    init(_ settings: Settings, _ records: RecordRoom, _ transport: Transport) {
        self.init()
        if let address = settings.redis { (host, port) = address }
        connectionCountMax = settings.redisConnectionsMax
        replyByteCountMax = settings.redisReplyBytesMax
        patienceSeconds = settings.redisPatienceSeconds
        transactionByteCountMax = records.commandByteCountMax
        readOnlyAgeMax = .milliseconds(settings.redisReadOnlyAgeMilliseconds)
        isRelaxed = settings.durability == .relaxed
        transport.configure(&self, settings)
    }
}

extension String {
    /// A browser can't open the address that stands for all.
    fileprivate var browsable: String {
        replacing("0.0.0.0:", with: "127.0.0.1:").replacing("[::]:", with: "[::1]:")
    }
}
