import Jobs
import NodeCalls
import NodeRuntime
import NodeSettings
import SQLDatabases
import ServiceLifecycle
import UseCases

extension OpenNode {
    /// The jobs that remove the data of deleted projects and erased players.
    var retentionJobs: [any Service] {
        let (logger, share) = (context.logger, share)
        let purger = Purger(
            control.store, history: history?.store, of: service, after: .seconds(context.settings.purgeAfterSeconds),
            logger: logger)
        let purging = job("purging", every: purger.interval, state: ()) { _ in
            try await purger.purge(at: SystemClock().now(), in: await share())
        }
        let bulkhead = Bulkhead("finishing an erasure", logger: logger)
        let erasing = PeriodicJob("erasure recovery", every: .seconds(5), state: (), logger: logger) {
            [node, actions] _ in
            for project in await node.projectsWithPendingErasures() {
                await bulkhead.run(for: "project \(project)") { try await actions.finishErasures(in: project) }
            }
        }
        guard let history else { return [purging, erasing] }
        let redactor = AuditRedactor(
            control.store, following: history.store, clockSkew: context.auditClockSkew, logger: logger)
        let redaction = job("audit redaction", every: .seconds(5), state: AuditRedactor.Progress()) {
            try await redactor.redact(&$0, at: SystemClock().now(), in: await share())
        }
        return [purging, erasing, redaction]
    }
}

extension StartContext {
    /// An erasure also redacts the audit entries of this long after it, which a node with a fast clock may have written
    /// before it. Only a control database in Postgres can have other writers.
    var auditClockSkew: Duration { settings.controlURL?.hasPrefix("postgres") == true ? .seconds(300) : .zero }
}
