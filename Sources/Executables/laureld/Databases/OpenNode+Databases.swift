import ControlDatabase
import Jobs
import NATS
import NodeCalls
import NodeSettings
import NodeStorage
import ServiceLifecycle
import StoragePorts

extension OpenNode {
    var databaseJobs: [any Service] {
        let (watch, logger) = (control.watch, context.logger)
        let checking = PeriodicJob("checking the databases", every: .seconds(2), state: (), logger: logger) { _ in
            await watch.check()
        }
        guard let log = engine.logs.first as? StreamLog, context.directory.controlFile(context.settings) == nil else {
            return [checking]
        }
        let marking = PeriodicJob(
            "storing the installation's ID in the log", every: .seconds(2), state: false, logger: logger,
            when: isResponsible
        ) { [lost = context.settings.lostInstallation] isDone in
            guard !isDone, let own = watch.identity.installation else { return }
            let stored = try await log.installation()
            // The next round reads it back, since a concurrent resize can overwrite it.
            isDone = stored == own || (stored != nil && stored != lost)
            if !isDone { try await log.setInstallation(own) }
        }
        return [checking, marking]
    }
}
