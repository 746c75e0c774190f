internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Runs a script whose keys lie in several shards or aren't declared, or a transaction that has one.
///
/// The client's node holds the keys and runs the script. Each command is a *trial* at its shard: it runs after the
/// script's earlier writes there, and all are rolled back. At the end, a `Crossing` makes the writes under the same holds.
final class ScriptCrossing {
    /// Trials take quadratic time in the number of writes, and other clients wait for the keys.
    private static let writeCountMax = 1000
    private static let timeLimit = Duration.seconds(5)

    private let context: SessionContext
    private let project: String
    private let version: ProtocolVersion
    private let deadline = ContinuousClock.now + timeLimit
    private var places: [LeaderboardKey: ShardPlace] = [:]
    private var writes: [PreparedCommand] = []
    private var writtenByteCount = 0
    /// The commands that scripts have called in this attempt.
    private(set) var calledCount = 0

    init(project: String, version: ProtocolVersion, _ context: SessionContext) {
        (self.project, self.version, self.context) = (project, version, context)
    }

    /// Returns a reply for each command, or nil if a watched key has changed.
    func run(_ commands: [PreparedCommand], unlessChanged watched: Crossing.Watched) async throws(CommandError)
        -> [ByteBuffer]?
    {
        var keys = Set(commands.flatMap(\.keys) + watched.keys)
        while true {
            places = Dictionary(uniqueKeysWithValues: keys.map { ($0, context.service.place(of: $0)) })
            (writes, writtenByteCount, calledCount) = ([], 0, 0)
            let groups = Dictionary(grouping: keys.sorted()) { places[$0]! }
            var holds = CrossingHolds(of: .random(in: 0 ... .max), on: groups, by: context.courier)
            do throws(ScriptStop) {
                let replies = try await attempt(commands, unlessChanged: watched, &holds)
                await holds.release()
                return replies
            } catch {
                await holds.release()
                // A shard has moved, and nothing was written.
                if error.error == CommandError(ServiceError.holdLost), .now < deadline { continue }
                // It starts again, because keys must be taken in the order of their shards.
                guard case .needs(let key) = error else { throw error.error }
                keys.insert(key)
            }
        }
    }

    private func attempt(
        _ commands: [PreparedCommand], unlessChanged watched: Crossing.Watched, _ holds: inout CrossingHolds
    ) async throws(ScriptStop) -> [ByteBuffer]? {
        do throws(ServiceError) {
            if try await holds.take(unlessChanged: watched, isCareful: false).hasChanged { return nil }
        } catch {
            throw .refused(CommandError(error))
        }
        let held = holds
        async let _ = held.renew()
        var (replies, allowance) = ([ByteBuffer](), context.configuration.replyAllowance)
        for command in commands { replies.append(allowance.admit(try await reply(to: command, held), to: command)) }
        do throws(CommandError) { try await commit(held) } catch { throw .refused(error) }
        return replies
    }

    private func commit(_ holds: CrossingHolds) async throws(CommandError) {
        if writes.isEmpty {
            do { return try await holds.confirm() } catch { throw CommandError(error) }
        }
        let crossing = Crossing(writes, version: version, continuing: holds, by: context.courier)
        guard let failure = try await crossing.run(context.background)?.first(where: \.isErrorReply) else { return }
        throw CommandError("ERR one of the script's writes failed, and the others were made: \(failure.errorText)")
    }

    private func reply(to command: PreparedCommand, _ holds: CrossingHolds) async throws(ScriptStop) -> ByteBuffer {
        guard case .script(let call) = command.command else { return try await tryOut(command, version, holds) }
        let thread = ScriptThread(call, version: version, until: deadline)
        var event = await thread.start()
        while true {
            switch event {
            case .ended(let result): return try result.get()
            case .called(let command, let version):
                calledCount += 1
                do throws(ScriptStop) {
                    event = await thread.resume(with: .success(try await tryOut(command, version, holds)))
                } catch {
                    event = await thread.resume(with: .failure(error))
                }
            }
        }
    }

    // MARK: Trials

    private func tryOut(_ command: PreparedCommand, _ version: ProtocolVersion, _ holds: CrossingHolds)
        async throws(ScriptStop) -> ByteBuffer
    {
        guard .now < deadline else { throw .limit("time") }
        if let key = command.keys.first(where: { places[$0] == nil }) { throw .needs(key) }
        let plan = CrossingPlan([command]) { places[$0]! }
        // SPOP would take other members in each trial.
        guard !plan.hasPiecesAcross, command.name != .spop else {
            throw .refused(.needsOneShard("runs \(command.name.rawValue.uppercased()) without a common {tag} in KEYS"))
        }
        var (parts, allowance) = ([ByteBuffer](), context.configuration.replyAllowance)
        let earlierCount = writes.count
        for piece in plan.pieces {
            parts.append(allowance.admit(try await tryOut(piece: piece, version, holds), to: piece))
        }
        if command.name == .mset, parts.contains(where: \.isErrorReply) { writes.removeSubrange(earlierCount...) }
        return plan.replies(of: parts, version: version, byteCountMax: context.configuration.replyByteCountMax)[0]
    }

    private func tryOut(piece: PreparedCommand, _ version: ProtocolVersion, _ holds: CrossingHolds)
        async throws(ScriptStop) -> ByteBuffer
    {
        guard .now < deadline else { throw .limit("time") }
        let place = places[piece.keys[0]]
        let needsEarlier = piece.isWrite || writes.contains { $0.keys.contains(where: piece.keys.contains) }
        let commands = (needsEarlier ? writes.filter { places[$0.keys[0]] == place } : []) + [piece]
        let request = CommandsRequest(project: project, version: version, commands)
        let step = holds.step(.trial(request), on: Array(Set(commands.flatMap(\.keys))))
        let answer: CrossingAnswer
        do { answer = try await context.courier.send(step) } catch { throw .refused(CommandError(error)) }
        let replies = answer.isHoldLost ? [] : answer.replies.replies
        guard let reply = replies.first else { throw .refused(CommandError(ServiceError.holdLost)) }
        if replies.count > 1 { throw .refused(CommandError(replies[1].errorText)) }
        guard piece.isWrite, !reply.isErrorReply else { return reply }
        writes.append(piece)
        writtenByteCount += piece.changedByteCountMax
        guard writes.count <= Self.writeCountMax, writtenByteCount <= context.configuration.transactionByteCountMax
        else {
            throw .limit("write size")
        }
        return reply
    }
}

extension CommandRunner {
    /// Runs commands and rolls them back. Returns the last reply, and then an error if the script must stop.
    mutating func tryOut(_ commands: [PreparedCommand], _ record: inout RecordBuilder) -> [ByteBuffer] {
        let (timer, start) = (ScriptTimer(allowing: ScriptTimer.stepLimit()), record.byteCount)
        var stop: ScriptStop?
        shard.withSavepoint(of: project, &record) { record in
            for command in commands where stop == nil {
                reply.buffer.clear()
                stop = timer.isOverdue ? .limit("time") : runUndoably(command, since: start, &record)
            }
            return false
        }
        shard.extraCost += Int(timer.elapsed / .microseconds(1))
        return [reply.buffer] + (stop.map { [ByteBuffer($0.error)] } ?? [])
    }
}
