import Admission
import Clustering
import ControlPlane
import Leaderboards
import Logging
import NodeCalls
import NodeSettings
import ShardModel
import Tenancy

extension OpenControlPlane {
    /// Writes the usage of projects to the control database.
    ///
    /// - Parameter isDue: whether this node writes, since one node of a cluster does so for all
    func usageWriter(
        of node: AnyNodeService, named name: String, _ logger: Logger, isDue: @escaping @Sendable () async -> Bool
    ) -> UsageWriter {
        UsageWriter(store: store, configuration: UsageWriter.Configuration(source: name), logger: logger) {
            guard await isDue() else { return [:] }
            // Not the accounts of keys.
            return try await node.usageOfAll().value.filter { !$0.key.utf8.contains(UInt8(ascii: "/")) }.mapValues(
                \.metrics)
        }
    }

    /// Reports the number of accepted requests to a node, which counts them in its log.
    func usageReporter(to node: AnyNodeService, _ logger: Logger) -> UsageReporter {
        UsageReporter(directory: directory, logger: logger) { usage in
            let reports = usage.map {
                ReportedUsage(
                    project: ReportedUsage.account(ofKey: $0.key?.text, in: $0.project.text), reads: $0.reads,
                    requests: $0.requests)
            }
            return await node.report(usage: reports).compactMap { report in
                let (project, key) = ReportedUsage.owner(ofAccount: report.project)
                return ProjectID(project).map {
                    ServedUsage(
                        project: $0, key: key.flatMap { KeyID($0) }, requests: report.requests, reads: report.reads)
                }
            }
        }
    }

    /// Watches requests and accepted scores for anomalies.
    func anomalyWatch(of node: AnyNodeService, named name: String, _ logger: Logger) -> AnomalyWatch {
        var configuration = AnomalyWatch.Configuration()
        configuration.source = name
        return AnomalyWatch(
            directory: directory, scores: gatekeeper.scores, configuration: configuration, logger: logger
        ) { leaderboard in
            let key = LeaderboardKey(project: leaderboard.project.text, id: leaderboard.id)
            guard let column = try? await node.describe(key).value.definition.columns.first,
                // A count doesn't depend on the submitted values.
                column.operator != .count
            else { return nil }
            return column.order == .descending ? .higher : .lower
        }
    }

    /// Orders of operators. Nil on a standalone node.
    func orders(_ context: StartContext, node: UInt64) async throws -> StoredOrders? {
        guard let cluster = context.settings.cluster.name else { return nil }
        do {
            return try await StoredOrders(store, cluster: cluster, node: node, copied: copied, context.logger)
        } catch {
            throw StartError("the control database: \(error)")
        }
    }
}
