import Jobs
import NodeCalls
import NodeRuntime
import NodeSettings
import ServiceLifecycle
import ShardModel
import Telemetry
import Tenancy

extension OpenNode {
    /// Runs on every node, since any of them may receive a project's scores.
    var backpressure: any Service {
        PeriodicJob(
            "history backpressure", every: .seconds(1), state: HistoryBackpressure(control.directory),
            logger: context.logger
        ) { [node, service, share = context.settings.historyLogBytes / 256] backpressure in
            guard backpressure.refresh(), let lag = await node.historyLag() else { return }
            // In an outage all projects are equally far behind, but only busy ones use up a share.
            backpressure.ration { lag.projects[$0]?.isNearLimit == true ? 0 : lag.shared.isNearLimit ? share : nil }
            await backpressure.lookUpKeys { key in
                do throws(ServiceError) { return try await service.hasEvents(key) } catch {
                    if case .refused = error { return false }
                    return nil
                }
            }
        }
    }
}

extension HistoryLag {
    var metrics: [MetricFamily] {
        let isNearLimit = shared.isNearLimit || projects.values.contains { $0.isNearLimit }
        let delays: [(String, Double?)] = projects.keys.sorted().map { ($0, self[$0].delay / .seconds(1)) }
        return [
            MetricFamily(.historyNearLimit, isNearLimit ? 1 : 0),
            MetricFamily(.projectHistoryLag, by: "project", delays),
        ]
    }
}
