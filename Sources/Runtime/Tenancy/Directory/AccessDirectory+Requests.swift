package import ControlPlane
internal import Leaderboards
internal import Logging

// The monthly requests of projects whose plan limits them. This node counts its own in memory; `UsageWriter` stores the
// totals from the log, which include other nodes and earlier starts.
extension AccessDirectory {
    func keepMonths() async {
        repeat {
            await readMonths()
        } while (try? await clock.sleep(configuration.monthInterval)) != nil && !Task.isCancelled
    }

    /// Reads this month's requests of the projects with a limit.
    package func readMonths() async {
        let month = clock.now().month
        for project in projects where project.requestsPerMonth != nil {
            let id = project.project.id
            do {
                let total = try await monthlyRequests(id, month)
                project.state.month.note(total, in: month)
            } catch {
                // `keepFresh` reports an outage once for all projects.
                if case ControlError.unavailable = error { continue }
                logger.warning("can't read the monthly requests of project \(id.text); trying again: \(error)")
            }
        }
    }

    /// Reads the totals that the nodes have stored in a control store.
    package static func monthlyRequests(in store: any ControlStore) -> MonthlyRequests {
        { project, month in
            guard let days = days(of: month) else { return 0 }
            return try await store.usage(of: project, days: days).filter { $0.metric == UsageRow.requests }
                .reduce(0) { $0 + $1.value }
        }
    }

    private static func days(of month: Int64) -> ClosedRange<Int>? {
        func first(_ month: Int64) -> Int? {
            CivilDate(year: Int(month / 12), month: Int(month % 12) + 1, day: 1).map { CivilTime($0).asUTC.day }
        }
        guard let begin = first(month), let next = first(month + 1) else { return nil }
        return begin...(next - 1)
    }
}
