/// Properties that OBJECT returns. For a missing key the reply is always null.
enum ObjectQuery: String, CaseIterable, Sendable {
    case encoding, refcount, idletime
    /// For an existing key the reply is `CommandError.frequencyNotTracked`: Laurel doesn't evict by frequency.
    case freq
}

extension KeyspaceCommand {
    /// `OBJECT <ENCODING | REFCOUNT | IDLETIME | FREQ> key` or `OBJECT HELP`
    static func parseObject(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        let name = try CommandName.object.definition.requireSubcommand(arguments).name
        guard let query = ObjectQuery.allCases.first(where: { name == "object|\($0.rawValue)" }) else {
            return .help(.object)
        }
        return .object(query, key: arguments[2])
    }

    /// `MEMORY USAGE key [SAMPLES count]` or `MEMORY HELP`
    static func parseMemory(_ arguments: Arguments) throws(CommandError) -> KeyspaceCommand {
        if try CommandName.memory.definition.requireSubcommand(arguments).name == "memory|help" {
            return .help(.memory)
        }
        var reader = ArgumentReader(arguments: arguments, position: 3)
        while !reader.isAtEnd {
            guard reader.take("samples", followedBy: 1), try reader.next().integer() >= 0 else { throw .syntax }
        }
        return .memoryUsage(key: arguments[2])
    }
}

extension CommandError {
    static let frequencyNotTracked = CommandError(
        "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when switching "
            + "between policies at runtime LRU and LFU data will take some time to adjust.")
}
