/// When a window's seasons begin and end, in the window's local time.
package enum WindowSchedule: Hashable, Sendable {
    /// A single season without end.
    case allTime
    /// Every n days, weeks, months or years.
    case every(CalendarCycle)
    /// From each firing to the next.
    case cron(CronExpression)
    /// One season. Scores before and after it don't count.
    case fixed(from: Timestamp, until: Timestamp)
}

extension WindowSchedule {
    func problems(at field: String) -> [DefinitionProblem] {
        switch self {
        case .allTime, .cron: return []
        case .every(let cycle): return cycle.problems(at: field)
        case .fixed(let from, let until):
            var problems: [DefinitionProblem] = []
            for (name, instant) in [("from", from), ("until", until)] where !Timestamp.accepted.contains(instant) {
                problems.add(path(field, name), "range", "\(name) must be in the years 0001 to 9999.")
            }
            if until <= from {
                problems.add(path(field, "until"), "range", "The window ends before it starts.")
            }
            return problems
        }
    }
}

func path(_ parent: String, _ name: String) -> String { parent.isEmpty ? name : "\(parent).\(name)" }
