/// What has to change so that one definition becomes another.
struct BoardDifference {
    struct Line: Hashable {
        var text: String
        /// Whether existing scores allow it: what decided their order can't be changed.
        var isPossible: Bool
    }

    private(set) var lines: [Line] = []

    /// - Parameters:
    ///   - old: as the node writes it, with all members
    ///   - new: the same
    init(from old: JSONValue, to new: JSONValue) {
        columns(old["columns"].elements, new["columns"].elements)
        compare("tie", old["tie"], new["tie"], isPossible: false)
        compare("dimensions", old["dimensions"], new["dimensions"], isPossible: false)
        windows(old["windows"].elements, new["windows"].elements)
        for name in ["idle_days", "seasons_kept"] {
            compare("expire.\(name)", old["expire"][name], new["expire"][name], isPossible: true)
        }
        tournament(old["tournament"], new["tournament"])
        for name in ["builds", "rewards", "groups"] { compare(name, old[name], new[name], isPossible: true) }
    }

    /// Players stay in their cohorts, so these can't come, go or get another window.
    private mutating func tournament(_ old: JSONValue, _ new: JSONValue) {
        let cohortWindows = [old, new].map { $0["cohort_size"] == .null ? JSONValue.null : $0["window"] }
        compare("tournament", old, new, isPossible: cohortWindows[0] == cohortWindows[1])
    }

    private mutating func compare(_ name: String, _ old: JSONValue, _ new: JSONValue, isPossible: Bool) {
        guard old != new else { return }
        lines.append(Line(text: "\(name): \(old.cell) → \(new.cell)", isPossible: isPossible))
    }

    private mutating func columns(_ old: [JSONValue], _ new: [JSONValue]) {
        guard old.map(\.["name"]) == new.map(\.["name"]) else {
            return compare("columns", .array(old.map(\.["name"])), .array(new.map(\.["name"])), isPossible: false)
        }
        for (old, new) in zip(old, new) {
            for field in ["type", "order", "operator"] {
                compare("\(old["name"].cell).\(field)", old[field], new[field], isPossible: false)
            }
            for field in ["min", "max"] {
                compare("\(old["name"].cell).\(field)", old[field], new[field], isPossible: true)
            }
        }
    }

    private mutating func windows(_ old: [JSONValue], _ new: [JSONValue]) {
        for window in old where !new.contains(where: { $0["name"] == window["name"] }) {
            lines.append(Line(text: "window \(window["name"].cell): removed", isPossible: true))
        }
        for window in new {
            let name = "window \(window["name"].cell)"
            guard let before = old.first(where: { $0["name"] == window["name"] }) else {
                lines.append(Line(text: "\(name): new", isPossible: true))
                continue
            }
            let (from, to) = (before["snapshots"], window["snapshots"])
            compare("\(name).grace", before["grace"], window["grace"], isPossible: true)
            compare("\(name).snapshots", from, to, isPossible: (from == .null) == (to == .null))
            let free = ["grace", "snapshots"]
            compare(name, before.without(free), window.without(free), isPossible: false)
        }
    }
}

extension JSONValue {
    fileprivate func without(_ names: [String]) -> JSONValue { names.reduce(self) { $0.setting($1, to: nil) } }
}
