internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
internal import ShardModel

// Commands whose own keys lie in several shards, as steps in each. A question that decides what follows leaves a footprint like a
// change, so that another attempt decides the same.
extension Crossing {
    /// The numbers of a piece's steps. Two steps with the same number are about different keys, or ask the same.
    private enum Phase: Int { case asking = 1, taking = 2, giving = 3 }

    /// - Parameter done: what earlier attempts have done
    func runAcross(_ index: Int, after done: Set<CrossingStep.Number>) async throws(ServiceError) -> ByteBuffer {
        let piece = plan.pieces[index]
        switch piece.command {
        case .keyspace(.rename(_, _, let onlyIfFree)): return try await rename(index, onlyIfFree: onlyIfFree)
        case .keyspace(.copy(_, _, _, let replaces)):
            let exists = try await existence(index)
            guard exists[0], replaces || !exists[1] else { return ByteBuffer(replying: 0) }
            let copy = try await transfer(.key(piece.keys[0], .all), to: piece.keys[1], number(index, .giving))
            return copy.failure ?? ByteBuffer(replying: 1)
        case .storeRange:
            let request = CommandsRequest(project: piece.keys[0].project, version: version, [piece])
            let copy = try await transfer(
                .key(piece.keys[1], .range(request)), to: piece.keys[0], number(index, .giving))
            return copy.failure ?? ByteBuffer(replying: copy.count)
        case .popFirst(let names, _, _), .blockingPop(let names, _, _), .blockingPopFirst(let names, _, _, _):
            return try await popFirst(index, of: names)
        case .value where piece.name == .smove: return try await moveMember(index)
        case .value where piece.name == .mset || piece.name == .msetnx:
            return try await setAllIfFree(index, hasBegun: done.contains(number(index, .giving)))
        default: return try await combine(piece, number(index, .giving))
        }
    }

    private func number(_ index: Int, _ phase: Phase) -> CrossingStep.Number {
        Self.number(ofPiece: index, step: phase.rawValue)
    }

    /// The key is hidden first. Otherwise a write that came after a crash could be deleted with it.
    private func rename(_ index: Int, onlyIfFree: Bool) async throws(ServiceError) -> ByteBuffer {
        let (old, new) = (plan.pieces[index].keys[0], plan.pieces[index].keys[1])
        if onlyIfFree, try await existence(index) == [true, true] { return ByteBuffer(replying: 0) }
        let aside = number(index, .taking)
        _ = footprint(aside, at: old)
        if let failure = try await ask(.setAside(aside), of: old).failure { return failure }
        let copy = try await transfer(.key(old, .aside(aside)), to: new, number(index, .giving), isMoved: true)
        _ = try await ask(copy.failure == nil ? .dropAside(aside) : .putBack(aside), of: old)
        return copy.failure ?? (onlyIfFree ? ByteBuffer(replying: 1) : .ok)
    }

    private func popFirst(_ index: Int, of names: ArgumentList) async throws(ServiceError) -> ByteBuffer {
        let piece = plan.pieces[index]
        var before = Array(piece.arguments[0..<names.startIndex])
        // It ends with the number of keys, unless it is the name alone.
        if before.count > 1 { before[before.count - 1] = [UInt8(ascii: "1")] }
        let nothing = ByteBuffer(nothingIn: version)
        var seen: Set<Argument> = []
        for name in names where seen.insert(name).inserted {
            let reply = try await run(
                piece.derived(before + [name] + piece.arguments[names.endIndex...]), number(index, .taking))
            if reply != nothing { return reply }
        }
        return nothing
    }

    /// SMOVE
    private func moveMember(_ index: Int) async throws(ServiceError) -> ByteBuffer {
        let piece = plan.pieces[index]
        let (source, target, member) = (piece.arguments[1], piece.arguments[2], piece.arguments[3])
        let counts = try await run([source, target].map { piece.derived(.scard, $0) }, number(index, .asking))
        if counts[0].integerReply == 0 { return counts[0] }
        if let failure = counts.first(where: \.isErrorReply) { return failure }
        // Of the source's steps, only this one isn't a change: it has the number that the target's change has.
        let isMember = try await run(piece.derived(.sismember, source, member), number(index, .giving))
        if isMember.integerReply != 1 { return isMember }
        let added = try await run(piece.derived(.sadd, target, member), number(index, .giving))
        if added.isErrorReply { return added }
        let removed = try await run(piece.derived(.srem, source, member), number(index, .taking))
        return removed.isErrorReply ? removed : isMember
    }

    /// MSETNX, and an MSET whose last key has no value.
    private func setAllIfFree(_ index: Int, hasBegun: Bool) async throws(ServiceError) -> ByteBuffer {
        let piece = plan.pieces[index]
        guard piece.arguments.count % 2 == 1 else { return ByteBuffer(.wrongArgumentCount(piece.name.rawValue)) }
        if try await existence(index).contains(true) { return ByteBuffer(replying: 0) }
        var last: [Argument: PreparedCommand] = [:]
        for at in stride(from: 1, to: piece.arguments.count, by: 2) {
            last[piece.arguments[at]] = piece.derived(.mset, piece.arguments[at], piece.arguments[at + 1])
        }
        let pieces = last.values.sorted { $0.keys[0] < $1.keys[0] }
        // After a lost hold, some keys may be set already.
        let isAdmitted = hasBegun || admittedStrings.contains(number(index, .giving))
        if !isAdmitted, let failure = try await admit(strings: pieces) { return failure }
        admittedStrings.insert(number(index, .giving))
        let replies = try await run(pieces, number(index, .giving))
        return replies.first(where: \.isErrorReply) ?? ByteBuffer(replying: 1)
    }

    /// Reserves room for the pieces of an MSET. Returns the error if one of them, or their sum, would be refused.
    func admit(strings pieces: [PreparedCommand]) async throws(ServiceError) -> ByteBuffer? {
        let parts = Dictionary(grouping: pieces) { courier.place(of: $0.keys[0]) }.values.flatMap {
            $0[...].chunks(weighing: courier.configuration.partByteCount, \.stepByteCount)
        }
        let steps = parts.map { holds.step(.admit(request(Array($0)), .kept), on: $0.flatMap(\.keys)) }
        var growth = 0
        for round in steps.chunks(of: isLong ? 4 : steps.count) {
            for result in await courier.send(round) {
                let replies = try result.get().replies.replies
                if let failure = replies.first(where: \.isErrorReply) { return failure }
                let figures = replies.compactMap(\.integerReply)
                guard figures.count == 3 else {
                    hasMetOlderNode = true
                    continue
                }
                growth += figures[0]
                if growth > figures[1] {
                    return ByteBuffer(CommandError(Refusal.planLimit(what: "stored bytes", limit: figures[2])))
                }
            }
        }
        return nil
    }

    /// Whether each key of a piece exists.
    private func existence(_ index: Int) async throws(ServiceError) -> [Bool] {
        let piece = plan.pieces[index]
        return try await run(piece.keys.map { piece.derived(.exists, $0.name[...]) }, number(index, .asking)).map {
            $0.integerReply != 0
        }
    }

    private func run(_ command: PreparedCommand, _ number: CrossingStep.Number) async throws(ServiceError) -> ByteBuffer
    {
        try await run([command], number)[0]
    }

    /// Runs commands with one key each, in all their shards at the same time.
    private func run(_ commands: [PreparedCommand], _ number: CrossingStep.Number) async throws(ServiceError)
        -> [ByteBuffer]
    {
        let batches = Array(Dictionary(grouping: commands.indices) { courier.place(of: commands[$0].keys[0]) }.values)
        var replies = [ByteBuffer](repeating: ByteBuffer(), count: commands.count)
        for (batch, found) in zip(batches, try await run(batches.map { $0.map { (commands[$0], number) } })) {
            for (index, reply) in zip(batch, found) { replies[index] = reply }
        }
        return replies
    }
}

extension CrossingAnswer {
    /// The error of an action that isn't a command.
    var failure: ByteBuffer? { replies.replies.first }
}
