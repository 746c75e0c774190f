internal import ControlPlane

// Running a script needs no scope, because each of its commands is checked.
extension CommandName {
    /// Nil for any other command.
    var scriptRow: Row? {
        let note = "We cannot tell how the keys will be used so we assume the worst, "
        return switch self {
        case .eval: running("Runs a Lua script", isReadOnly: false, notes: note + "RW and UPDATE")
        case .evalReadOnly:
            running("Runs a Lua script that only reads", isReadOnly: true, notes: note + "RO and ACCESS")
        case .evalsha: running("Runs a cached script", isReadOnly: false)
        case .evalshaReadOnly: running("Runs a cached script that only reads", isReadOnly: true)
        case .script: Row(-2, [], "2.6.0", "Commands about the script cache", subcommands: cacheParts)
        default: nil
        }
    }

    private func running(_ summary: String, isReadOnly: Bool, notes: String? = nil) -> Row {
        Row(
            -3, [.noScript, .stale, .skipMonitor, .noMandatoryKeys, isReadOnly ? .readonly : []],
            [.counted(isReadOnly ? "RO access" : "RW access update", at: 2, notes: notes)],
            [], isReadOnly ? "7.0.0" : "2.6.0", summary)
    }

    private var cacheParts: KeyValuePairs<String, Row> {
        let allNodes = ["request_policy:all_nodes", "response_policy:all_succeeded"]
        let allShards = [Self.everywhere, "response_policy:agg_logical_and"]
        let anyShard = [Self.everywhere, "response_policy:one_succeeded"]
        return [
            "exists": Row(-3, .noScript, "2.6.0", "Returns whether scripts are cached", tips: allShards),
            "flush": Row(-2, .noScript, "2.6.0", "Empties the project's cache", scopes: .admin, tips: allNodes),
            "help": Row(2, [.loading, .stale], "5.0.0", "Lists the subcommands"),
            "kill": Row(
                2, [.noScript, .allowBusy], "2.6.0", "Has no effect: scripts stop at their time limit", tips: anyShard),
            "load": Row(3, [.noScript, .stale], "2.6.0", "Caches a script and returns its SHA-1", tips: allNodes),
        ]
    }
}
