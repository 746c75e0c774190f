internal import RedisProtocol

// COMMAND and its subcommands.
extension ClientSession {
    mutating func describeCommands(_ arguments: Arguments) throws(CommandError) {
        guard arguments.count > 1 else { return describe(CommandDefinition.all) }
        let definition = CommandName.command.definition
        switch try definition.requireSubcommand(arguments).name {
        case "command|count": writer.integer(CommandDefinition.all.count)
        case "command|info":
            if arguments.count == 2 { return describe(CommandDefinition.all) }
            describe(try Self.definitions(named: arguments[2...]))
        case "command|docs":
            if arguments.count == 2 { return writer.document(CommandDefinition.all) }
            writer.document(try Self.definitions(named: arguments[2...]).compactMap { $0 })
        case "command|list": try listCommands(arguments)
        case "command|getkeys": writer.array(try Self.keys(of: arguments).map(\.name))
        case "command|getkeysandflags":
            let keys = try Self.keys(of: arguments)
            writer.arrayHeader(keys.count)
            for key in keys {
                writer.arrayHeader(2)
                writer.bulk(key.name)
                writer.set(key.flags)
            }
        default: writer.help(on: definition)
        }
    }

    private mutating func describe(_ definitions: [CommandDefinition?]) {
        writer.arrayHeader(definitions.count)
        for definition in definitions {
            if let definition { writer.describe(definition) } else { writer.nullArray() }
        }
    }

    /// Several times the number of commands. A description is hundreds of times as long as a name.
    private static let describedCountMax = 1024

    private static func definitions(named names: ArgumentList) throws(CommandError) -> [CommandDefinition?] {
        guard names.count <= describedCountMax else { throw .replyTooLarge(entryCountMax: describedCountMax) }
        return names.map { CommandDefinition.called($0) }
    }

    /// `COMMAND LIST [FILTERBY <MODULE name | ACLCAT category | PATTERN pattern>]`
    private mutating func listCommands(_ arguments: Arguments) throws(CommandError) {
        var reader = ArgumentReader(arguments: arguments, position: 2)
        var all = CommandDefinition.all.flatMap { [$0] + $0.subcommands }
        if !reader.isAtEnd {
            guard arguments.count == 5, reader.take("filterby") else { throw .syntax }
            if reader.take("module") {
                all = []
            } else if reader.take("aclcat") {
                let category = reader.next()
                all.removeAll { !$0.categories.names.contains { category.says($0) } }
            } else if reader.take("pattern") {
                let pattern = GlobPattern(reader.next())
                all.removeAll { !pattern.matches(Array($0.name.utf8)[...]) }
            } else {
                throw .syntax
            }
        }
        writer.array(all.map(\.name.utf8))
    }

    /// The keys of the command that starts at the third argument.
    private static func keys(
        of arguments: Arguments
    ) throws(CommandError) -> [(name: Argument, flags: [String])] {
        let command = Array(arguments[2...])
        guard let definition = CommandDefinition.named(command[0]),
            let named = definition.subcommands.isEmpty ? definition : definition.subcommand(command[1])
        else { throw CommandError("ERR Invalid command specified") }
        if named.keys.isEmpty { throw CommandError("ERR The command has no key arguments") }
        guard named.admits(argumentCount: command.count) else {
            throw CommandError("ERR Invalid number of arguments specified for command")
        }
        guard let places = named.keyPlaces(in: command) else {
            throw CommandError("ERR Invalid arguments specified for command")
        }
        if definition.command == .set {
            // Its flags depend on an option.
            let returnsOld = command[3...].contains { $0.says("get") }
            return [(command[1], returnsOld ? ["RW", "access", "update"] : ["OW", "update"])]
        }
        return places.map { (command[$0.index], $0.key.flags) }
    }
}

extension CommandDefinition {
    /// A command, or a subcommand by its full name such as `object|freq`.
    fileprivate static func called(_ text: Argument) -> CommandDefinition? {
        guard let bar = text.firstIndex(of: UInt8(ascii: "|")) else { return named(text) }
        return named(text[..<bar])?.subcommand(text[(bar + 1)...])
    }
}

extension ReplyWriter {
    /// The ten elements of a command in Redis 7.
    fileprivate mutating func describe(_ definition: CommandDefinition) {
        arrayHeader(10)
        bulk(definition.name)
        integer(definition.arity)
        set(definition.flags.names)
        let range = definition.keyRange
        integer(range.first)
        integer(range.last)
        integer(range.step)
        set(definition.categories.names.map { "@" + $0 })
        setHeader(definition.tips.count)
        for tip in definition.tips { bulk(tip) }
        setHeader(definition.keys.count)
        for key in definition.keys { describe(key) }
        // Redis returns a set if it's empty, and a list otherwise.
        if definition.subcommands.isEmpty { setHeader(0) } else { arrayHeader(definition.subcommands.count) }
        for subcommand in definition.subcommands { describe(subcommand) }
    }

    private mutating func describe(_ key: KeySpecification) {
        mapHeader(key.notes == nil ? 3 : 4)
        if let notes = key.notes { field("notes", notes) }
        bulk("flags")
        set(key.flags)
        search("begin_search", by: "index", [("index", key.start)])
        if key.isCounted {
            search("find_keys", by: "keynum", [("keynumidx", 0), ("firstkey", 1), ("keystep", 1)])
        } else {
            search("find_keys", by: "range", [("lastkey", key.offsetOfLast), ("keystep", key.step), ("limit", 0)])
        }
    }

    private mutating func search(_ name: String, by type: String, _ specification: [(name: String, value: Int)]) {
        bulk(name)
        mapHeader(2)
        field("type", type)
        bulk("spec")
        mapHeader(specification.count)
        for part in specification { field(part.name, part.value) }
    }

    fileprivate mutating func set(_ words: [String]) {
        setHeader(words.count)
        for word in words { simpleString(word) }
    }

    /// Documentation of commands, by name.
    fileprivate mutating func document(_ definitions: [CommandDefinition]) {
        mapHeader(definitions.count)
        for definition in definitions {
            bulk(definition.name)
            mapHeader(definition.subcommands.isEmpty ? 3 : 4)
            field("summary", definition.summary)
            field("since", definition.since)
            field("group", definition.group.rawValue)
            if definition.subcommands.isEmpty { continue }
            bulk("subcommands")
            document(definition.subcommands)
        }
    }

    /// The reply to HELP.
    mutating func help(on definition: CommandDefinition) {
        let lines = definition.subcommands.flatMap { subcommand in
            [subcommand.name.dropFirst(definition.name.count + 1).uppercased(), "    \(subcommand.summary)."]
        }
        arrayHeader(lines.count + 1)
        simpleString("\(definition.name.uppercased()) <subcommand> [<arg> [value] [opt] ...]. Subcommands are:")
        for line in lines { simpleString(line) }
    }
}
