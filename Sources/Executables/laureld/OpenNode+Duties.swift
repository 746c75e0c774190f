import ControlPlane
import Feeds
import Jobs
import LaureldSettings
import Leaderboards
import NodeCalls
import NodeLink
import NodeRuntime
import RedisFrontend
import Routing
import SQLDatabases
import ServiceLifecycle
import Tenancy
import Webhooks

/// The work that one node does for all nodes of a cluster.
extension OpenNode {
    /// Whether this node is that one.
    var isResponsible: @Sendable () async -> Bool {
        let (node, isAlone) = (node, talk == nil)
        return { isAlone ? true : await node.ownsFirstShard() }
    }

    var duties: [any Service] {
        guard let history, let sender else { return [] }
        let directory = control.directory
        let reviewer = Reviewer(history.store, of: service, post: { try await sender.post($0) }, logger: context.logger)
        let replayer = Replayer(
            history.store, of: service, choosing: { ProjectID($0).map(directory.historyChoice) ?? .changes },
            now: { SystemClock().now() }, logger: context.logger)
        let repairer = HistoryRepairer(history.store, logger: context.logger) { directory.timeZone(of: $0) }
        var duties: [any Service] = [
            duty("duplicate events are removed later", every: .seconds(5), from: HistoryRepairer.Progress()) {
                try await repairer.advance(&$0)
            },
            duty("scores are checked later", every: .seconds(1), from: [:]) { try await reviewer.check(&$0) },
            duty("scores are ranked again later", every: .milliseconds(250), from: ()) { _ in
                try await replayer.advance()
            },
            sender,
        ]
        if let sampler {
            duties.append(
                duty("distributions are written down later", every: .seconds(5), from: SpreadSampler.Progress()) {
                    try await sampler.sample(&$0, at: SystemClock().now())
                })
        }
        if let stream = history.stream {
            let publisher = EventPublisher(history.store, to: stream, logger: context.logger)
            duties.append(
                duty("events are published later", every: .milliseconds(250), from: [:]) {
                    try await publisher.publish(&$0)
                })
        }
        return duties
    }

    /// Unlike the others, each node does this for its own shards.
    var settler: any Service {
        let (node, service) = (node, service)
        return Duty(
            complaint: "transactions are settled later", pause: .milliseconds(250), logger: context.logger, start: (),
            isResponsible: { true },
            step: { _ in await service.settle(node.takeOverduePromises()) })
    }

    /// The same for Redis transactions, also on a node without a Redis port.
    var crossingFinisher: any Service {
        CrossingFinisher(service, configuration: redis, logger: context.logger) { [node] in node.takeOverdueCrossings()
        }
    }

    var bookkeeper: any Service {
        let (directory, service, history, sender) = (control.directory, service, history?.store, sender)
        let cluster = context.settings.cluster
        let meters = MeterReader(
            source: cluster.name.map { "\(cluster.region ?? "")/\($0)" } ?? context.directory.nodeName,
            start: control.openedAt,
            customers: { directory.customers }, accounts: { try await service.usageOfAll().value },
            // Totals never fall, so a later reading brings what the history can't say now.
            webhooks: { (try? await history?.deliveredTotals()) ?? [:] })
        return Bookkeeper(
            control.store, control.store, reading: meters, post: { try await sender?.post($0) },
            isResponsible: isResponsible,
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
        let (directory, traces) = (control.directory, EventTraces(node, links: talk?.links))
        return history.map { history in
            WebhookSender(
                history.store, endpoints: { directory.endpoints }, rules: webhookRules,
                trace: { await traces.context(of: $0) }, clock: SystemClock(),
                isResponsible: isResponsible, logger: context.logger)
        }
    }

    private func duty<State: Sendable>(
        _ complaint: String, every pause: Duration, from start: State,
        step: @escaping @Sendable (inout State) async throws -> Void
    ) -> any Service {
        Duty(
            complaint: complaint, pause: pause, logger: context.logger, start: start, isResponsible: isResponsible,
            step: step)
    }
}
