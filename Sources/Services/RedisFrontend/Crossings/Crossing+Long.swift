internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardEngine
internal import ShardModel

// A crossing is *long* if its intent or a shard's commands need several records. Both then go in parts, and other clients
// of the shards have their turns in between (docs/internals/transactions.md).
extension Crossing {
    /// How many shards run a part at the same time.
    private static let concurrentPartCount = 4
    /// Takes a few milliseconds if each command has its own key and footprint.
    private static let partCommandCountMax = 256
    private static let intentByteCountMax = 64 << 20

    /// Like `run`.
    ///
    /// - Parameter parts: the indices of the commands that are parts of large ZADDs. If one of them would be refused, nothing runs
    func runLong(
        admitting parts: Set<Int> = [], unlessChanged watched: Watched, _ background: BackgroundTasks
    )
        async throws(CommandError) -> [ByteBuffer]?
    {
        let byteCountMax = courier.configuration.transactionByteCountMax
        guard plan.pieces.allSatisfy({ !$0.isWrite || $0.stepByteCount <= byteCountMax }) else {
            throw .tooMuchAtOnce(byteCountMax)
        }
        (isLong, hasIntent) = (true, plan.pieces.contains { $0.isWrite })
        // This also waits for interrupted crossings. Holds taken earlier would be renewed, and block their finishers.
        for keys in holds.groups { try await require(.admit(request([]), .kept), of: keys[0]) }
        terms.admitted = Set(parts.map { Self.number(ofPiece: plan.ranges[$0].lowerBound) })
        let intent = hasIntent ? encodedIntent : []
        guard intent.count <= Self.intentByteCountMax else { throw .tooLarge(Self.intentByteCountMax) }
        let (renewed, intentKey) = (holds, hasIntent ? anchor : nil)
        async let _ = renewed.renew(withIntentBeside: intentKey)
        do throws(CommandError) {
            if !parts.isEmpty { try await admit(parts) }
            try await intend(inParts: intent)
        } catch {
            await holds.release()
            throw error
        }
        return try await runIntended(unlessChanged: watched, since: .now, background)
    }

    private func admit(_ parts: Set<Int>) async throws(CommandError) {
        do throws(ServiceError) { _ = try await holds.take(unlessChanged: [:], isCareful: false) } catch {
            throw CommandError(error)
        }
        var fates: [LeaderboardKey: SetFate] = [:]
        for (index, command) in plan.commands.enumerated() where command.isWrite {
            if parts.contains(index) {
                try await require(.admit(request([command]), fates[command.keys[0]] ?? .kept), of: command.keys[0])
            } else if command.name != .zadd {
                let isDeletion = command.name == .del || command.name == .unlink
                for key in command.keys where fates[key] == nil { fates[key] = isDeletion ? .deleted : .changed }
            }
        }
    }

    private func intend(inParts intent: [UInt8]) async throws(CommandError) {
        let size = courier.configuration.partByteCount
        for (index, start) in stride(from: 0, to: intent.count, by: size).enumerated() {
            let part = Array(intent[start...].prefix(size))
            try await require(.intendPart(part, index: index, isLast: start + size >= intent.count), of: anchor)
        }
    }

    func require(_ action: CrossingStep.Action, of key: LeaderboardKey) async throws(CommandError) {
        let answer: CrossingAnswer
        do throws(ServiceError) { answer = try await ask(action, of: key) } catch { throw CommandError(error) }
        if let failure = answer.failure { throw CommandError(failure.errorText) }
    }

    /// Runs each batch in its shard, and returns their replies.
    func runInParts(_ batches: [[Numbered]]) async throws(ServiceError) -> [[ByteBuffer]] {
        var replies = [[ByteBuffer]](repeating: [], count: batches.count)
        while true {
            let open = batches.indices.filter { replies[$0].count < batches[$0].count }.prefix(Self.concurrentPartCount)
            if open.isEmpty { return replies }
            let rests = open.map { batches[$0].dropFirst(replies[$0].count) }
            let results = await courier.send(rests.map(nextPart))
            for (index, (rest, result)) in zip(open, zip(rests, results)) {
                let found = try checked(result.get()).replies.replies
                guard !found.isEmpty else { throw .outcomeUnknown("another node sent an unexpected response") }
                for (piece, reply) in zip(rest, found) {
                    replies[index].append(allowance.admit(reply, to: piece.command))
                }
            }
        }
    }

    private func nextPart(of rest: ArraySlice<Numbered>) -> CrossingStep {
        func isAdmitted(_ piece: Numbered) -> Bool { piece.number.map(terms.admitted.contains) ?? false }
        let fitting = rest.prefix(Self.partCommandCountMax)
            .prefix(weighing: courier.configuration.partByteCount) { $0.command.stepByteCount }
        let others = fitting.prefix { !isAdmitted($0) }
        let part = others.isEmpty ? fitting.prefix(1) : others
        return step(
            running: part, others.isEmpty || skipsLimits(part[part.startIndex]) ? Action.commit : Action.runPart)
    }
}

extension PreparedCommand {
    /// Estimate of what a step with only this command adds to a record.
    var stepByteCount: Int { changedByteCountMax + keys.reduce(0) { $0 + CrossingPlan.footprintByteCount(at: $1) } }
}

extension ArraySlice {
    /// The longest prefix within a limit, but at least one element.
    func prefix(weighing limit: Int, _ weight: (Element) -> Int) -> ArraySlice {
        var total = 0
        let fitting = prefix {
            total += weight($0)
            return total <= limit
        }
        return fitting.isEmpty ? prefix(1) : fitting
    }

    /// All elements, cut into such prefixes.
    func chunks(weighing limit: Int, _ weight: (Element) -> Int) -> [ArraySlice] {
        var chunks: [ArraySlice] = []
        while case let start = chunks.last?.endIndex ?? startIndex, start < endIndex {
            chunks.append(self[start...].prefix(weighing: limit, weight))
        }
        return chunks
    }
}

extension CommandError {
    static let intentLost = CommandError("TRYAGAIN the commands were interrupted before any of them ran")
}
