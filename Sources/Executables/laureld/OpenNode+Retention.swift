import ControlPlane
import Jobs
import NodeCalls
import NodeRuntime
import NodeSettings
import SQLDatabases
import ServiceLifecycle
import UseCases

extension OpenNode {
    /// The jobs that remove the data of deleted projects and erased players, and what exceeds a plan.
    var retentionJobs: [any Service] {
        let (logger, share) = (context.logger, share)
        let purger = Purger(
            control.store, history: history?.store, of: service, after: .seconds(context.settings.purgeAfterSeconds),
            logger: logger)
        let purging = job("purging", every: purger.interval, state: ()) { [watch = control.watch] _ in
            guard await watch.allowsDeleting() else { return }
            try await purger.purge(at: SystemClock().now(), in: await share())
        }
        let bulkhead = Bulkhead("finishing an erasure", logger: logger)
        let erasing = PeriodicJob("erasure recovery", every: .seconds(5), state: (), logger: logger) {
            [node, actions] _ in
            for project in await node.projectsWithPendingErasures() {
                await bulkhead.run(for: "project \(project)") { try await actions.finishErasures(in: project) }
            }
        }
        let records = RecordTrimmer(control.store, grace: control.grace, logger: logger)
        let trimming = PeriodicJob(
            "record trimming", every: .seconds(15), state: RecordTrimmer.Progress(), logger: logger
        ) {
            [control] progress in
            // For a node that started while the database was down.
            try await control.grace.load(from: control.store, at: SystemClock().now())
            guard await control.watch.allowsDeleting() else { return }
            if await share().isCoordinator { try await records.trim(&progress, at: SystemClock().now()) }
        }
        // Trimming relies on its interval: all nodes read the audit log in between.
        let common = [awaited(purging, in: .purging), awaited(erasing, in: .purging), trimming]
        guard let history else { return common }
        let redactor = AuditRedactor(
            control.store, following: history.store, clockSkew: context.auditClockSkew, logger: logger)
        let redaction = job("audit redaction", every: .seconds(5), state: AuditRedactor.Progress()) {
            try await redactor.redact(&$0, at: SystemClock().now(), in: await share())
        }
        return common + [awaited(redaction, in: .trimming), awaited(trimmingJob(for: history.store), in: .trimming)]
    }

    private func trimmingJob(for history: SQLHistory) -> PeriodicJob<HistoryTrimmer.Progress> {
        let trimmer = HistoryTrimmer(history, logger: context.logger) { [warnings] in try await warnings?.post($0) }
        let writes = writes(to: history)
        return job("history trimming", every: .seconds(writes == nil ? 3 : 1), state: HistoryTrimmer.Progress()) {
            [control, share] progress in
            guard await control.watch.allowsDeleting() else { return }
            try await trimmer.trim(control.customers, &progress, at: SystemClock().now(), in: await share())
        }
        .resting(until: writes) { $0.isPending ? nil : Self.restTime }
    }
}

extension StartContext {
    /// An erasure also redacts the audit entries of this long after it, which a node with a fast clock may have written
    /// before it. Only a control database in Postgres can have other writers.
    var auditClockSkew: Duration { settings.controlURL?.hasPrefix("postgres") == true ? .seconds(300) : .zero }
}
