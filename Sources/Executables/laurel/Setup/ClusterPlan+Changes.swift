// The effects of a changed plan on a cluster that runs with the previous one.
extension ClusterPlan {
    /// Whether the history is off or has its own URL.
    var hasSeparateHistory: Bool { settings["control"] != nil && settings["history"] != settings["control"] }

    func checkChanges(from previous: ClusterPlan) throws {
        for key in Set(settings.keys).union(previous.settings.keys).sorted()
        where value(of: key) != previous.value(of: key) {
            if let harm = harm(ofChanging: key, from: previous) { throw Failure(.conflict, "Changing \(key) \(harm)") }
        }
    }

    /// What else the operator must know or do.
    func notes(since previous: ClusterPlan) -> [String] {
        func hasChanged(_ key: String) -> Bool { value(of: key) != previous.value(of: key) }
        var notes: [String] = []
        if hasChanged("control"), !hasChanged("history"), value(of: "history").hasPrefix("postgres") {
            notes.append("The history keeps its own URL. To change it too, use --set history=URL.")
        }
        if hasChanged("cluster-log-bytes") {
            let command = "laurel cluster log resize \(value(of: "cluster-log-bytes"))"
            notes.append("Existing streams keep their size. Once NATS has the new files, run: \(command)")
        }
        return notes
    }

    private func harm(ofChanging key: String, from previous: ClusterPlan) -> String? {
        let (old, new) = (previous.value(of: key), value(of: key))
        switch key {
        case _ where Self.secrets.contains(key) || key == "pepper-retired":
            return
                "this way would break a running cluster. Use laurel cluster rotate. To match restored data, add --force."
        case "cluster", "shards", "cluster-log-groups",
            "region" where old != "off":
            return "would break a running cluster. For a new one, or to match restored data, add --force."
        case "cluster-log-bytes" where Int(new) ?? .max < Int(old) ?? 0:
            return
                "leaves NATS less room than its streams may need. Run laurel cluster log resize \(new), then add --force."
        case "backup-key" where value(of: "backup") != "off" && value(of: "backup") == previous.value(of: "backup"):
            return "would stop the backup, which was written with the old one. Set a new location too, or add --force."
        default: return nil
        }
    }
}
