import Jobs
import Leaderboards
import Logging
import SQLDatabases

/// Runs a `HistoryRepair` in the background whenever the history has unchecked gaps.
struct HistoryRepairer: Sendable {
    struct Progress: Sendable {
        var running: HistoryRepair?
        var finished: HistoryRepair?
    }

    private let history: SQLHistory
    private let zone: @Sendable (_ project: String) -> TimeZoneRules
    private let logger: Logger
    private let bulkhead: Bulkhead

    init(_ history: SQLHistory, logger: Logger, zone: @escaping @Sendable (_ project: String) -> TimeZoneRules) {
        self.history = history
        self.zone = zone
        self.logger = logger
        bulkhead = Bulkhead("removing duplicate events", logger: logger)
    }

    func advance(_ progress: inout Progress) async throws {
        if progress.running == nil { progress.running = try await history.beginRepair(after: progress.finished) }
        guard var repair = progress.running else { return }
        let reported = repair.doubtful
        for project in repair.projects.sorted() {
            await bulkhead.run(for: "project \(project)") {
                while repair.projects.contains(project) {
                    let begun = ContinuousClock.now
                    try await history.advance(&repair, in: project, zone: zone(project))
                    // New events need the same database.
                    try await Task.sleep(for: begun.duration(to: .now))
                }
            }
        }
        for key in repair.doubtful.subtracting(reported).sorted() {
            logger.warning("the adopted replay of \(key) may have counted scores twice: replay the leaderboard again")
        }
        progress.running = repair
        guard repair.projects.isEmpty else { return }
        try await history.finish(repair)
        progress = Progress(finished: repair)
        logger.notice("the history was checked, and \(repair.removedCount) duplicate events were removed")
    }
}
