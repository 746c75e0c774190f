internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// Scripts whose keys are in one shard. Their commands change the shard as any others do, under a savepoint.
extension CommandRunner {
    /// How often work is repeated to load a key that a script hasn't declared.
    static let missingKeyCountMax = 1000

    mutating func run(_ call: ScriptCall, _ record: inout RecordBuilder) {
        scriptCount += 1
        let limit = scriptTimeMax ?? ScriptTimer.stepLimit(scriptCount: scriptCount)
        let (timer, start) = (ScriptTimer(allowing: limit - scriptTime), record.byteCount)
        var script = ScriptExecution(call, at: now)
        var inner = CommandRunner(
            shard: shard, now: now, project: project, seed: seed,
            replyByteCountMax: min(replyByteCountMax, 16 << 20), holder: holder)
        shard.withSavepoint(of: project, &record) { record in
            let stop = script.run(timer, reply: &reply) { command, reply in
                swap(&inner.reply, &reply)
                defer { swap(&inner.reply, &reply) }
                return inner.runUndoably(command, in: call.grant.database, since: start, &record)
            }
            if case .needs(let key)? = stop, missingKey == nil { missingKey = key }
            if stop?.error == ScriptStop.limit("time").error { hasSlowScript = true }
            return stop == nil
        }
        let elapsed = timer.elapsed
        scriptTime += elapsed
        // A plain command takes about a microsecond.
        shard.extraCost += Int(elapsed / .microseconds(1))
    }

    /// Runs a script's command. Precondition: there is a savepoint.
    ///
    /// - Parameters:
    ///   - database: for KEYS and SCAN
    ///   - start: the size of the record before the script
    mutating func runUndoably(
        _ command: PreparedCommand, in database: Int = 0, since start: Int, _ record: inout RecordBuilder
    )
        -> ScriptStop?
    {
        if command.keys.isEmpty { return list(command.command, in: database) }
        if let key = command.keys.first(where: isMissing) { return .needs(key) }
        guard canRollBack(command) else { return .refused(.scriptChangesLeaderboard) }
        let byteCountMax = shard.settings.records.commandByteCountMax
        do throws(CommandError) { try runOrThrow(command.command, &record) } catch {
            if error.isLimit { return .refused(CommandError("\(error.text); the script changed nothing")) }
            reply.error(error)
        }
        return record.isFull || record.byteCount - start > byteCountMax ? .limit("write size") : nil
    }

    /// A script looks after its own commands.
    func canRollBack(_ command: PreparedCommand) -> Bool {
        guard command.isWrite, !command.isScript else { return true }
        if command.keys.allSatisfy({ shard.canRollBack($0, at: now) }) { return true }
        let places = command.name.definition.keyPlaces(in: command.arguments) ?? []
        return zip(command.keys, places).allSatisfy { $1.key.usage.hasPrefix("RO") || shard.canRollBack($0, at: now) }
    }

    func isMissing(_ key: LeaderboardKey) -> Bool {
        shard.holds.bars(key, for: holder) || (shard.hasStored && !shard.missing(for: key, withLevels: false).isEmpty)
    }

    /// KEYS and SCAN. Precondition: the shard has all keys of the project.
    private mutating func list(_ command: DataCommand, in database: Int) -> ScriptStop? {
        let places = LeaderboardKey.scanPlaces(ofDatabase: database)
        func page(from cursor: UInt64, count: Int, _ pattern: GlobPattern?) -> (keys: [LeaderboardKey], next: UInt64) {
            guard cursor < places.count else { return ([], 0) }
            let keys = shard.keys(of: project, from: .hash(places.lowerBound + cursor), countMax: count, at: now)
                .filter { $0.database == database }
            let next = keys.count < count ? 0 : keys[keys.count - 1].scanPlace + 1 - places.lowerBound
            return (keys.filter { pattern?.matches($0.name[...].unqualified) ?? true }, next)
        }
        var found: (keys: [LeaderboardKey], next: UInt64)
        switch command {
        case .keyspace(.scan(let cursor, let options)):
            found = page(from: cursor, count: min(options.count, replyEntryCountMax), options.pattern)
            if let type = options.type {
                if let key = found.keys.first(where: isMissing) { return .needs(key) }
                found.keys.removeAll { !type.says(KeyItem($0, in: shard, at: now)?.type ?? "none") }
            }
            reply.arrayHeader(2)
            reply.bulk(String(found.next))
        case .keyspace(.keys(let pattern)):
            found = page(from: 0, count: replyEntryCountMax, pattern)
            guard found.next == 0 else { return .limit("reply size") }
        default: return .refused(.syntax)
        }
        reply.array(found.keys.map { $0.name[...].unqualified })
        return nil
    }
}

extension CommandError {
    /// Programs match the text, so it stays although metadata alone stops no script.
    fileprivate static let scriptChangesLeaderboard = CommandError(
        "ERR a script can't change a leaderboard with a definition or with metadata, so it changed nothing")

    /// Whether a limit has refused the command. A script that was written for Redis doesn't expect that.
    var isLimit: Bool {
        ["BUSY", "LIMIT", "ERR limit of", "ERR one command can change", "ERR the reply would"].contains {
            bytes.starts(with: $0.utf8)
        }
    }
}
