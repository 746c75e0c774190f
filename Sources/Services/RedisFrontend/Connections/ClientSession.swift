internal import Admission
internal import ControlPlane
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardModel
internal import Tenancy

/// State of a client's session, and the dispatch of its commands.
///
/// A `CommandGroup` executes most commands on keys. The session handles the others: those about the connection, which it
/// answers at once, and those that need a task because they involve several shards, all keys, or authentication.
struct ClientSession: Sendable {
    let context: SessionContext
    let id: Int64
    var version = ProtocolVersion.v2 { didSet { writer.version = version } }
    var name: [UInt8] = []
    /// Access that the client's API key gives; nil before authentication, and after the key has become invalid.
    var pass: Pass?
    /// The client's address, and the address at which it reached this node.
    var address: IPAddress?
    var localHost: String?
    var transaction = Transaction()
    var database = 0
    /// Nil without subscriptions.
    var subscriber: Subscriber?
    /// The client accepts stale reads (READONLY).
    var isReadOnly = false
    /// The connection is to be closed, by the client's wish or the server's.
    var isClosing = false
    /// Number of routed commands that only read.
    var readCount = 0
    /// Has the replies to the current command, and counts the errors outside of runs.
    var writer = ReplyWriter()
    /// Of the scripts that have replied and aren't settled yet.
    var receipt = ScriptReceipt()

    init(context: SessionContext) {
        self.context = context
        id = context.clients.nextID()
    }

    var isAuthenticated: Bool { pass != nil }
    var ageMax: Duration? { isReadOnly ? context.configuration.readOnlyAgeMax : nil }
    /// Whether commands may bypass `route`.
    var allowsDirectCommands: Bool { database == 0 && subscriber == nil }
    var caller: Caller? { pass?.caller }
    var project: String? { pass?.caller.project.text }

    /// Checks whether the client's API key is still valid.
    mutating func revalidate() {
        guard pass != nil, context.gatekeeper.check(&pass!) != nil else { return }
        // A transaction in progress ends with the key. The client may authenticate again.
        (pass, transaction) = (nil, Transaction())
    }

    enum Routed {
        case answered(ByteBuffer)
        case prepared(PreparedCommand, ShardPlace)
        /// Run as a `BlockedPop` after all commands before it.
        case waiting(PreparedCommand, ShardPlace?, Timeout)
        /// Run by `runSlowly` after all commands before it.
        case slow(Arguments)
    }

    /// Answers a command, or decides how it is run.
    mutating func route(_ arguments: Arguments) -> Routed {
        do throws(CommandError) {
            if let routed = try routeOrNil(arguments) { return routed }
        } catch {
            if error != .nestedMulti, error != .watchInMulti { transaction.fail() }
            writer.error(error)
        }
        return .answered(takeReplies())
    }

    /// Nil if the command was answered.
    private mutating func routeOrNil(_ arguments: Arguments) throws(CommandError) -> Routed? {
        let definition = CommandDefinition.named(arguments[0])
        if let definition { try requireMode(for: definition, arguments) }
        switch definition?.command {
        case .auth, .hello, .reset: return .slow(arguments)
        case .quit:
            writer.ok()
            isClosing = true
            return nil
        default: break
        }
        guard let caller else { throw .needsAuthentication }
        guard let definition else {
            throw .refused(arguments) ?? .unknownCommand(arguments)
        }
        let name = definition.command
        // EXEC has its own error for a wrong number of arguments.
        guard name == .exec || definition.admits(argumentCount: arguments.count) else {
            throw .wrongArgumentCount(definition.name)
        }
        try caller.require(definition)
        try caller.requireChannels(name, arguments)
        try caller.admitScores(name, arguments)
        if definition.group == .scripting { try admitScript(definition, arguments, caller) }
        let project = caller.project.text
        if name == .watch { try caller.require(arguments[1...].map { LeaderboardKey(project: project, name: $0) }) }
        if definition.scopes == .read { readCount += 1 }
        if try runTransactionCommand(name, arguments) { return nil }
        if name == .exec || name == .watch { return .slow(arguments) }
        if transaction.isOpen {
            try queue(definition, arguments, caller)
            return nil
        }
        if try runServerCommand(name, arguments) { return nil }
        if definition.isOfAllKeys || name == .info || definition.group == .pubsub { return .slow(arguments) }
        let command = try prepare(definition, arguments)
        try caller.require(command.keys)
        let place = place(of: command)
        if let timeout = command.command.timeout { return .waiting(command, place, timeout) }
        return place.map { .prepared(command, $0) } ?? .slow(arguments)
    }

    /// The shard of all keys of a command; nil if they are in several shards, if there are none, or for a large ZADD.
    func place(of command: PreparedCommand) -> ShardPlace? {
        command.keys.isEmpty || isLargeAdd(command) ? nil : try? context.service.place(ofAll: command.keys)
    }

    /// Runs a command that `route` returned as slow, and returns its reply.
    mutating func runSlowly(_ arguments: Arguments) async -> ByteBuffer {
        do { try await runTaskCommand(arguments) } catch {
            transaction.fail()
            writer.error(error)
        }
        return takeReplies()
    }

    /// Precondition: `route` has checked the command.
    mutating func runTaskCommand(_ arguments: Arguments) async throws(CommandError) {
        guard let name = CommandName(arguments[0]) else { return }
        let project = project ?? ""
        switch name {
        case .auth: try authenticate(arguments)
        case .hello: try greet(arguments)
        case .reset: try reset()
        case .exec: await execute(project)
        case .watch: await watch(arguments[1...], project)
        case .info: await inform(on: ServerInfo.sections(arguments[1...]))
        case .dbsize:
            let counts: KeyCounts
            do { counts = try await context.service.keyCounts(of: project) } catch { throw CommandError(error) }
            writer.integer(counts.byDatabase[database])
        case .subscribe, .psubscribe: try subscribe(name, arguments[1...], project)
        case .unsubscribe, .punsubscribe: unsubscribe(name, arguments[1...])
        case .publish: writer.integer(await context.publish(try Publication(arguments, project: project)))
        case .pubsub: try await describeTopics(arguments, project)
        default: try await runWithoutPlace(prepare(name.definition, arguments), project)
        }
    }

    private mutating func queue(
        _ definition: CommandDefinition, _ arguments: Arguments, _ caller: Caller
    ) throws(CommandError) {
        let command: QueuedCommand
        if definition.isOfAllKeys || !(definition.isOnKeys || definition.runsScript) {
            command = .session(arguments)
            if definition.command == .select, let number = try? arguments[1].databaseNumber() {
                transaction.database = number
            }
        } else {
            do throws(CommandError) {
                let prepared = try prepare(definition, arguments)
                try caller.require(prepared.keys)
                // OBJECT HELP has no keys.
                command = prepared.keys.isEmpty && !prepared.isScript ? .session(arguments) : .data(prepared)
            } catch {
                // Unknown subcommands are refused at once, like unknown commands. Other errors are returned when EXEC
                // runs the command.
                if !definition.subcommands.isEmpty { _ = try definition.requireSubcommand(arguments) }
                if error == .noPermissionForKey { throw error }
                command = .wrong(error)
            }
        }
        try transaction.queue(command, arguments, of: caller, within: context.configuration.buffers)
        writer.simpleString("QUEUED")
    }

    mutating func takeReplies() -> ByteBuffer { exchange(&writer.buffer, with: ByteBuffer()) }

    /// Runs a command on the shard of its keys, wherever that is.
    func run(_ command: PreparedCommand) async -> ByteBuffer {
        let (place, project) = (context.service.place(of: command.keys[0]), command.keys[0].project)
        do throws(ServiceError) {
            do throws(ServiceError) {
                return try await context.execution.run(
                    [.success(command)], unlessChanged: [:], project: project, version: version)!.bytes
            } catch {
                guard error.isRouted, let forwarder = context.forwarder else { throw error }
                return try await forwarder.forward(
                    [command], at: place, project: project, version: version, after: error)[0]
            }
        } catch {
            return ByteBuffer(CommandError(error))
        }
    }
}

extension CommandError {
    static let needsAuthentication = CommandError("NOAUTH Authentication required.")

    /// Why the node can't run the command.
    init(_ error: ServiceError) {
        switch error {
        case .refused(let refusal): self.init(refusal)
        case .overloaded: self.init("BUSY the node is overloaded, try again in a second")
        case .unavailable(let reason, _): self.init("LOADING \(reason)")
        case .outcomeUnknown(let reason): self.init(Reply.outcomeUnknownPrefix + reason)
        case .moved: self.init("TRYAGAIN another node is taking over, try again")
        case .noSpace: self.init("MISCONF the disk is full: only reads are possible")
        case .corrupted(let reason): self.init("ERR stored data is damaged: \(reason)")
        }
    }
}

extension ReplyWriter {
    mutating func error(_ error: CommandError) { self.error(bytes: error.bytes) }
}
