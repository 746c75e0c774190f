internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

// Contents on their way between shards. A union, an intersection or a difference runs on a *scratch* shard of the crossing's own,
// which gets copies of what the command reads.
extension Crossing {
    enum Origin {
        case key(LeaderboardKey, CrossingStep.Scope)
        case scratch(CommandRunner, LeaderboardKey)
    }

    /// What fits in a record beside a key and a footprint.
    private var partByteCountMax: Int { courier.configuration.transactionByteCountMax - 4096 }

    /// Replaces what a key has, in one step after any number of hidden ones. Returns the number of members, or an error.
    func transfer(
        _ origin: Origin, to key: LeaderboardKey, _ number: CrossingStep.Number, isMoved: Bool = false,
        inheriting causes: [HidingCause] = []
    ) async throws(ServiceError) -> (count: Int, failure: ByteBuffer?) {
        var (cursor, isFirst, count, causes) = (Optional(0), true, 0, causes)
        let isRange = if case .key(_, .range) = origin { true } else { false }
        while let from = cursor {
            let (page, failure) = try await page(of: origin, from: from)
            if let failure { return (0, failure) }
            if isRange, case .value = page.kind { return (0, ByteBuffer(.wrongType)) }
            guard page.isExact else { return (0, ByteBuffer(.noDouble)) }
            // It may expire on the way.
            if page.kind == .nothing { (isFirst, causes) = (true, []) }
            causes += page.causes(isStore: isRange)
            (cursor, count) = (page.next, page.count)
            let parts = page.parts(byteCountMax: partByteCountMax)
            for (index, contents) in parts.enumerated() {
                let isLast = cursor == nil && index == parts.count - 1
                let part = CrossingStep.Part(
                    contents: contents, isFirst: isFirst, isLast: isLast, isMoved: isMoved, causes: isLast ? causes : []
                )
                let answer = try await ask(.store(part, footprint(number, at: key)), of: key)
                if answer.isRepeated || answer.failure != nil { return (count, answer.failure) }
                isFirst = false
            }
        }
        return (count, nil)
    }

    private func page(of origin: Origin, from cursor: Int) async throws(ServiceError) -> (
        contents: KeyContents, failure: ByteBuffer?
    ) {
        // A page ends a little later, and should still be one part.
        let byteCount = partByteCountMax / 8 * 7
        switch origin {
        case .key(let key, let scope):
            let answer = try await ask(.read(scope, cursor: cursor, byteCount: byteCount), of: key)
            return (answer.contents, answer.failure)
        case .scratch(let runner, let key): return (runner.page(of: key, from: cursor, byteCount: byteCount), nil)
        }
    }

    // MARK: Combining

    func combine(_ piece: PreparedCommand, _ number: CrossingStep.Number) async throws(ServiceError) -> ByteBuffer {
        var scratch = CommandRunner(
            shard: Shard(id: ShardID(0)), now: Timestamp(seconds: 0), project: piece.keys[0].project,
            seed: .random(in: 0 ... .max),
            reply: ReplyWriter(version: version), replyByteCountMax: courier.configuration.replyByteCountMax)
        var hidden = KeyContents(kind: .sortedSet)
        let (isExact, failure) = try await copySources(of: piece, to: &scratch, hidden: &hidden.fields)
        if let failure { return failure }
        var record = scratch.shard.makeRecord(at: scratch.now)
        let reply = scratch.reply(to: piece.command, &record)
        if reply.isErrorReply { return reply }
        guard isExact || piece.name == .zintercard else { return ByteBuffer(.noDouble) }
        guard piece.destinationCount == 1 else { return reply }
        let target = piece.keys[0]
        hidden.fields.removeAll { scratch.shard.keyspace.source(target, at: scratch.now)?.score(of: $0.name) == nil }
        let causes = hidden.causes(isStore: true)
        return try await transfer(.scratch(scratch, target), to: target, number, inheriting: causes).failure ?? reply
    }

    /// Of the other sources, an intersection needs only the members of its smallest one, and a difference those of its first.
    /// Returns whether all scores are exact, or the error of a source that can't be read.
    ///
    /// - Parameter hidden: gets the hidden members that a store copies
    private func copySources(of piece: PreparedCommand, to scratch: inout CommandRunner, hidden: inout [ValueField])
        async throws(ServiceError) -> (isExact: Bool, failure: ByteBuffer?)
    {
        var keys: [LeaderboardKey] = []
        for key in piece.keys.dropFirst(piece.destinationCount) where scratch.sourceCounts[key] == nil {
            let (outline, failure) = try await page(of: .key(key, .outline), from: 0)
            scratch.sourceCounts[key] = outline.count
            switch outline.kind {
            case .nothing, .value(.set): keys.append(key)
            case .sortedSet where piece.name.definition.group == .sortedSet:
                if let failure { return (true, failure) }
                keys.append(key)
            default:
                // The command then fails as it would.
                scratch.put(KeyContents(kind: .value(.string), fields: [ValueField([])]), into: key)
                return (true, nil)
            }
        }
        let (operation, counts) = (piece.name.setOperation, scratch.sourceCounts)
        if operation == .intersection { keys = keys.sorted { counts[$0]! < counts[$1]! } }
        var (leading, isExact) = ([[[UInt8]]](), true)
        let isWhole = piece.destinationCount == 1
        for key in keys where counts[key]! > 0 {
            let isLeading = key == keys[0]
            var pages = operation != .union && counts[key]! > counts[keys[0]]! ? leading[...] : nil
            var cursor = Optional(0)
            while let from = cursor, pages?.isEmpty != true {
                let page = try await page(of: .key(key, pages?.popFirst().map { .members($0) } ?? .all), from: from)
                    .contents
                if pages == nil { cursor = page.next }
                if isLeading, operation != .union { leading.append(page.fields.map(\.name)) }
                isExact = isExact && page.isExact
                let isTarget = piece.destinationCount == 1 && key == piece.keys[0]
                if isWhole { hidden += page.hiddenFields }
                scratch.put(isWhole || isTarget ? page : page.withoutHidden, into: key)
            }
        }
        return (isExact, nil)
    }
}

extension CommandRunner {
    /// On a scratch shard, which has no log and no limits.
    fileprivate func put(_ contents: KeyContents, into key: LeaderboardKey) {
        var record = shard.makeRecord(at: now)
        do throws(CommandError) { try put(contents, into: key, &record) } catch {
            preconditionFailure("a scratch shard refuses nothing that a shard has: \(error.text)")
        }
    }
}
