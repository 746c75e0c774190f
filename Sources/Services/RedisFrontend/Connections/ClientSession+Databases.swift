internal import Leaderboards
import NodeCalls
internal import ShardModel

// SELECT. The session adds its database's prefix to the keys of each command, so that forwarding, crossings and the log
// need no database number.
extension ClientSession {
    /// The database of the next command, which a queued SELECT decides before it has run.
    var queuingDatabase: Int { transaction.database ?? database }

    func prepare(_ definition: CommandDefinition, _ arguments: Arguments) throws(CommandError) -> PreparedCommand {
        if definition.runsScript { return try prepareScript(definition, arguments) }
        return try PreparedCommand(definition, arguments, project: project ?? "", database: queuingDatabase)
    }
}

extension PreparedCommand {
    /// Prepares a command as a client wrote it. Precondition: the number of arguments is valid.
    init(_ definition: CommandDefinition, _ arguments: Arguments, project: String, database: Int) throws(CommandError) {
        if database == 0, definition.command != .copy {
            try self.init(definition, arguments, project: project)
            guard keys.allSatisfy({ $0.database == 0 }) else { throw .reservedKey }
            return
        }
        var words = arguments
        for place in definition.keyPlaces(in: arguments) ?? [] {
            words[place.index] = try words[place.index].qualified(by: database)
        }
        if definition.command == .copy, case .copy(_, let target, let other?, _) = try KeyspaceCommand(.copy, arguments)
        {
            words[2] = try target.qualified(by: other)
        }
        try self.init(definition, words, project: project)
    }
}

extension Argument {
    /// The argument as the number of a database.
    func databaseNumber() throws(CommandError) -> Int {
        let number = try integer(in: Int(Int32.min)...Int(Int32.max))
        guard (0..<LeaderboardKey.databaseCount).contains(number) else { throw .databaseOutOfRange }
        return number
    }

    /// A client's key with the prefix of a database.
    func qualified(by database: Int) throws(CommandError) -> Argument {
        guard !isQualified else { throw .reservedKey }
        return database == 0 ? self : Argument(LeaderboardKey.prefix(ofDatabase: database)) + self
    }

    /// The key as its client wrote it.
    var unqualified: Argument { isQualified ? dropFirst(LeaderboardKey.databasePrefixByteCount) : self }

    private var isQualified: Bool { first ?? 0 >= 0x80 && LeaderboardKey.database(of: self) != 0 }
}

extension CommandError {
    static let reservedKey = CommandError("ERR the key starts with the reserved prefix of a database")
}
