import Billing
import ControlPlane
package import EventHistories
import Formats
package import Leaderboards
package import Logging
package import NodeCalls

/// Keeps each project's history within its plan by dropping the oldest data of its largest part.
///
/// No score is refused for it, and a flood of scores doesn't push out the ends of seasons or their webhooks.
package struct HistoryTrimmer: Sendable {
    package struct Progress: Sendable {
        fileprivate var checks: [String: Check] = [:]
        /// Whether a project has changed and waits for its check.
        package fileprivate(set) var isPending = false

        package init() {}
    }

    fileprivate struct Check {
        /// What the last check has seen. The mark is nil if it hasn't finished.
        var mark: Int64?
        var quota: Quota?
        var at = ContinuousClock.now
        var pause = Duration.zero
        var warning: String?
    }

    /// About as fast as the feed stores events. A project is checked again when it could have reached its limit.
    private static let bytesPerSecond = 20 << 20

    private let history: any PurgeableHistory
    private let warn: Notice.Post
    private let bulkhead: Bulkhead

    package init(_ history: any PurgeableHistory, logger: Logger, warn: @escaping Notice.Post) {
        (self.history, self.warn) = (history, warn)
        bulkhead = Bulkhead("limiting the history", logger: logger)
    }

    package func trim(
        _ customers: [MeterReader.Customer], _ progress: inout Progress, at now: Timestamp, in share: JobShare
    )
        async throws
    {
        let limited = customers.filter {
            $0.quota.historyLimit != nil && !$0.project.isDeleted && share.includes($0.project.id.text)
        }
        let marks = limited.isEmpty ? [:] : try await history.activityMarks()
        let before = exchange(&progress, with: Progress()).checks
        for (_, project, quota) in limited {
            let id = project.id.text
            let mark = marks[id] ?? 0
            var check = before[id] ?? Check(mark: 0, quota: quota)
            // Deliveries grow without changing the mark.
            let growsUnseen = !project.settings.endpoints.isEmpty
            let elapsed = check.at.duration(to: .now)
            let isUrgent = check.quota != quota || JobRound.current?.isHurried == true
            if isUrgent || elapsed >= .seconds(growsUnseen ? 60 : 3600) { check.mark = nil }
            if check.mark != mark, elapsed >= check.pause || isUrgent {
                check.quota = quota
                await bulkhead.run(for: "project \(id)") { try await run(&check, of: id, quota, upTo: mark, at: now) }
            }
            if check.mark != mark {
                progress.isPending = true
                JobRound.leave("project \(id)", "its history must be measured again")
            }
            progress.checks[id] = check
        }
    }

    private func run(
        _ check: inout Check, of project: String, _ quota: Quota, upTo mark: Int64, at now: Timestamp
    )
        async throws
    {
        check.at = .now
        let sizes = try await history.sizes(of: project)
        var share = FairShare<HistoryPart>(capacity: Int(quota.historyLimit ?? .max))
        for part in HistoryPart.allCases { share.charge(sizes[part] ?? 0, to: part) }
        let (used, limit) = (share.total, share.capacity)
        let seconds = quota.graceEnd == nil ? min(60, share.free / Self.bytesPerSecond) : 60
        (check.mark, check.pause) = (mark, max(.seconds(seconds), check.at.duration(to: .now) * 10))
        if share.free < 0, quota.graceEnd == nil {
            check.mark = nil
            // With room to spare, so that trims are rare.
            share.capacity -= limit / 8
            while share.free < 0, let part = share.heaviest { share.release(1 + used / 256, of: part) }
            for part in HistoryPart.allCases where share[part] < sizes[part] ?? 0 {
                try await history.trim(part, of: project, by: sizes[part]! - share[part], at: now)
            }
        }
        guard used > limit / 5 * 4 else { return }
        let (month, percent) = (Month(day: now.day), used > limit ? 100 : 80)
        let id = "evt_history_\(project)_\(month)_\(limit)_"
        if check.warning == id + "100" || check.warning == id + "\(percent)" { return }
        let data: JSONValue = [
            "month": .string(month.description), "meter": .string("history_bytes"), "percent": .integer(percent),
            "used": .integer(used), "limit": .integer(limit), "grace_until": .optional(quota.graceEnd?.description),
        ]
        try await warn([Notice(.limitReached, id: id + "\(percent)", project: project, at: now, data: data)])
        check.warning = id + "\(percent)"
    }
}
