internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RESP
internal import Sharding

// Commands with keys in different shards, and commands about all keys of a project. Each key changes atomically, but
// not all of them together. Keys with the same {tag} are in the same shard.
extension ClientSession {
    mutating func runScattered(_ command: PreparedCommand, _ project: String) async {
        switch command.command {
        case .keyspace(.delete(let names, let isLazy)):
            await addUp(
                names.map { (name: $0, command: .delete(keys: Arguments([$0])[0...], isLazy: isLazy)) }, command, "del")
        case .keyspace(.exists(let names)), .keyspace(.touch(let names)):
            await addUp(names.map { (name: $0, command: .exists(keys: Arguments([$0])[0...])) }, command, "exists")
        case .combine, .countIntersection, .storeCombination:
            await gather(command, project)
        case .value(let whole) where whole.name == .mget || whole.name == .mset: await runEach(whole, project)
        case .value(let whole) where whole.name != .smove && whole.name != .msetnx: await gather(command, project)
        default:
            answer { $0.error(.scattered) }
        }
    }

    /// MGET or MSET, a key at a time.
    private mutating func runEach(_ whole: ValueCommand, _ project: String) async {
        let (arguments, step) = (whole.arguments, whole.name == .mset ? 2 : 1)
        guard (arguments.count - 1) % step == 0 else { return answer { $0.error(.wrongArgumentCount("mset")) } }
        var found = ByteBuffer()
        for index in stride(from: 1, to: arguments.count, by: step) {
            var reply = await run(Arguments([arguments[0]] + arguments[index..<index + step]), project)
            if reply.isErrorReply { return add(reply) }
            // Without the header of an array of one.
            reply.moveReaderIndex(forwardBy: 4)
            found.writeBuffer(&reply)
            let byteCountMax = context.configuration.replyByteCountMax
            if found.readableBytes > byteCountMax { return answer { $0.error(.replyTooLong(byteCountMax)) } }
        }
        if whole.name == .mset { return answer { $0.simpleString("OK") } }
        answer { $0.arrayHeader(arguments.count - 1) }
        replies.writeBuffer(&found)
    }

    /// Runs a command about one key, wherever that is.
    private func run(_ arguments: Arguments, _ project: String) async -> ByteBuffer {
        do throws(CommandError) {
            let command = try PreparedCommand(arguments, project: project)
            return await run([command], at: context.service.place(of: command.keys[0]), project)[0]
        } catch {
            var writer = ReplyWriter(version: version)
            writer.error(error)
            return writer.buffer
        }
    }

    private mutating func addUp(
        _ parts: [(name: Argument, command: KeyspaceCommand)], _ whole: PreparedCommand, _ name: String
    ) async {
        var sum = 0
        for (part, key) in zip(parts, whole.keys) {
            let command = PreparedCommand(
                .keyspace(part.command), Arguments([Array(name.utf8)[...], part.name]), keys: [key],
                isWrite: whole.isWrite)
            let reply = await run([command], at: context.service.place(of: key), key.project)[0]
            guard let count = reply.integerReply else { return add(reply) }
            sum += count
        }
        answer { $0.integer(sum) }
    }

    /// Reads the sources from their shards, then combines them in the destination's shard, if there is one.
    private mutating func gather(_ command: PreparedCommand, _ project: String) async {
        var gathered: [LeaderboardKey: GatheredKey] = [:]
        do throws(ServiceError) {
            for key in command.keys.dropFirst(command.destinationCount) where gathered[key] == nil {
                gathered[key] = try await context.service.perform(
                    at: context.service.place(of: key), loading: [key], changing: false
                ) { shard, record, _ in GatheredKey(KeyItem(key, in: shard, at: record.time)) }
            }
            let (sources, session) = (gathered, self)
            let target = command.keys[0]
            add(
                try await context.service.perform(
                    at: context.service.place(of: target), loading: [target], changing: command.isWrite
                ) { shard, record, seed in
                    var runner = session.makeRunner(on: shard, at: record.time, project: project, seed: seed)
                    runner.gathered = sources
                    return runner.reply(to: command.command, &record)
                })
        } catch {
            answer { $0.error(error.isRouted ? .onSeveralNodes : CommandError(error)) }
        }
    }

    /// Appends the reply of one command.
    mutating func add(_ reply: ByteBuffer) {
        if reply.isErrorReply { errorCount += 1 }
        replies.writeImmutableBuffer(reply)
    }

    // MARK: All keys

    mutating func runOnAllKeys(_ command: KeyspaceCommand, _ project: String) async {
        do throws(ServiceError) {
            switch command {
            case .scan(let cursor, let options): return try await scan(project, cursor, options)
            case .randomKey:
                // The first key after a random position, or the first of all.
                let place = KeyPlace.hash(UInt64.random(in: 0..<1 << 53))
                var keys = try await context.service.keys(of: project, from: place, countMax: 1)
                if keys.isEmpty { keys = try await context.service.keys(of: project, from: .hash(0), countMax: 1) }
                let key = keys.randomElement()
                return answer { if let key { $0.bulk(key.name) } else { $0.null() } }
            default: break
            }
            let keys = try await context.service.keys(of: project).sorted()
            switch command {
            case .keys(let pattern):
                let found = keys.map(\.name).filter { pattern.matches($0[...]) }
                answer { writer in
                    writer.arrayHeader(found.count)
                    for name in found { writer.bulk(name) }
                }
            case .flush: await flush(keys, project)
            default: preconditionFailure("the command doesn't concern all keys")
            }
        } catch {
            answer { $0.error(CommandError(error)) }
        }
    }

    /// The cursor is the position of the next key: a key that exists during the whole scan is always returned.
    private mutating func scan(
        _ project: String, _ cursor: UInt64, _ options: ScanOptions
    ) async throws(ServiceError) {
        let count = min(options.count, 1 << 30)
        // One more key than requested shows whether the scan is complete. Keys at the same position stay together.
        let rest = try await context.service.keys(of: project, from: .hash(cursor), countMax: count + 1)
        var end = min(count, rest.count)
        while end > 0, end < rest.count, rest[end].scanPlace == rest[end - 1].scanPlace { end += 1 }
        let seen = rest[..<end]
        let next = end < rest.count ? rest[end].scanPlace : 0
        var found: [[UInt8]] = []
        for name in seen.map(\.name) where options.pattern?.matches(name[...]) ?? true {
            if let wanted = options.type {
                let reply = await run(Arguments([Array("type".utf8)[...], name[...]]), project)
                if reply.isErrorReply { return add(reply) }
                let type = String(decoding: reply.readableBytesView.dropFirst().dropLast(2), as: UTF8.self)
                guard type != "none", wanted.says(type) else { continue }
            }
            found.append(name)
        }
        answer { writer in
            writer.arrayHeader(2)
            writer.bulk(String(next))
            writer.arrayHeader(found.count)
            for name in found { writer.bulk(name) }
        }
    }
}

extension ByteBuffer {
    /// Whether the reply starts with an error.
    var isErrorReply: Bool { readableBytesView.first == UInt8(ascii: "-") }

    /// The value of an integer reply.
    fileprivate var integerReply: Int? {
        guard readableBytesView.first == UInt8(ascii: ":") else { return nil }
        return Int(String(decoding: readableBytesView.dropFirst().dropLast(2), as: UTF8.self))
    }
}

extension CommandError {
    static let scattered = CommandError(
        "CROSSSLOT the keys of this command are in different shards: \(advice)")
    static let onSeveralNodes = CommandError(
        "CROSSSLOT the keys of this command are on different nodes: \(advice)")
    private static let advice = "give them a common {tag}, or use a project whose id ends with ~redis"
}
