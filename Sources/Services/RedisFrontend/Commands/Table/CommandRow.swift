internal import ControlPlane

/// A row of the command table, from which a `CommandDefinition` is made.
struct CommandRow {
    let arity: Int
    let flags: CommandFlags
    let since: String
    let summary: String
    var keys: [KeySpecification] = []
    let scopes: Scopes
    let tips: [String]
    /// Besides those that follow from its group and its flags.
    let categories: CommandCategories
    /// By their names without the command's.
    let subcommands: KeyValuePairs<String, CommandRow>

    init(
        _ arity: Int, _ flags: CommandFlags, _ since: String, _ summary: String, scopes: Scopes = [],
        tips: [String] = [], categories: CommandCategories = [], subcommands: KeyValuePairs<String, CommandRow> = [:]
    ) {
        (self.arity, self.flags, self.since, self.summary) = (arity, flags, since, summary)
        (self.scopes, self.tips, self.categories, self.subcommands) = (scopes, tips, categories, subcommands)
    }

    /// For a command with keys.
    init(
        _ arity: Int, _ flags: CommandFlags, _ keys: [KeySpecification], _ scopes: Scopes, _ since: String,
        _ summary: String, tips: [String] = []
    ) {
        self.init(arity, flags, since, summary, scopes: scopes, tips: tips)
        self.keys = keys
    }
}
