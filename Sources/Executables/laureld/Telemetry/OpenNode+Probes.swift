import AdminAPI
import ControlPlane
import HostProcess
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import SQLDatabases
import ShardModel
import StoragePorts
import Telemetry
import UseCases

extension OpenNode {
    /// What is asked for metrics now and then: one probe for each thing that may not answer.
    var probes: [Survey.Probe] {
        let (node, service, boards, history) = (node, service, liveBoards, history?.store)
        let (settings, isResponsible) = (context.settings, isResponsible)
        let inspector = ClusterInspector(node, routed: peers?.service, clusterName: settings.cluster.name)
        let (machine, checks) = (makeMachineMonitor(), context.checks)
        let region: any LeaderboardService = if let peers { peers.service } else { node }
        let writes = DiskWrites()
        return [
            { await node.metrics() + [MetricFamily(.watchers, Double(boards.watcherCount))] },
            { try await NIOThreadPool.singleton.runIfActive { machine.metrics() } },
            { [await checks.metric()] },
            { [MetricFamily(.writtenBytes, by: "cause", writes.read().map { ($0.cause, Double($0.byteCount)) })] },
            backupProbe,
            { [monitor = peers?.regionMonitor] in monitor?.metrics ?? [] },
            { Self.metrics(of: await inspector.logGroups()) },
            { await isResponsible() ? Self.metrics(of: try await service.usageOfAll().value) : [] },
            {
                guard history != nil, await isResponsible() else { return [] }
                let waiting = await node.feedStatus()?.waitingRecords.map { Double($0) }
                return [MetricFamily(.readerRecords, by: "reader", [("history", waiting)])]
            },
            {
                guard await isResponsible(), let lag = await node.historyLag() else { return [] }
                return lag.metrics
            },
            {
                guard await isResponsible() else { return [] }
                let unmigrated = try await history?.openReviewCount() ?? 0
                let count = try await ReviewQueue(region, legacy: nil).openCount()
                return [MetricFamily(.reviews, Double(unmigrated + count))]
            },
        ]
    }

    private static func metrics(of logs: [LogCondition]) -> [MetricFamily] {
        let readers = logs.flatMap { log in
            log.consumers.map { ("\(log.name)/\($0.name)", $0.unacknowledgedCount.map { Double($0) }) }
        }
        let missing = logs.map { log -> (String, Double?) in
            let count = log.replicas.count { $0.isMissing }
            return (log.name, log.problem == nil ? Double(count) : nil)
        }
        return [
            MetricFamily(.logReplicasMissing, by: "log", missing),
            MetricFamily(.logBytes, by: "log", logs.map { ($0.name, $0.byteCount.map { Double($0) }) }),
            MetricFamily(.logLimit, by: "log", logs.map { ($0.name, $0.byteCountMax.map { Double($0) }) }),
            MetricFamily(.readerRecords, by: "reader", readers),
        ]
    }

    private static func metrics(of accounts: [String: ProjectUsage]) -> [MetricFamily] {
        // Not the accounts of keys.
        let projects = accounts.filter { ProjectID($0.key) != nil }.sorted { $0.key < $1.key }
        let all = projects.reduce(into: ProjectUsage()) { $0 += $1.value }.counters
        func family(_ metric: Metric, _ value: (ProjectUsage) -> Double) -> MetricFamily {
            MetricFamily(metric, by: "project", projects.map { ($0.key, value($0.value)) })
        }
        let outcomes = [
            ("accepted", all.scoresAccepted), ("unchanged", all.scoresUnchanged), ("plain_set", all.setEntriesChanged),
        ]
        return [
            MetricFamily(.submissions, by: "outcome", outcomes.map { ($0, Double($1)) }),
            family(.projectRequests) { Double($0.counters.requestsReported) },
            family(.projectScores) { Double($0.counters.scoresAccepted &+ $0.counters.scoresUnchanged) },
            family(.projectEntries) { Double($0.holdings.entries) },
            family(.projectBytes) { Double($0.holdings.storedBytes) },
        ]
    }
}
