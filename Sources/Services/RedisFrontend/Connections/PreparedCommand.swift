internal import Leaderboards
internal import RedisProtocol

/// A parsed command with its keys.
struct PreparedCommand: Sendable {
    let name: CommandName
    let command: DataCommand
    /// As sent by the client, to be forwarded to the node that owns the keys.
    let arguments: Arguments
    let keys: [LeaderboardKey]
    let isWrite: Bool
    /// Number of leading keys that are written without being read.
    let destinationCount: Int

    /// Precondition: a script comes from another node.
    init(_ arguments: Arguments, project: String) throws(CommandError) {
        guard let definition = CommandDefinition.named(arguments[0]) else { throw .unknownCommand(arguments) }
        guard definition.admits(argumentCount: arguments.count) else { throw .wrongArgumentCount(definition.name) }
        if definition.command == .eval {
            self.init(try ScriptCall(forwarded: arguments, project: project))
        } else {
            try self.init(definition, arguments, project: project)
        }
    }

    /// Precondition: the number of arguments is valid.
    init(_ definition: CommandDefinition, _ arguments: Arguments, project: String) throws(CommandError) {
        name = definition.command
        command = try DataCommand.parse(definition.command, arguments)
        self.arguments = arguments
        isWrite = definition.isWrite
        destinationCount = definition.destinationCount
        var keys: [LeaderboardKey] = []
        for place in definition.keyPlaces(in: arguments) ?? [] {
            guard arguments[place.index].unqualified.count <= Self.keyByteCountMax else { throw .keyIsTooLong }
            keys.append(LeaderboardKey(project: project, name: arguments[place.index]))
        }
        self.keys = keys
    }

    /// Estimate of what it adds to a record, as far as its arguments tell.
    var changedByteCountMax: Int {
        // The id of a key that isn't text is longer than its name.
        isWrite
            ? arguments.reduce(32) { $0 + $1.count + 16 }
                + keys.reduce(0) { $0 + $1.id.utf8.count - $1.name.count } : 0
    }

    static let keyByteCountMax = 512
}

extension Arguments {
    init(_ command: CommandArguments) { self = (0..<command.count).map { ArraySlice(command[$0]) } }
}

extension CommandError {
    static let keyIsTooLong = CommandError("ERR a key can have at most 512 bytes")
}
