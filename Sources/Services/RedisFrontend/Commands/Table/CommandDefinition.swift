internal import ControlPlane

/// Everything about a command except how to run it: number of arguments, position of the keys, required scopes, and the
/// reply to `COMMAND`.
///
/// A class with one object per command, so that a look-up copies nothing.
final class CommandDefinition: Sendable {
    /// For a subcommand, the command that it belongs to.
    let command: CommandName
    /// In lower case. A subcommand's name follows its command's after a bar: `object|freq`.
    let name: String
    /// Includes the name; negative for a minimum.
    let arity: Int
    let flags: CommandFlags
    let categories: CommandCategories
    /// Hints for clients of a cluster.
    let tips: [String]
    let keys: [KeySpecification]
    let subcommands: [CommandDefinition]
    /// The scopes that an API key needs.
    let scopes: Scopes
    let group: Group
    let since: String
    let summary: String

    enum Group: String, CaseIterable, Sendable {
        case sortedSet = "sorted-set"
        case pubsub
        case string, hash, set, generic, server, transactions, connection, cluster, scripting

        fileprivate var category: CommandCategories {
            switch self {
            case .sortedSet: .sortedSet
            case .string: .string
            case .hash: .hash
            case .set: .set
            case .generic: .keyspace
            case .transactions: .transaction
            case .connection: .connection
            case .scripting: .scripting
            case .pubsub, .server, .cluster: []
            }
        }
    }

    convenience init(_ command: CommandName) {
        let group = Group.allCases.first { command.row(in: $0) != nil }!
        self.init(command, command.rawValue, command.row(in: group)!, in: group)
    }

    private init(_ command: CommandName, _ name: String, _ row: CommandRow, in group: Group) {
        self.command = command
        self.name = name
        arity = row.arity
        flags = row.keys.contains { $0.isCounted } ? row.flags.union(.movableKeys) : row.flags
        // A command that only has subcommands has no flags, and lacks the category of its group.
        categories = [row.categories, row.flags.categories, row.flags.isEmpty ? [] : group.category]
        tips = row.tips
        keys = row.keys
        subcommands = row.subcommands.map { CommandDefinition(command, "\(name)|\($0.key)", $0.value, in: group) }
        scopes = row.scopes
        self.group = group
        since = row.since
        summary = row.summary
    }
}

extension CommandDefinition {
    func admits(argumentCount: Int) -> Bool { arity < 0 ? argumentCount >= -arity : argumentCount == arity }

    /// Runs on the shard of its keys instead of on the connection.
    var isOnKeys: Bool { isOnValues || group == .sortedSet || group == .generic || command == .memory }
    var isOnValues: Bool { group == .string || group == .hash || group == .set }

    var isWrite: Bool { flags.contains(.write) }
    var runsScript: Bool { group == .scripting && command != .script }

    /// Concerns all keys of a project, and names none.
    var isOfAllKeys: Bool { categories.contains(.keyspace) && keys.isEmpty && subcommands.isEmpty }

    /// Number of leading keys that are written without being read, for commands with any number of other keys.
    var destinationCount: Int { keys.count == 2 && (keys[1].isCounted || keys[1].offsetOfLast < 0) ? 1 : 0 }

    /// The subcommand with this name; nil if there is none.
    func subcommand(_ text: Argument) -> CommandDefinition? {
        subcommands.first { subcommand in
            text.elementsEqual(subcommand.name.utf8.dropFirst(name.utf8.count + 1)) { $0.lowercasedASCII == $1 }
        }
    }

    /// The subcommand that the arguments name, after a check of their number.
    func requireSubcommand(_ arguments: Arguments) throws(CommandError) -> CommandDefinition {
        guard let subcommand = subcommand(arguments[1]) else { throw .unknownSubcommand(arguments) }
        guard subcommand.admits(argumentCount: arguments.count) else { throw .wrongArgumentCount(subcommand.name) }
        return subcommand
    }

    /// The positions of the keys among the arguments, and how the command uses each. Nil for invalid arguments.
    func keyPlaces(in arguments: Arguments) -> [(index: Int, key: KeySpecification)]? {
        if !subcommands.isEmpty {
            return arguments.count > 1 ? subcommand(arguments[1])?.keyPlaces(in: arguments) : nil
        }
        if runsScript, arguments[2].integer == 0 { return [] }
        var places: [(index: Int, key: KeySpecification)] = []
        for key in keys {
            guard let range = key.range(in: arguments) else { return nil }
            for index in stride(from: range.lowerBound, to: range.upperBound, by: key.step) {
                places.append((index, key))
            }
        }
        return places
    }

    /// The positions of the keys as Redis returned them before version 7: one range of arguments, all zeros if there
    /// are no keys. A negative `last` counts from the end.
    var keyRange: (first: Int, last: Int, step: Int) {
        let ranges = keys.filter { !$0.isCounted }
        guard let first = ranges.first, let last = ranges.last else { return (0, 0, 0) }
        return (first.start, last.offsetOfLast < 0 ? last.offsetOfLast : last.start + last.offsetOfLast, first.step)
    }
}
