import AdminAPI
import AdminUseCases
import BackupArchives
import BackupTools
import ControlDatabase
import ControlPlane
import Dashboard
import EventHistories
import Glibc
import HTTPGateway
import HTTPServing
import Importers
import Jobs
import Leaderboards
import Logging
import NIOCore
import NodeCalls
import NodeLink
import NodeRuntime
import NodeSettings
import NodeStorage
import SQLDatabases
import ServiceLifecycle
import Sockets
import Tenancy
import UseCases

/// The admin listener, with the admin API and the dashboard, and the public one, with the members' part of both.
extension OpenNode {
    /// The base of links to the dashboard. It never comes from a request, whose Host header is untrusted.
    var dashboardURL: @Sendable () -> String {
        { [url = context.settings.dashboardURL, dashboardAddress] in url ?? dashboardAddress.text }
    }

    /// Each is nil if the settings turn it off. Prints the operator's token if it is new.
    func adminServers(_ anomalies: AnomalyWatch) throws -> (admin: (any Service)?, dashboard: (any Service)?) {
        let (settings, directory, console) = (context.settings, context.directory, context.console)
        // Every node accepts access tokens, even one that issues none.
        let members = Administration(
            store: control.store, billing: control.store, pepper: try directory.pepper(settings),
            hooks: Administration.Hooks(), clock: { SystemClock().now() }, random: DataDirectory.randomBytes)
        control.gatekeeper.admitMembers { try await members.scopes(of: $0) }
        guard settings.admin != nil || settings.dashboard != nil else { return (nil, nil) }
        let (token, isNew) = try directory.operatorToken()
        if isNew {
            console.say(
                "Operator's token for the admin API, shown only once and kept in \(directory.operatorTokenPath):")
            console.say("  \(token.text)")
        }
        let administration = Administration(
            store: control.store, billing: control.store, pepper: try directory.pepper(settings),
            hooks: hooks(anomalies), clock: { SystemClock().now() }, random: DataDirectory.randomBytes)
        let shared = pageSettings
        func server(at address: Settings.Address, isPublic: Bool) throws -> any Service {
            let isSecure = isPublic ? settings.isDashboardSecure : settings.isAdminSecure
            var configuration = listener(at: address, isSecure: isSecure)
            var pages = shared
            pages.isSecure = isPublic ? settings.isDashboardHTTPS : isSecure
            if isPublic {
                configuration.isPublic = true
                configuration.listener.connectionCountMax = settings.dashboardConnectionsMax
                pages.admitsOperator = false
            } else {
                pages.firstKeys = ["default": try directory.adminKey().key.text]
            }
            let dashboard = try dashboard(administration, token, pages)
            let announce = listeners.counting { [dashboardAddress] address in
                let url = "\(isSecure ? "https" : "http")://\(address)"
                if isPublic || settings.dashboard == nil { dashboardAddress.text = url.browsable }
                if isPublic { return console.say("The public dashboard is on \(url)") }
                console.say("Laurel is administered on \(url)")
                // Nobody should find the operator's rights in a log.
                guard isNew || isatty(STDOUT_FILENO) == 1 else { return }
                let path = dashboard.signInPath(for: token.text, lifetime: .seconds(600))
                console.say("The dashboard, for whoever opens this within ten minutes: \(url.browsable)\(path)")
            }
            return makeAdminServer(
                configuration: configuration, administration: administration, token: token,
                pages: { try await dashboard.answer($0, from: $1, meter: $2) }, onRunning: announce,
                logger: context.logger)
        }
        let admin = try settings.admin.map { try server(at: $0, isPublic: false) }
        return (admin, try settings.dashboard.map { try server(at: $0, isPublic: true) })
    }

    private func listener(at address: Settings.Address, isSecure: Bool) -> AdminConfiguration {
        var configuration = AdminConfiguration()
        configuration.listener.listen(at: address, context.settings)
        configuration.publicURL = context.settings.publicURL
        let proxies = TrustedProxies(context.settings.trustedProxies)
        configuration.client = { proxies.client(of: $0, $1) }
        if isSecure, let store = transport.certificates { configuration.listener.certificate = { store.http1Context } }
        return configuration
    }

    private var pageSettings: DashboardResponder.Settings {
        var settings = DashboardResponder.Settings(now: { SystemClock().now() }, random: DataDirectory.randomBytes)
        settings.nodeName = context.settings.nodeName
        settings.panels = context.settings.grafanaPanels
        settings.address = { [servedAddress] in servedAddress.text }
        settings.dashboardURL = dashboardURL
        settings.scoreFiles = UploadedFileReader()
        settings.singleSignOn = makeRelyingParty()
        return settings
    }

    var actions: LeaderboardActions {
        LeaderboardActions(
            service: service, history: history?.store, gatekeeper: control.gatekeeper, audit: control.audit,
            publications: Publications(store: control.store, directory: control.directory), names: names)
    }

    private func dashboard(
        _ administration: Administration, _ token: OperatorToken, _ settings: DashboardResponder.Settings
    ) throws -> DashboardResponder {
        let pepper = try context.directory.pepper(context.settings)
        return DashboardResponder(
            administration: administration, actions: actions, operatorToken: token, service: service,
            history: history?.store, secrets: pepper.signingKeys(for: "dashboard"),
            settings: settings, logger: context.logger)
    }

    /// What the admin API asks of this node.
    private func hooks(_ anomalies: AnomalyWatch) -> Administration.Hooks {
        let (service, control, node) = (service, control, node)
        var hooks = Administration.Hooks()
        hooks.accounts = AccountHooks(
            store: control.store, hasher: Argon2Hasher(), signUp: context.settings.signUp, dashboardURL: dashboardURL,
            mailer: mailer)
        hooks.publicURL = { [servedAddress] in servedAddress.text }
        hooks.accounts?.mailStatus = { [warnings] in
            try await warnings?.send(id: $0, on: "status", to: $1, subject: $2, text: $3)
        }
        hooks.payments = paymentHooks
        hooks.backup = BackupHooks(engine.origin(context, checkpoints, control.store, node))
        if let origin = history.map({ HistoryOrigin($0.store, logs: engine.logs, node: node) }) {
            hooks.backup?.history = { try await origin.send($0) }
        }
        var inspector = ClusterInspector(node, routed: peers?.service, clusterName: context.settings.cluster.name)
        inspector.resizableLogs = engine.resizableLogs
        hooks.cluster = inspector
        hooks.backupStatus = { [shipper] in shipper?.status }
        hooks.isCopy = context.settings.isCopy
        hooks.partialRestore = PartialRestoreHooks(service, history: history?.store)
        hooks.diagnostics = diagnostics
        hooks.catchUp = { [catchUp] in try await catchUp.run($0, within: $1) }
        addExport(to: &hooks)
        hooks.regions = peers?.regions
        hooks.purgeDelay = .seconds(context.settings.purgeAfterSeconds)
        hooks.history = history.map { HistoryHooks($0.store) { await node.feedStatus() } }
        hooks.history?.service = service
        hooks.history?.lag = { await node.historyLag() }
        hooks.history?.areScoresPaused = { [directory = control.directory] in directory.areScoresPaused(in: $0) }
        hooks.webhooks = history.map {
            WebhookHooks($0.store, rules: webhookRules) { project, leaderboard, endpoint in
                let asResult = endpoint.types.contains("result.settled")
                return try await service.seasonEnd(
                    ofProject: project, leaderboard, at: SystemClock().now(), asResult: asResult
                ) {
                    endpoint.includes(leaderboard: $0) && (!endpoint.isVerifier || $1.contest.runs != nil)
                }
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
        hooks.traffic = { [links = peers?.links, otherNodes = peers?.otherNodes] project in
            await TrafficExchange(gatekeeper: control.gatekeeper).report(
                of: project, asking: otherNodes?() ?? [], through: links, service)
        }
        (hooks.gatekeeper, hooks.directory) = (control.gatekeeper, control.directory)
        hooks.loginRanges = context.settings.loginRanges
        hooks.filtered = { control.gatekeeper.filterCounts(of: $0) }
        hooks.use = { project in try await service.usage(of: project.text).value.metrics }
        hooks.isInShards = { [use = hooks.use] project in try await use(project).values.contains { $0 != 0 } }
        hooks.historyBytes = { [store = history?.store, logger = context.logger] project in
            do { return try await store?.sizes(of: project.text).values.reduce(0) { $0 + Int64($1) } } catch {
                logger.info("can't measure the history of project \(project): \(error)")
                return nil
            }
        }
        hooks.acceptDatabaseLosses = { try await control.watch.acceptLosses($0) }
        hooks.isOnHold = { control.watch.isOnHold($0) }
        hooks.grace = control.grace
        hooks.auditWriter = control.audit
        hooks.hasOlderNodes = { !service.clusterSupports(revision: 4) }
        hooks.logger = context.logger
        hooks.anomalies = { anomalies.recent(project: $0, tenant: $1, limit: $2) }
        return hooks
    }
}
