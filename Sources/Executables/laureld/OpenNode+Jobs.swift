import ControlPlane
import CurlClients
import EventHistories
import Jobs
import Leaderboards
import NodeCalls
import NodeLink
import NodeRuntime
import NodeSettings
import NodeStorage
import RedisFrontend
import Routing
import SQLDatabases
import ServiceLifecycle
import ShardModel
import Telemetry
import Tenancy
import UseCases
import Webhooks

/// Background jobs. Those of tenants and projects are spread over the nodes, and the coordinator runs the others.
extension OpenNode {
    var share: JobShare.Source { { [node, jobShares] in await jobShares.share(of: node) } }

    /// The share of the jobs that act on the outside world. It is empty while the node shouldn't serve.
    var deliveryShare: JobShare.Source {
        { [share, node] in
            let own = await share()
            if own.isEmpty { return own }
            return await node.standing.mayDeliver() ? await share() : .none
        }
    }

    /// Whether this node is the coordinator.
    var isResponsible: @Sendable () async -> Bool {
        let (node, isAlone) = (node, peers == nil)
        return { isAlone ? true : await node.ownsFirstShard() }
    }

    /// The jobs that need a history.
    var historyJobs: [any Service] {
        guard let history, let sender else { return [] }
        let (directory, share) = (control.directory, share)
        let migration = ReviewMigration(
            history.store, to: service, post: { try await sender.post($0) }, logger: context.logger)
        let replayer = Replayer(
            history.store, of: service, choosing: { ProjectID($0).map(directory.historyChoice) ?? .changes },
            since: { ProjectID($0).flatMap(directory.historyChangedAt) },
            now: { SystemClock().now() }, logger: context.logger)
        let repairer = HistoryRepairer(history.store, logger: context.logger) { directory.timeZone(of: $0) }
        let erasing = job("score erasure", every: .seconds(3), state: ()) { _ in
            let own = await share()
            try await history.store.finishErasures { own.includes($0) }
        }
        let reviewing = job("score review", every: .seconds(1), state: ReviewMigration.Handovers(), isSpread: false) {
            try await migration.run(&$0) { SystemClock().now() }
        }
        .resting(until: writes(to: history.store)) { handovers in
            guard handovers.isEmpty, try await history.store.reviewedProjects().isEmpty else { return nil }
            return Self.restTime
        }
        let replaying = job("re-ranking", every: .milliseconds(250), state: ()) { _ in try await replayer.advance(share)
        }
        .resting(until: writes(to: history.store)) { _ in
            try await history.store.replayedLeaderboards().isEmpty ? Self.restTime : nil
        }
        self.jobs.add("webhook delivery", sender.rounds, to: .deliveries) { directory.endpoints[$0]?.isEmpty == false }
        var jobs: [any Service] = [
            awaited(repairer.job(when: isResponsible), in: .replays), awaited(erasing, in: .trimming),
            awaited(reviewing, in: .replays), awaited(replaying, in: .replays), sender,
        ]
        if let sampler {
            let sampling = job("distribution sampling", every: .seconds(5), state: SpreadSampler.Progress()) {
                try await sampler.sample(&$0, at: SystemClock().now(), in: await share())
            }
            jobs.append(awaited(sampling, in: .sampling))
        }
        if let stream = history.stream {
            let withLevels = context.settings.cluster.publishesLevelEvents
            let publisher = EventPublisher(history.store, to: stream, withLevels: withLevels, logger: context.logger)
            let publishing = publisher.job(wokenBy: history.store.observeChanges(), when: isResponsible)
            jobs.append(awaited(publishing, in: .deliveries))
        }
        if peers != nil {
            let hasStream = history.stream != nil
            jobs.append(
                job("history polling", every: .milliseconds(150), state: HistoryMark?.none) {
                    let own = await share()
                    if hasStream && own.isCoordinator || directory.endpoints.keys.contains(where: own.includes(_:)) {
                        try await history.store.poll(&$0)
                    }
                })
        }
        return jobs
    }

    /// The longest that a job without work sleeps.
    static let restTime = Duration.seconds(10)

    /// Lets a job without work sleep until the history changes. Nil in a cluster, where other nodes write too.
    func writes(to history: SQLHistory) -> Wakeup? { peers == nil ? history.observeChanges() : nil }

    /// Unlike the others, each node does this for its own shards.
    var settler: any Service {
        let (node, service) = (node, service)
        return PeriodicJob("transaction recovery", every: .milliseconds(250), state: (), logger: context.logger) { _ in
            await service.settle(node.nextOverduePromises())
        }
    }

    /// The same for Redis transactions, also on a node without a Redis port.
    var crossingFinisher: any Service {
        CrossingFinisher(service, configuration: redis, logger: context.logger) { [node] in
            await node.nextOverdueCrossings()
        }
    }

    var bookkeeper: Bookkeeper {
        let (control, service, history, sender) = (control, service, history?.store, sender)
        let cluster = context.settings.cluster
        let meters = MeterReader(
            source: cluster.name.map { "\(cluster.region ?? "")/\($0)" } ?? context.directory.nodeName,
            start: control.openedAt,
            customers: { control.customers },
            accounts: { [routed = peers?.routed] projects in
                guard let routed else { return try await service.usageOfAll().value }
                return try await routed.accounts(of: projects).value
            },
            // Totals never fall, so a later reading brings what the history can't say now.
            webhooks: { (try? await history?.deliveredTotals()) ?? [:] })
        return Bookkeeper(
            control.store, control.store, reading: meters,
            post: { [warnings] in
                try await sender?.post($0)
                try await warnings?.post($0)
            },
            share: share,
            clock: SystemClock(), logger: context.logger)
    }

    /// Nil without a history.
    var sampler: SpreadSampler? {
        let directory = control.directory
        return history.map {
            SpreadSampler($0.store, of: service, logger: context.logger) { directory.timeZone(of: $0) }
        }
    }

    /// Nil without a history.
    var sender: WebhookSender? {
        let (directory, traces) = (control.directory, EventTraces(node, links: peers?.links))
        return history.map { history in
            var sender = WebhookSender(
                history.store, changes: { [store = history.store] in store.observeChanges() },
                endpoints: { [isCopy = context.settings.isCopy] in isCopy ? [:] : directory.endpoints },
                leaderboards: service, names: names, rules: webhookRules,
                client: CurlHTTPClient(.thirdParties(trust: trust)),
                trace: { await traces.context(of: $0) }, clock: SystemClock(),
                share: deliveryShare, logger: context.logger)
            sender.warn = { [warnings] in try await warnings?.post($0) }
            sender.reportAttempts(to: webhookHealth)
            return sender
        }
    }

    /// Each node does this for its own shards.
    var runSender: any Service {
        let (node, directory, actions, warnings) = (node, control.directory, actions, warnings)
        let watch = control.watch
        let runSender = RunSender(
            sender, service: service, logger: context.logger,
            backlogs: {
                guard await node.standing.mayDeliver() else { return [] }
                return await node.ownRunBacklogs().filter {
                    directory.openProject($0.backlog.leaderboard.project) != nil
                }
            },
            dueWork: { await node.pendingDueWork(of: $0) },
            // An older database may name a verifier that was deleted because it can't be trusted.
            isOnHold: { watch.isOnHold($0) },
            decide: { run, verdict, key, endpoint in
                guard let project = directory.openProject(key.project),
                    project.settings.endpoints.verifier(of: key.id)?.id == endpoint
                else { throw ServiceError.unavailable("\(endpoint) is no longer the verifier", retryAfter: 1) }
                try await actions.decidePendingRun(run, verdict, of: key, by: endpoint, in: project)
            },
            warn: { backlog, since, verifier in
                let isOnHold = verifier.map(watch.isOnHold) ?? false
                try await warnings?.warn(of: backlog, since: since, verifier: verifier, isOnHold: isOnHold)
            })
        context.checks.add { [weak runSender] in
            guard let paused = await runSender?.pausedVerifiers() else { return [] }
            return WebhookHealth.faults(ofPaused: paused) { directory.openProject($0)?.tenant.text }
        }
        jobs.add("verifying runs", runSender.rounds, to: .runs) {
            directory.endpoints[$0]?.contains(where: \.isVerifier) == true
        }
        return runSender
    }

    /// Each node does this for its own shards. Nil without a mail server.
    var heldResultWatch: (any Service)? {
        guard let warnings else { return nil }
        let (node, directory, watch) = (node, control.directory, HeldResultWatch(of: service, to: warnings))
        let job = PeriodicJob(
            "held result mail", every: .seconds(60), state: HeldResultWatch.Mailed(), logger: context.logger
        ) { mailed in
            let listed = await node.ownHeldResults().filter { directory.openProject($0.leaderboard.project) != nil }
            try await watch.look(at: listed, &mailed, now: SystemClock().now())
        }
        return awaited(job, in: .runs)
    }

    /// Nil without a mail server.
    var rejectionWatch: (any Service)? {
        guard let warnings else { return nil }
        let (node, directory) = (node, control.directory)
        let job = PeriodicJob("rejected run mail", every: .seconds(60), state: RejectionWatch(), logger: context.logger)
        {
            watch in
            let alarms = await node.takeRunAlarms().filter { directory.openProject($0.leaderboard.project) != nil }
            try await watch.report(alarms, to: warnings, now: SystemClock().now())
        }
        return awaited(job, in: .runs)
    }

    /// Nil without a mail server.
    var warnings: WarningMailer? {
        mailer.map { WarningMailer($0, store: control.store, logger: context.logger, dashboardURL: dashboardURL) }
    }

    func job<State: Sendable>(
        _ name: String, every interval: Duration, state: State, isSpread: Bool = true,
        step: @escaping @Sendable (inout State) async throws -> Void
    ) -> PeriodicJob<State> {
        let isDue: @Sendable () async -> Bool = { [node, share] in
            if await node.readiness().isStarting { return false }
            let own = await share()
            return isSpread ? !own.isEmpty : own.isCoordinator
        }
        return PeriodicJob(name, every: interval, state: state, logger: context.logger, when: isDue, step: step)
    }
}
