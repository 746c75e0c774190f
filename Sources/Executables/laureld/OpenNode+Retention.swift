import Jobs
import NodeCalls
import NodeSettings
import SQLDatabases
import ServiceLifecycle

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
        guard let history else { return [purging] }
        let redactor = AuditRedactor(
            control.store, following: history.store, clockSkew: context.auditClockSkew, logger: logger)
        let redaction = job("audit redaction", every: .seconds(5), state: AuditRedactor.Progress()) {
            try await redactor.redact(&$0, at: SystemClock().now(), in: await share())
        }
        return [purging, redaction]
    }
}

extension StartContext {
    /// An erasure also redacts the audit entries of this long after it, which a node with a fast clock may have written
    /// before it. Only a control database in Postgres can have other writers.
    var auditClockSkew: Duration { settings.controlURL?.hasPrefix("postgres") == true ? .seconds(300) : .zero }
}
