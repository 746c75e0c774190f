internal import ControlPlane
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import Tenancy

/// Commands between MULTI and EXEC, and the watched keys.
struct Transaction: Sendable {
    private(set) var isOpen = false
    private(set) var commands: [QueuedCommand] = []
    /// Estimate of the commands' memory.
    private var byteCount = 0
    private var reservation: BufferReservation?
    /// A command was unknown or had too few arguments: EXEC will run none.
    private(set) var isFailed = false
    /// Fingerprints of the watched keys.
    var watched: [LeaderboardKey: SetFingerprint] = [:]
    /// A `TransactionGroup` has tried it, and left it to the session.
    var isDeclined = false
    /// The database of the last queued SELECT.
    var database: Int?

    /// Whether a `TransactionGroup` may try it.
    var isPlain: Bool { !isFailed && !isDeclined && watched.isEmpty }

    mutating func open() { isOpen = true }
    mutating func fail() { if isOpen { (isFailed, commands, reservation) = (true, [], nil) } }

    mutating func queue(
        _ command: QueuedCommand, _ arguments: Arguments, of caller: Caller, within budget: BufferBudget
    )
        throws(CommandError)
    {
        if isFailed { return }
        // EVALSHA carries its script.
        byteCount += (command.prepared?.arguments ?? arguments).reduce(512) { $0 + $1.count + 80 }
        commands.append(command)
        guard byteCount > Self.unbudgetedByteCount else { return }
        let reservation = reservation ?? .init(of: caller.tenant, in: budget)
        self.reservation = reservation
        reservation.resize(to: byteCount)
        guard reservation.mayGrow else { throw .buffersAreFull }
    }

    /// Ordinary transactions never depend on what other clients have queued.
    private static let unbudgetedByteCount = 12 << 20

    mutating func end() { self = Transaction() }
}

enum QueuedCommand: Sendable {
    case data(PreparedCommand)
    /// Has no keys or concerns all of them: run by the session.
    case session(Arguments)
    /// Has invalid arguments, which EXEC reports.
    case wrong(CommandError)

    fileprivate var prepared: PreparedCommand? {
        if case .data(let command) = self { command } else { nil }
    }
}

extension ClientSession {
    /// Transaction commands that can be answered at once. False for any other command. Precondition: the number of
    /// arguments is valid, except for EXEC.
    mutating func runTransactionCommand(_ name: CommandName, _ arguments: Arguments) throws(CommandError) -> Bool {
        switch name {
        case .multi:
            if transaction.isOpen { throw .nestedMulti }
            transaction.open()
            writer.ok()
            return true
        case .exec:
            guard arguments.count == 1 else {
                transaction.end()
                throw .wrongExec
            }
            guard transaction.isOpen else { throw .execWithoutMulti }
        case .discard:
            guard transaction.isOpen else { throw .discardWithoutMulti }
            transaction.end()
            writer.ok()
            return true
        case .watch: if transaction.isOpen { throw .watchInMulti }
        default: break
        }
        return false
    }

    mutating func watch(_ names: ArgumentList, _ project: String) async {
        do throws(ServiceError) {
            for name in names {
                guard let name = try? name.qualified(by: database) else { return writer.error(.reservedKey) }
                let key = LeaderboardKey(project: project, name: name)
                if transaction.watched[key] != nil { continue }
                transaction.watched[key] = try await fingerprint(of: key)
            }
            writer.ok()
        } catch {
            writer.error(CommandError(error))
        }
    }

    private func fingerprint(of key: LeaderboardKey) async throws(ServiceError) -> SetFingerprint {
        do throws(ServiceError) {
            return try await context.execution.fingerprint(of: key)
        } catch {
            guard error.isRouted, let forwarder = context.forwarder else { throw error }
            return try await forwarder.fingerprint(of: key, after: error)
        }
    }

    /// Runs all commands so that nothing comes between them, and a crash leaves all or none.
    mutating func execute(_ project: String) async {
        let (queued, watched, isFailed) = (transaction.commands, transaction.watched, transaction.isFailed)
        transaction.end()
        if isFailed { return writer.error(.aborted) }
        let (steps, byteCountMax) = (Self.steps(queued), context.configuration.transactionByteCountMax)
        // A large step can be refused as a whole, which would be too late after an earlier one.
        let sizes = queued.lazy.compactMap(\.prepared).filter { steps.count > 1 || $0.name != .zadd }.map(
            \.changedByteCountMax)
        guard (steps.count > 1 ? sizes.reduce(0, +) : sizes.max() ?? 0) <= byteCountMax else {
            return writer.error(.tooLarge(byteCountMax))
        }
        let problem = await run(steps, unlessChanged: watched, project)
        var replies = takeReplies()
        if let problem { return problem(&writer) }
        writer.arrayHeader(queued.count)
        writer.buffer.writeBuffer(&replies)
    }

    /// Appends a reply for each command, or returns a single reply for the whole transaction.
    private mutating func run(
        _ steps: [[QueuedCommand]], unlessChanged watched: [LeaderboardKey: SetFingerprint], _ project: String
    ) async -> ((inout ReplyWriter) -> Void)? {
        var (watched, allowance) = (watched, context.configuration.replyAllowance)
        for step in steps {
            let commands = step.compactMap(\.prepared)
            var replies: ArraySlice<ByteBuffer> = []
            if !commands.isEmpty || !watched.isEmpty {
                do throws(CommandError) {
                    guard let all = try await runTogether(commands, unlessChanged: watched, project) else {
                        return { $0.nullArray() }
                    }
                    replies = all[...]
                } catch {
                    return { $0.error(error) }
                }
                // Compared only once, in the first step with data.
                watched = [:]
            }
            for command in step {
                switch command {
                case .data(let command): add(allowance.admit(replies.removeFirst(), to: command))
                case .wrong(let error): writer.error(error)
                case .session(let arguments):
                    let start = writer.buffer.writerIndex
                    await runQueued(arguments)
                    // It counts as a write, because it may have had an effect, as SELECT has.
                    let count = writer.buffer.writerIndex - start
                    guard let error = allowance.refusal(ofByteCount: count, isWrite: true) else { continue }
                    writer.buffer.moveWriterIndex(to: start)
                    writer.error(error)
                }
            }
        }
        return nil
    }

    /// In one step, or as a crossing if the keys lie in several shards. Nil if a watched key has changed.
    func runTogether(
        _ commands: [PreparedCommand], unlessChanged watched: [LeaderboardKey: SetFingerprint] = [:], _ project: String
    ) async throws(CommandError) -> [ByteBuffer]? {
        if commands.contains(where: needsScriptCrossing) {
            return try await runScriptCrossing(commands, unlessChanged: watched, project)
        }
        if exceedsOneStep(commands) { return try await runLarge(commands, unlessChanged: watched) }
        if commands.contains(where: isLargeAdd) {
            do { return try await runLarge(commands, unlessChanged: watched) } catch {
                // Nothing has run. In one step, a refused ZADD fails without its transaction.
                guard error.isLimit || error == .memberLength else { throw error }
            }
        }
        let places = Set(Set(commands.flatMap(\.keys) + watched.keys).map(context.service.place(of:)))
        guard let place = places.first, places.count == 1 else {
            let crossing = Crossing(commands, watching: watched.keys.sorted(), version: version, by: context.courier)
            return try await crossing.run(unlessChanged: watched, context.background)
        }
        do { return try await run(commands, at: place, unlessChanged: watched, project) } catch {
            throw CommandError(error)
        }
    }

    private func run(
        _ commands: [PreparedCommand], at place: ShardPlace,
        unlessChanged watched: [LeaderboardKey: SetFingerprint], _ project: String
    ) async throws(ServiceError) -> [ByteBuffer]? {
        do throws(ServiceError) {
            return try await context.execution.run(
                commands.map { .success($0) }, unlessChanged: watched, project: project, version: version)?.replies
        } catch {
            guard error.isRouted, let forwarder = context.forwarder else { throw error }
            return try await forwarder.forwardTransaction(
                commands, at: place, unlessChanged: watched, project: project, version: version, after: error)
        }
    }

    /// All commands form one step, unless some concern all keys: each of those is a step of its own.
    private static func steps(_ commands: [QueuedCommand]) -> [[QueuedCommand]] {
        var steps: [[QueuedCommand]] = [[]]
        for command in commands {
            if case .session(let arguments) = command, CommandDefinition.named(arguments[0])?.isOfAllKeys ?? false {
                steps += [[command], []]
            } else {
                steps[steps.count - 1].append(command)
            }
        }
        return steps
    }

    private mutating func runQueued(_ arguments: Arguments) async {
        // The messages of earlier scripts precede those of a PUBLISH.
        await settleScripts()
        do throws(CommandError) {
            if try !runServerCommand(CommandName(arguments[0]), arguments) { try await runTaskCommand(arguments) }
        } catch {
            writer.error(error)
        }
    }
}

extension CommandError {
    static let nestedMulti = CommandError("ERR MULTI calls can not be nested")
    static let execWithoutMulti = CommandError("ERR EXEC without MULTI")
    static let wrongExec = CommandError(
        "EXECABORT Transaction discarded because of: wrong number of arguments for 'exec' command")
    static let discardWithoutMulti = CommandError("ERR DISCARD without MULTI")
    static let watchInMulti = CommandError("ERR WATCH inside MULTI is not allowed")
    static let aborted = CommandError("EXECABORT Transaction discarded because of previous errors.")
    static let buffersAreFull = CommandError(
        "OOM the transaction exceeds the tenant's share of redis-buffer-bytes-max: split it, or try again later")
    static func tooLarge(_ byteCountMax: Int) -> CommandError {
        CommandError(
            "EXECABORT Transaction discarded because it changes more than \(byteCountMax) bytes, the maximum: split it"
        )
    }
}
