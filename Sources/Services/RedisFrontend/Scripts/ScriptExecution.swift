internal import Leaderboards
internal import NIOCore
internal import RedisProtocol

/// Why a script ends without any effect. `pcall` can't catch it.
enum ScriptStop: Error {
    case refused(CommandError)
    /// It can run again when this key is loaded or held.
    case needs(LeaderboardKey)

    static func limit(_ name: String) -> ScriptStop {
        .refused(CommandError("ERR Script exceeded the \(name) limit and changed nothing"))
    }

    var error: CommandError {
        if case .refused(let error) = self { return error }
        return CommandError(
            "TRYAGAIN Script changed nothing, because a key was on disk or in use: pass its keys in KEYS")
    }
}

/// One run of a script. It checks the script's commands, and answers those that need no data.
struct ScriptExecution {
    /// Runs a command on keys and writes its reply, or returns why the script must stop.
    typealias Perform = (PreparedCommand, inout ReplyWriter) -> ScriptStop?

    private static let publishedByteCountMax = 1 << 20

    private let call: ScriptCall
    private let now: Timestamp
    /// Nil if the script may use any key.
    private let usableKeys: Set<LeaderboardKey>?
    private var receipt = ScriptReceipt()
    private var publishedByteCount = 0

    init(_ call: ScriptCall, at now: Timestamp) {
        self.call = call
        self.now = now
        usableKeys = call.keysLieTogether || call.declaredKeys.isEmpty ? nil : Set(call.declaredKeys)
    }

    /// Writes the receipt and the reply. If it returns a stop, the caller must undo the commands.
    mutating func run(_ timer: ScriptTimer, reply: inout ReplyWriter, _ perform: Perform) -> ScriptStop? {
        var (result, stop) = (ReplyWriter(version: reply.version), ScriptStop?.none)
        let call = call
        let outcome = InterpreterPool.withInterpreter(of: call.project, call.grant) { interpreter in
            if timer.isOverdue { return ScriptOutcome.stopped(.time) }
            return interpreter.run(
                call.script, keys: call.names, arguments: call.values, reply: &result, isOverdue: { timer.isOverdue },
                call: { arguments, reply in
                    receipt.commandCount += 1
                    do throws(CommandError) { stop = try answer(Arguments(arguments), &reply, perform) } catch {
                        reply.error(error)
                    }
                    return stop == nil
                })
        }
        if case .stopped(let limit) = outcome, stop == nil { stop = .refused(CommandError(limit.message)) }
        if let stop {
            receipt.publications = []
            result.error(stop.error)
        }
        receipt.write(to: &reply.buffer)
        reply.buffer.writeImmutableBuffer(result.buffer)
        reply.errorCount += result.errorCount
        return stop
    }

    private mutating func answer(_ arguments: Arguments, _ reply: inout ReplyWriter, _ perform: Perform)
        throws(CommandError) -> ScriptStop?
    {
        guard let definition = CommandDefinition.named(arguments[0]) else {
            throw .refused(arguments) ?? CommandError("ERR Unknown Redis command called from script")
        }
        guard definition.admits(argumentCount: arguments.count) else {
            throw CommandError("ERR Wrong number of args calling Redis command from script")
        }
        try call.grant.require(definition)
        if arguments[1...].contains(where: { $0.count > RedisConfiguration.defaultArgumentByteCountMax }) {
            return .limit("argument size")
        }
        switch definition.command {
        case .ping where arguments.count == 1: reply.simpleString("PONG")
        case .ping where arguments.count > 2: throw .wrongArgumentCount("ping")
        case .ping, .echo: reply.bulk(arguments[1])
        case .time:
            reply.arrayHeader(2)
            for part in [now.milliseconds / 1000, now.milliseconds % 1000 * 1000] { reply.bulk(String(part)) }
        case .publish: return try publish(arguments, &reply)
        case .zadd where call.grant.areScoresPaused, .zincrby where call.grant.areScoresPaused:
            return .refused(.scoresPaused)
        default:
            let command = try prepare(definition, arguments)
            if let usableKeys, !command.keys.allSatisfy(usableKeys.contains) { return .refused(.undeclaredKey) }
            return perform(command, &reply)
        }
        return nil
    }

    private func prepare(_ definition: CommandDefinition, _ arguments: Arguments) throws(CommandError)
        -> PreparedCommand
    {
        if definition.command == .scan || definition.command == .keys {
            guard call.keysLieTogether else { throw .needsOneShard("lists keys") }
        } else if !definition.isOnKeys || definition.isOfAllKeys || definition.flags.contains(.noScript) {
            throw .notInScript
        }
        let command = try PreparedCommand(definition, arguments, project: call.project, database: call.grant.database)
        if case .keyspace(.help) = command.command { throw .notInScript }
        for key in command.keys { try call.grant.require(name: key.name[...].unqualified) }
        return command
    }

    private mutating func publish(_ arguments: Arguments, _ reply: inout ReplyWriter) throws(CommandError)
        -> ScriptStop?
    {
        try call.grant.require(name: arguments[1])
        let publication = try Publication(arguments, project: call.project)
        publishedByteCount += publication.channel.count + publication.payload.count + 256
        guard publishedByteCount <= Self.publishedByteCountMax else { return .limit("message size") }
        receipt.publications.append(publication)
        reply.integer(call.broker?.receiverCount(of: publication) ?? 0)
        return nil
    }
}

extension CommandError {
    fileprivate static let notInScript = CommandError("ERR This Redis command is not allowed from script")
    fileprivate static let undeclaredKey = needsOneShard("uses keys that aren't in KEYS")

    static func needsOneShard(_ what: String) -> CommandError {
        CommandError("ERR a script that \(what) needs a project whose name ends in ~redis")
    }
}
