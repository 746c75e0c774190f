package import ControlPlane
package import Logging
internal import ServiceLifecycle
internal import Synchronization

/// The admitted requests of a project since the last report.
package struct ServedUsage: Hashable, Sendable {
    package var project: ProjectID
    /// Set for the part of them that came with one key.
    package var key: KeyID?
    /// HTTP requests, including each part of an upload, and Redis commands.
    package var requests: UInt64
    /// The requests that only read.
    package var reads: UInt64

    package init(project: ProjectID, key: KeyID? = nil, requests: UInt64, reads: UInt64) {
        self.project = project
        self.key = key
        self.requests = requests
        self.reads = reads
    }
}

/// Reports the admitted requests of projects to the log, once in each interval with any.
///
/// A crash loses the requests since the last report. None is counted twice: a report with an unknown outcome isn't
/// repeated.
package final class UsageReporter: Service {
    /// Returns when the report is durable, with the usage that was certainly not counted.
    package typealias Report = @Sendable ([ServedUsage]) async -> [ServedUsage]

    private let directory: AccessDirectory
    private let interval: Duration
    private let logger: Logger
    private let send: Report
    private let reporting = AsyncLock()

    package init(
        directory: AccessDirectory, interval: Duration = .seconds(1), logger: Logger, report: @escaping Report
    ) {
        self.directory = directory
        self.interval = interval
        self.logger = logger
        send = report
    }

    /// Reports until the service shuts down, and then once more.
    package func run() async {
        await directory.clock.every(interval) { await self.report() }
        // A cancelled task couldn't wait for the log.
        let rest = await Task { await self.report() }.value
        if rest > 0 { logger.warning("stopping without the latest usage of \(rest) projects") }
    }

    /// Reports once, after any report that is under way. Returns the number of projects to report again.
    @discardableResult
    package func report() async -> Int {
        await reporting.begin()
        defer { reporting.end() }
        var usage: [ServedUsage] = []
        func take(_ counter: ServedCounter, _ project: ProjectID, _ key: KeyID?) {
            let (requests, reads) = counter.take()
            if requests > 0 || reads > 0 {
                usage.append(ServedUsage(project: project, key: key, requests: requests, reads: reads))
            }
        }
        for access in directory.takeServedProjects() {
            // Keys first, so that together they never have more than their project.
            for (key, counter) in access.state.servedOfKeys.withLock({ $0 }) { take(counter, access.project.id, key) }
            take(access.state.served, access.project.id, nil)
        }
        guard !usage.isEmpty else { return 0 }
        let rest = await send(usage)
        for usage in rest {
            guard let state = directory.project(usage.project)?.state else { continue }
            (usage.key.map(state.served(of:)) ?? state.served).putBack(requests: usage.requests, reads: usage.reads)
        }
        return Set(rest.map(\.project)).count
    }
}
