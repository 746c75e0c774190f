package import ControlPlane
internal import Leaderboards
package import Logging
internal import ServiceLifecycle

/// Writes the daily usage of projects to the control database.
///
/// A day's row has the totals since the start of the project, as of the end of that day (or as of now, for today). So a
/// repeated write after a crash counts nothing twice, and the usage of a single day is the difference to the day
/// before. Only requests, which plans limit by month, are stored by day (`DailyCount`). A failed write is repeated the
/// next time.
package actor UsageWriter: Service {
    /// Returns the totals and current sizes, by project and then by metric.
    package typealias Usage = @Sendable () async throws -> [String: [String: Int64]]

    package struct Configuration: Sendable {
        package var interval = Duration.seconds(60)
        /// The interval until the node has recovered and its counters can be read. It is short, so that the monthly
        /// requests soon include those that a crash kept from being written.
        package var firstInterval = Duration.seconds(1)
        /// The name under which this node writes, the same after each start.
        package var source: String
        /// The maximum of days that wait to be written. Older ones are dropped.
        package var unwrittenDayCountMax = 7

        package init(source: String) { self.source = source }
    }

    private struct Place: Hashable {
        var project: ProjectID
        var metric: String
    }

    private let store: any ControlStore
    private let clock: AccessClock
    private let configuration: Configuration
    private let logger: Logger
    private let usage: Usage
    /// The day of the last write; nil before the first one.
    private var day: Int?
    /// The values written today; only changes are written again.
    private var written: [Place: Int64] = [:]
    /// Earlier days, as of their ends.
    private var unwritten: [Int: [UsageRow]] = [:]
    private var requests: [ProjectID: DailyCount] = [:]
    /// The input of the last write, if all of it is stored.
    private var stored: [String: [String: Int64]]?
    private var isWell = true
    private let writing = AsyncLock()

    package init(
        store: any ControlStore, clock: AccessClock = .system, configuration: Configuration, logger: Logger,
        usage: @escaping Usage
    ) {
        self.store = store
        self.clock = clock
        self.configuration = configuration
        self.logger = logger
        self.usage = usage
    }

    /// Writes until the service shuts down, and then once more.
    package func run() async {
        await cancelWhenGracefulShutdown { await self.keepWriting() }
        // A call to the database would fail in a cancelled task.
        _ = await Task { await self.write() }.value
    }

    private func keepWriting() async {
        while (try? await clock.sleep(pause)) != nil, !Task.isCancelled { await write() }
    }

    /// The pause ends at midnight at the latest, to read the final counters of the day.
    private var pause: Duration {
        let untilMidnight = 86_400_000 - clock.now().milliseconds % 86_400_000
        return min(day == nil ? configuration.firstInterval : configuration.interval, .milliseconds(untilMidnight))
    }

    /// Reads the counters and writes the changes. Returns false if something is left for the next time.
    @discardableResult
    package func write() async -> Bool {
        await writing.begin()
        defer { writing.end() }
        let today = clock.now().day
        let usage: [String: [String: Int64]]
        do {
            usage = try await self.usage()
        } catch {
            logger.debug("can't read the usage of projects; trying again: \(error)")
            return false
        }
        if day == today, usage == stored { return true }
        stored = nil
        let counts = places(in: usage)
        let isDivided = await divideRequests(in: usage, today)
        // The first values of a day are the final ones of the day before.
        if let last = day, last < today {
            unwritten[last] = rows(counts, last)
            written = [:]
        }
        while unwritten.count > configuration.unwrittenDayCountMax { unwritten[unwritten.keys.min()!] = nil }
        day = today
        let changed = counts.filter { written[$0.key] != $0.value }
        let ended = unwritten
        do throws(ControlError) {
            try await store.setUsage(ended.values.flatMap { $0 } + rows(changed, today) + requestRows)
        } catch {
            if isWell { logger.warning("can't write the usage of projects; trying again: \(error)") }
            isWell = false
            return false
        }
        if !isWell { logger.notice("writing project usage has resumed") }
        isWell = true
        for (day, _) in ended { unwritten[day] = nil }
        written = counts
        if isDivided { stored = usage }
        for project in requests.keys { requests[project]!.noteWritten(today: today) }
        return isDivided
    }

    /// The requests since the last write belong to its day. Returns false if a project was skipped.
    private func divideRequests(in usage: [String: [String: Int64]], _ today: Int) async -> Bool {
        var isComplete = true
        let day = min(day ?? today, today)
        // While another node of the cluster writes, this one's counts become outdated.
        requests = requests.filter { usage[$0.key.text] != nil }
        for (name, metrics) in usage {
            guard let project = ProjectID(name), let total = metrics[UsageRow.requests], total > 0 else { continue }
            if requests[project] == nil {
                do throws(ControlError) {
                    let known = try await store.usage(
                        of: project, metric: UsageRow.requests, source: configuration.source)
                    requests[project] = DailyCount(written: known, from: day)
                } catch {
                    // `write` reports an outage once for all projects.
                    if case .failed(let reason) = error {
                        logger.warning("can't read the usage of project \(name); trying again: \(reason)")
                    }
                    isComplete = false
                    continue
                }
            }
            requests[project]!.note(total, on: day)
            requests[project]!.limit(to: configuration.unwrittenDayCountMax + 1)
        }
        return isComplete
    }

    private var requestRows: [UsageRow] {
        requests.flatMap { project, count in
            count.unwritten.map { day, value in
                UsageRow(
                    project: project, day: day, metric: UsageRow.requests, source: configuration.source, value: value)
            }
        }
    }

    /// Skips projects whose name can't be an id, since no control database has them.
    private func places(in usage: [String: [String: Int64]]) -> [Place: Int64] {
        var counts: [Place: Int64] = [:]
        for (name, metrics) in usage {
            guard let project = ProjectID(name) else { continue }
            for (metric, value) in metrics where metric != UsageRow.requests {
                counts[Place(project: project, metric: metric)] = value
            }
        }
        return counts
    }

    private func rows(_ counts: [Place: Int64], _ day: Int) -> [UsageRow] {
        counts.map { place, value in
            UsageRow(
                project: place.project, day: day, metric: place.metric, source: configuration.source, value: value)
        }
    }
}
