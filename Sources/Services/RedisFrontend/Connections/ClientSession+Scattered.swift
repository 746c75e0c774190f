internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardModel

// Commands with keys in different shards, and commands about all keys of a project.
extension ClientSession {
    mutating func runWithoutPlace(_ command: PreparedCommand, _ project: String) async throws(CommandError) {
        switch command.command {
        case .keyspace(let keyspace) where command.name.definition.isOfAllKeys:
            do { try await runOnAllKeys(command.name, keyspace, project) } catch { throw CommandError(error) }
        case _ where place(of: command) != nil: add(await run(command))
        // These go a key at a time, without holds.
        case .keyspace(.delete), .keyspace(.exists): await addUp(command)
        default:
            let replies =
                try await isLargeAdd(command)
                ? runLarge([command], unlessChanged: [:]) : runTogether([command], project)
            for reply in replies ?? [] { add(reply) }
        }
    }

    /// Runs a command about one key, wherever that is.
    private func run(_ arguments: Arguments, _ project: String) async -> ByteBuffer {
        do { return await run(try PreparedCommand(arguments, project: project)) } catch { return ByteBuffer(error) }
    }

    /// A key at a time.
    private mutating func addUp(_ whole: PreparedCommand) async {
        var sum = 0
        for name in whole.arguments[1...] {
            let reply = await run([whole.arguments[0], name], whole.keys[0].project)
            guard let count = reply.integerReply else { return add(reply) }
            sum += count
        }
        writer.integer(sum)
    }

    /// Appends the reply of one command.
    mutating func add(_ reply: ByteBuffer) {
        var reply = reply
        receipt.collect(from: &reply)
        if reply.isErrorReply { writer.errorCount += 1 }
        writer.buffer.writeImmutableBuffer(reply)
    }

    // MARK: All keys

    mutating func runOnAllKeys(_ name: CommandName, _ command: KeyspaceCommand, _ project: String)
        async throws(ServiceError)
    {
        switch command {
        case .scan(let cursor, let options): return try await scan(project, cursor, options)
        case .randomKey:
            // The first key after a random position, or the first of all.
            var keys = try await page(of: project, from: .random(in: 0..<UInt64(scanPlaces.count)), countMax: 1)
            if keys.isEmpty { keys = try await page(of: project, from: 0, countMax: 1) }
            return writer.optional(keys.randomElement().map { Array($0.name[...].unqualified) })
        case .flush where name == .flushdb:
            // A sample leads to most shards, so few keys are left to list.
            let sample = try await page(of: project, from: 0, countMax: Self.fewKeys)
            if sample.count < Self.fewKeys { return await flush(sample, project) }
            if let problem = await flushPlaces(of: sample, project), problem != .divided { throw problem }
        default: break
        }
        let keys = try await (name == .flushall ? context.service.keys(of: project) : selectedKeys(of: project))
            .sorted()
        switch command {
        case .keys(let pattern): writer.array(keys.map { $0.name[...].unqualified }.filter(pattern.matches))
        case .flush: await flush(keys, project)
        default: preconditionFailure("the command doesn't concern all keys")
        }
    }

    private var scanPlaces: Range<UInt64> { LeaderboardKey.scanPlaces(ofDatabase: database) }

    /// The next keys of the selected database; fewer than `countMax` only at its end.
    private func page(of project: String, from cursor: UInt64, countMax: Int) async throws(ServiceError)
        -> [LeaderboardKey]
    {
        guard cursor < scanPlaces.count else { return [] }
        return try await context.service.keys(
            of: project, from: .hash(scanPlaces.lowerBound + cursor), countMax: countMax
        )
        .filter { $0.database == database }
    }

    private static let fewKeys = 1024

    private func selectedKeys(of project: String) async throws(ServiceError) -> [LeaderboardKey] {
        // A small database, such as that of a test suite, is found without listing the others.
        let keys = try await page(of: project, from: 0, countMax: Self.fewKeys)
        if keys.count < Self.fewKeys { return keys }
        return try await context.service.keys(of: project).filter { $0.database == database }
    }

    /// The cursor is the position of the next key: a key that exists during the whole scan is always returned.
    private mutating func scan(
        _ project: String, _ cursor: UInt64, _ options: ScanOptions
    ) async throws(ServiceError) {
        let count = min(options.count, 1 << 30)
        // One more key than requested shows whether the scan is complete. Keys at the same position stay together.
        let rest = try await page(of: project, from: cursor, countMax: count + 1)
        var end = min(count, rest.count)
        while end > 0, end < rest.count, rest[end].scanPlace == rest[end - 1].scanPlace { end += 1 }
        let seen = rest[..<end]
        let next = end < rest.count ? rest[end].scanPlace - scanPlaces.lowerBound : 0
        var found: [Argument] = []
        for name in seen.map(\.name) where options.pattern?.matches(name[...].unqualified) ?? true {
            if let wanted = options.type {
                let reply = await run([Array("type".utf8)[...], name[...]], project)
                if reply.isErrorReply { return add(reply) }
                let type = String(decoding: reply.readableBytesView.dropFirst().dropLast(2), as: UTF8.self)
                guard type != "none", wanted.says(type) else { continue }
            }
            found.append(name[...].unqualified)
        }
        writer.arrayHeader(2)
        writer.bulk(String(next))
        writer.array(found)
    }
}
