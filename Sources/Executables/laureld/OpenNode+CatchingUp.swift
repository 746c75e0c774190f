import Clustering
import ControlPlane
import Jobs
import NodeCalls
import ServiceLifecycle
import Tenancy
import UseCases

// What `CatchUp` waits for in the services that keep a schedule of their own.
extension OpenNode {
    /// Adds a job to those that the operator can wait for.
    func awaited<State>(_ job: PeriodicJob<State>, in step: CatchUpStep) -> any Service {
        jobs.add(job.description, job.rounds, to: step)
        return job
    }

    var accessJobs: [any Service] {
        let (control, orders) = (control, orders)
        let reading = PeriodicJob(onRequest: "reading the control database", logger: context.logger) {
            await control.audit.flush()
            if control.audit.isDelayed { JobRound.leave("the audit log", "its entries can't be written") }
            try await control.directory.refresh()
            await orders?.refresh()
            if orders?.isCurrent == false { JobRound.leave("drains and pins", "they can't be read") }
            for (_, project, _) in control.directory.customers
            where await !control.gatekeeper.refreshRevocations(of: project.id) {
                JobRound.leave("project \(project.id)", "its blocked players can't be read")
            }
        }
        // A standalone node reads each change as it makes it.
        jobs.add(reading.description, to: .access, for: { [isShared = peers != nil] _ in isShared }) { project in
            guard project != nil else { return try await reading.rounds.next(hurrying: true) }
            let start = ContinuousClock.now
            while control.directory.age ?? .seconds(Int32.max) >= start.duration(to: .now) {
                try await Task.sleep(for: .milliseconds(50))
            }
            return []
        }
        return [reading]
    }

    func usageJobs(_ reporter: UsageReporter, _ writer: UsageWriter) -> [any Service] {
        let (directory, logger) = (control.directory, context.logger)
        let reporting = PeriodicJob(onRequest: "counting requests", logger: logger) {
            await directory.writeUses()
            if await reporter.report() > 0 { JobRound.leave("the log", "it hasn't taken the counts") }
        }
        let writing = PeriodicJob(onRequest: "storing daily usage", logger: logger) {
            if await !writer.write() { JobRound.leave("the totals", "they can't be read or stored") }
        }
        let limiting = PeriodicJob(onRequest: "reading monthly requests", logger: logger) {
            await directory.readMonths()
        }
        return [awaited(reporting, in: .counting), awaited(writing, in: .reading), awaited(limiting, in: .limiting)]
    }
}
