/// Properties that OBJECT returns. For a missing key the reply is always null.
enum ObjectQuery: String, CaseIterable, Sendable {
    case encoding, refcount, idletime
    /// For an existing key the reply is `CommandError.frequencyNotTracked`: Laurel doesn't evict by frequency.
    case freq
}

extension KeyspaceCommand {
    /// `OBJECT <ENCODING | REFCOUNT | IDLETIME | FREQ> key` or `OBJECT HELP`
    static func parseObject(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        if isSubcommand(arguments[1], "help") {
            guard arguments.count == 2 else { throw .wrongArgumentCount("object|help") }
            return .help(.object)
        }
        guard let query = ObjectQuery.allCases.first(where: { isSubcommand(arguments[1], $0.rawValue) }) else {
            throw .unknownSubcommand(arguments)
        }
        guard arguments.count == 3 else { throw .wrongArgumentCount("object|\(query.rawValue)") }
        return .object(query, key: arguments[2])
    }

    /// `MEMORY USAGE key [SAMPLES count]` or `MEMORY HELP`
    static func parseMemory(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        if try CommandName.memory.definition.requireSubcommand(arguments).name == "memory|help" {
            return .help(.memory)
        }
        var reader = ArgumentReader(arguments, from: 3)
        while !reader.isAtEnd {
            guard reader.take("samples", followedBy: 1), try reader.next().integer() >= 0 else { throw .syntax }
        }
        return .memoryUsage(key: arguments[2])
    }

    /// Unlike an option, a subcommand is compared as a whole: a NUL doesn't end it.
    private static func isSubcommand(_ argument: Argument, _ name: String) -> Bool {
        argument.count == name.utf8.count && argument.says(name)
    }
}

extension CommandError {
    static let frequencyNotTracked = CommandError(
        "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching "
            + "between policies at runtime LRU and LFU data will take some time to adjust.")
}
