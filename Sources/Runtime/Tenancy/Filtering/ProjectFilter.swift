package import Admission
package import ControlPlane
internal import Logging

/// The request filter of a project, with its counters.
///
/// Callers refer to it, so a request needs no lookup. A project that doesn't use the filter has none.
package final class ProjectFilter: Sendable {
    package let filter: RequestFilter
    let project: ProjectID
    let counter: FilterCounter

    /// Nil if the filter is off.
    init?(_ settings: FilterSettings, of project: ProjectID, counter: FilterCounter) {
        let policy = FilterPolicy(settings)
        guard policy.mode != .off else { return nil }
        filter = RequestFilter(policy)
        self.project = project
        self.counter = counter
    }

    /// The invalid settings, for the log.
    static func problems(of settings: FilterSettings) -> [String] {
        var problems = settings.disabledRules.filter { FilterRule(id: $0) == nil }.map {
            "the filter has no rule '\($0)' to disable"
        }
        if !FilterPolicy.thresholdAccepted.contains(settings.threshold) {
            problems.append("the filter doesn't accept the threshold \(settings.threshold)")
        }
        return problems
    }
}

extension FilterPolicy {
    /// Ignores the names of unknown rules.
    init(_ settings: FilterSettings) {
        let mode: Mode =
            switch settings.mode {
            case .off: .off
            case .detect: .detect
            case .block: .block
            }
        var rules = FilterRuleSet.all
        for rule in settings.disabledRules.compactMap({ FilterRule(id: $0) }) { rules.remove(rule) }
        self.init(mode: mode, threshold: settings.threshold, rules: rules)
    }
}

extension Gatekeeper {
    package func filter(of project: ProjectID) -> ProjectFilter? { directory.project(project)?.filter }

    /// The verdict on a text that the filter refuses; nil if it passes.
    package func refusal(of text: String, as field: FilterField, by filter: ProjectFilter) -> FilterVerdict? {
        var verdict = FilterVerdict()
        filter.filter.inspect(text, as: field, into: &verdict)
        return verdict.score > 0 && refuses(verdict, by: filter) ? verdict : nil
    }

    /// Counts the matches in a request, or in one element of it, and logs them now and then. Returns whether to refuse
    /// it.
    package func refuses(_ verdict: FilterVerdict, by filter: ProjectFilter) -> Bool {
        let action = verdict.action(under: filter.filter.policy)
        guard action != .pass else { return false }
        let refuses = action == .refuse
        for (rule, count) in filter.counter.count(verdict, refused: refuses, at: clock.uptime()) {
            let outcome = refuses ? "refused" : "accepted"
            directory.logger.notice(
                "request filter of project \(filter.project): \(rule.id) matched \(count) times, last in a request that was \(outcome)"
            )
        }
        return refuses
    }

    /// The matches in a project's requests on this node since its start.
    package func filterCounts(of project: ProjectID) -> [FilterRule: FilterCounts] {
        directory.project(project)?.state.filtered.counts ?? [:]
    }
}
