import Formats

extension JSONValue {
    /// A file's definition, in which rules that name no window keep the one that they have.
    ///
    /// The node would give them the first window, as in a new leaderboard. So adding a window could move a prize.
    func keepingWindows(of current: JSONValue) -> JSONValue {
        let names = self[list: "windows"].map(\.[field: "name"])
        func keep(_ window: JSONValue?, in rule: JSONValue) -> JSONValue {
            guard case .object = rule, rule[field: "window"] == .null, let window, names.contains(window) else {
                return rule
            }
            return rule.setting("window", to: window)
        }
        var kept = self
        for name in self[field: "runs"][text: "seed"] == "season" ? ["tournament", "runs"] : ["tournament"] {
            kept = kept.setting(name, to: self[name].map { keep(current[field: name]["window"], in: $0) })
        }
        guard case .array(let rewards)? = self["rewards"] else { return kept }
        // The present rewards that the file doesn't list with their windows.
        let others = current[list: "rewards"].filter { old in
            !rewards.contains { $0["name"] == old["name"] && $0["window"] == old["window"] }
        }
        let placed = rewards.map { reward in
            // A new or renamed reward joins the others.
            keep((others.first { $0["name"] == reward["name"] } ?? others.first)?["window"], in: reward)
        }
        return kept.setting("rewards", to: .array(placed))
    }
}
