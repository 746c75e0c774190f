internal import ControlPlane
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardModel
internal import Synchronization
internal import Tenancy

/// What a node's sessions share about scripts.
final class NodeScripts: Sendable {
    fileprivate let cache = Mutex(ScriptCache())
    /// The commands that an API key's scripts have run beyond its rate limits.
    fileprivate let debts = Mutex([KeyID: Int]())
}

// EVAL, EVALSHA and SCRIPT on the client's node.
extension ClientSession {
    private var scripts: NodeScripts { context.configuration.scripts }

    /// Throws unless the client may use scripts now.
    func admitScript(_ definition: CommandDefinition, _ arguments: Arguments, _ caller: Caller) throws(CommandError) {
        guard caller.allowsScripts else { throw .scriptsAreOff }
        if definition.runsScript {
            if let denial = chargeScripts(0) { throw CommandError(denial) }
            return
        }
        try caller.require(definition.requireSubcommand(arguments))
        // A later EVALSHA of the transaction looks for the script when it is queued. EXEC reports any error.
        if transaction.isOpen, arguments[1].says("load") { _ = try? load(arguments[2], caller) }
    }

    func prepareScript(_ definition: CommandDefinition, _ arguments: Arguments) throws(CommandError) -> PreparedCommand
    {
        guard let caller else { throw .needsAuthentication }
        let hasSource = definition.command == .eval || definition.command == .evalReadOnly
        guard let script = hasSource ? try load(arguments[1], caller) : cached(arguments[1], caller) else {
            throw CommandError("NOSCRIPT No matching script. Please use EVAL.")
        }
        var grant = ScriptGrant(
            caller, database: queuingDatabase, isReadOnly: script.isReadOnly || definition.flags.contains(.readonly))
        if grant.mayWrite, caller.areScoresRationed {
            let names = arguments[3...].prefix(max(arguments[2].integer ?? 0, 0))
            grant.areScoresPaused = names.contains {
                !caller.admitScores(byteCount: 64, redisKey: LeaderboardKey.id(of: $0))
            }
        }
        return PreparedCommand(
            try ScriptCall(
                script, arguments[2...], project: caller.project.text, grant: grant,
                broker: context.configuration.broker))
    }

    /// SCRIPT
    mutating func manageScripts(_ arguments: Arguments) throws(CommandError) {
        guard let caller else { throw .needsAuthentication }
        let definition = CommandName.script.definition
        switch try definition.requireSubcommand(arguments).name {
        case "script|load":
            let script = try load(arguments[2], caller)
            writer.bulk(script.digest)
        case "script|exists":
            let found = arguments[2...].map { cached($0, caller) == nil ? 0 : 1 }
            writer.arrayHeader(found.count)
            for number in found { writer.integer(number) }
        case "script|flush":
            guard arguments[2...].isFlushMode else {
                throw CommandError("ERR SCRIPT FLUSH only support SYNC|ASYNC option")
            }
            scripts.cache.withLock { $0.flush(caller.project.text) }
            writer.ok()
        // Redis accepts it only once a script has run for 5 s, which none does here.
        case "script|kill": throw CommandError("NOTBUSY No scripts in execution right now.")
        default: writer.help(on: definition)
        }
    }

    private func cached(_ digest: Argument, _ caller: Caller) -> Script? {
        let digest = String(decoding: digest.map(\.lowercasedASCII), as: UTF8.self)
        return scripts.cache.withLock { $0.script(digest, of: caller.project.text) }
    }

    private func load(_ source: Argument, _ caller: Caller) throws(CommandError) -> Script {
        let (script, project) = (try Script(source), caller.project.text)
        if let known = scripts.cache.withLock({ $0.script(script.digest, of: project) }) { return known }
        let (timer, grant) = (
            ScriptTimer(allowing: ScriptTimer.stepLimit()),
            ScriptGrant(caller, database: queuingDatabase, isReadOnly: script.isReadOnly)
        )
        do throws(ScriptError) {
            try InterpreterPool.withInterpreter(of: project, grant) { interpreter throws(ScriptError) in
                try interpreter.compile(script) { timer.isOverdue }
            }
        } catch {
            throw CommandError(error.message)
        }
        scripts.cache.withLock { $0.add(script, to: project) }
        return script
    }

    /// Whether a command is a script that no single shard can run.
    func needsScriptCrossing(_ command: PreparedCommand) -> Bool {
        command.isScript && Set(command.keys.map(context.service.place(of:))).count != 1
    }

    func runScriptCrossing(_ commands: [PreparedCommand], unlessChanged watched: Crossing.Watched, _ project: String)
        async throws(CommandError) -> [ByteBuffer]?
    {
        let crossing = ScriptCrossing(project: project, version: version, context)
        do { return try await crossing.run(commands, unlessChanged: watched) } catch {
            // There is no receipt.
            chargeScripts(crossing.calledCount)
            throw error
        }
    }

    // MARK: Receipts

    /// Charges commands that scripts have run. What the limits refuse is a debt, which bars the API key's next scripts.
    @discardableResult
    private func chargeScripts(_ commandCount: Int) -> Denial? {
        guard let pass, let key = pass.caller.key else { return nil }
        return scripts.debts.withLock { debts in
            let owed = commandCount + (debts[key] ?? 0)
            guard owed > 0 else { return nil }
            let (paid, denial) = context.gatekeeper.charge(pass, upTo: owed)
            debts[key] = paid < owed ? owed - paid : nil
            return denial
        }
    }

    /// The messages wait for `settleScripts`, which needs a task.
    mutating func note(_ other: ScriptReceipt) {
        chargeScripts(other.commandCount)
        receipt.publications += other.publications
    }

    mutating func settleScripts() async {
        let settled = exchange(&receipt, with: ScriptReceipt())
        if settled.commandCount > 0 { chargeScripts(settled.commandCount) }
        for publication in settled.publications { _ = await context.publish(publication) }
    }
}

extension CommandError {
    fileprivate static let scriptsAreOff = CommandError(
        "NOPERM scripts are off for this tenant: the operator can allow them with `laurel tenants allow-scripts`")
}
