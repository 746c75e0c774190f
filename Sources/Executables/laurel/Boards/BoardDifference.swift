import Formats
import Leaderboards

/// What has to change so that one definition becomes another.
struct BoardDifference {
    struct Line: Hashable {
        var text: String
        /// Whether existing scores allow it: what decided their order can't be changed.
        var isPossible: Bool
    }

    private(set) var lines: [Line] = []
    /// Only the node can tell whether an event can still be moved.
    private(set) var movesEvent = false
    /// What the change does to running seasons, as sentences.
    private(set) var consequences: [String] = []

    /// - Parameters:
    ///   - old: as the node writes it, with all members
    ///   - new: the same
    init(from old: JSONValue, to new: JSONValue) {
        for field in DefinitionField.allCases {
            let name = field.rawValue
            switch field {
            case .columns: columns(old[list: name], new[list: name])
            case .dimensions: dimensions(old[list: name], new[list: name])
            case .windows: windows(old[list: name], new[list: name])
            case .tournament: tournament(old[field: name], new[field: name])
            case .expire:
                for member in field.properties.compactMap(\.member) {
                    compare(
                        "\(name).\(member)", old[field: name][field: member], new[field: name][field: member],
                        isPossible: true)
                }
            default: compare(name, old[field: name], new[field: name], isPossible: field != .tie)
            }
        }
        notePrizes(old, new)
        if let before = old[field: "standings"]["by"], let after = new[field: "standings"]["by"], before != after {
            consequences.append(
                "Adjustments to standings by \(before.cell) stop counting, except in seasons that have ended.")
        }
        noteTickets(old[field: "runs"], new[field: "runs"])
    }

    private mutating func notePrizes(_ old: JSONValue, _ new: JSONValue) {
        for window in old[list: "windows"].map(\.[field: "name"]) {
            let rewards = [old, new].map { $0[list: "rewards"].filter { $0["window"] == window } }
            let movesStandings = rewards[1].contains { $0[flag: "standings"] } && old["standings"] != new["standings"]
            let movesClans = rewards[1].contains { $0["ranking"] != nil } && old["groups"] != new["groups"]
            guard rewards[0] != rewards[1] || movesStandings || movesClans else { continue }
            consequences.append("This changes who wins what in the running season of \(window.cell).")
        }
    }

    private mutating func noteTickets(_ old: JSONValue, _ new: JSONValue) {
        guard old != .null, old["seed"] != new["seed"] || old["window"] != new["window"] else { return }
        let seed = old[text: "seed"] == "season" ? "changes the running season's seed, and " : ""
        consequences.append("This \(seed)revokes the tickets in play.")
    }

    private mutating func dimensions(_ old: [JSONValue], _ new: [JSONValue]) {
        func shape(_ dimension: JSONValue) -> JSONValue {
            dimension[field: "of"] == .string("run") ? dimension.without(["values"]) : dimension["name"] ?? dimension
        }
        compare("dimensions", .array(old.map(shape)), .array(new.map(shape)), isPossible: false)
        for dimension in new {
            let name = dimension["name"] ?? dimension
            guard let before = old.first(where: { $0["name"] ?? $0 == name }) else { continue }
            compare("\(name.cell).values", before[field: "values"], dimension[field: "values"], isPossible: true)
        }
    }

    /// Players stay in their cohorts, so these can't come, go or get another window.
    private mutating func tournament(_ old: JSONValue, _ new: JSONValue) {
        let cohortWindows = [old, new].map { $0[field: "cohort_size"] == .null ? JSONValue.null : $0[field: "window"] }
        compare("tournament", old, new, isPossible: cohortWindows[0] == cohortWindows[1])
    }

    private mutating func compare(_ name: String, _ old: JSONValue, _ new: JSONValue, isPossible: Bool) {
        guard old != new else { return }
        // Cells have neither quotes nor brackets.
        let change = old.cell == new.cell ? "\(old) → \(new)" : "\(old.cell) → \(new.cell)"
        lines.append(Line(text: "\(name): \(change)", isPossible: isPossible))
    }

    private mutating func columns(_ old: [JSONValue], _ new: [JSONValue]) {
        guard old.map(\.[field: "name"]) == new.map(\.[field: "name"]) else {
            return compare(
                "columns", .array(old.map(\.[field: "name"])), .array(new.map(\.[field: "name"])), isPossible: false)
        }
        for (old, new) in zip(old, new) {
            for field in ["type", "order", "operator", "decimals"] {
                compare("\(old[cell: "name"]).\(field)", old[field: field], new[field: field], isPossible: false)
            }
            for field in ["min", "max", "format", "unit"] {
                compare("\(old[cell: "name"]).\(field)", old[field: field], new[field: field], isPossible: true)
            }
        }
    }

    private mutating func windows(_ old: [JSONValue], _ new: [JSONValue]) {
        let (oldNames, newNames) = (old.map(\.[field: "name"]), new.map(\.[field: "name"]))
        compare(
            "order of windows", .array(oldNames.filter(newNames.contains)), .array(newNames.filter(oldNames.contains)),
            isPossible: true)
        for window in old where !new.contains(where: { $0[field: "name"] == window[field: "name"] }) {
            lines.append(Line(text: "window \(window[cell: "name"]): removed", isPossible: true))
        }
        for window in new {
            let name = "window \(window[cell: "name"])"
            guard let before = old.first(where: { $0[field: "name"] == window[field: "name"] }) else {
                lines.append(Line(text: "\(name): new", isPossible: true))
                continue
            }
            let (from, to) = (before[field: "snapshots"], window[field: "snapshots"])
            compare("\(name).grace", before[field: "grace"], window[field: "grace"], isPossible: true)
            compare("\(name).snapshots", from, to, isPossible: (from == .null) == (to == .null))
            let dates = before["from"] != nil && window["from"] != nil ? ["from", "until"] : []
            for date in dates where before[field: date] != window[field: date] {
                compare("\(name).\(date)", before[field: date], window[field: date], isPossible: true)
                movesEvent = true
            }
            let free = ["grace", "snapshots"] + dates
            compare(name, before.without(free), window.without(free), isPossible: false)
        }
    }
}
