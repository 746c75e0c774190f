internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine
import ShardModel

/// One attempt at a transaction or a command whose keys lie in several shards (docs/internals/transactions.md).
///
/// It holds the keys, and then runs its stages. If several steps change something, it logs its *intent* first, and each step
/// leaves a *footprint*. With these, another attempt does what is left, and nothing twice.
final class Crossing {
    typealias Watched = [LeaderboardKey: SetFingerprint]

    let plan: CrossingPlan
    let courier: CrossingCourier
    let version: ProtocolVersion
    var hasIntent: Bool
    var isLong = false
    var terms = CrossingTerms()
    var holds: CrossingHolds
    var allowance: ReplyAllowance
    /// The steps of MSETs for which the plan has room.
    var admittedStrings: Set<CrossingStep.Number> = []
    /// An older node can't admit strings beforehand, so every shard checks its own.
    var hasMetOlderNode = false
    private let earlier: CrossingHolds?
    private var markedKeys: Set<LeaderboardKey> = []
    private var hasMetAnother = false

    /// How often a stage is begun whose holds get lost, as with a new owner.
    private var tryCountMax: Int { terms.isScripted ? 1 : 3 }

    /// - Parameters:
    ///   - id: of a crossing that another attempt has begun
    ///   - earlier: holds that cover the keys, and under which the commands were decided
    init(
        _ commands: [PreparedCommand], watching watched: [LeaderboardKey] = [], version: ProtocolVersion,
        id: UInt64? = nil, continuing earlier: CrossingHolds? = nil, by courier: CrossingCourier
    ) {
        var places: [LeaderboardKey: ShardPlace] = [:]
        var groups: [ShardPlace: [LeaderboardKey]] = [:]
        for key in commands.flatMap(\.keys) + watched where places[key] == nil {
            let place = courier.place(of: key)
            places[key] = place
            groups[place, default: []].append(key)
        }
        holds = CrossingHolds(
            of: id ?? earlier?.crossing ?? .random(in: 0 ... .max), holder: earlier?.holder, on: groups, by: courier)
        plan = CrossingPlan(commands) { places[$0]! }
        hasIntent = id != nil || plan.needsIntent
        terms.isScripted = earlier != nil
        allowance = courier.configuration.replyAllowance
        self.earlier = earlier
        self.version = version
        self.courier = courier
    }

    /// The intent lies beside it.
    var anchor: LeaderboardKey { plan.commands[0].keys[0] }

    var encodedIntent: [UInt8] {
        CrossingIntent(crossing: holds.crossing, commands: request(plan.commands), terms: terms).encoded
    }

    func request(_ commands: [PreparedCommand]) -> CommandsRequest {
        CommandsRequest(project: anchor.project, version: version, commands)
    }

    // MARK: For a client

    /// Returns a reply for each command, or nil if a watched key has changed.
    ///
    /// - Parameter background: where the intent and the footprints are removed, after the reply
    func run(unlessChanged watched: Watched = [:], _ background: BackgroundTasks) async throws(CommandError)
        -> [ByteBuffer]?
    {
        let (start, byteCountMax) = (ContinuousClock.now, courier.configuration.transactionByteCountMax)
        let intent = hasIntent ? encodedIntent : []
        guard max(plan.changedByteCountMax, intent.count) <= byteCountMax else {
            return try await runLong(unlessChanged: watched, background)
        }
        if hasIntent { try await require(.intend(intent), of: anchor) }
        return try await runIntended(unlessChanged: watched, since: start, background)
    }

    /// - Parameter start: when the intent was logged, if there is one
    func runIntended(
        unlessChanged watched: Watched, since start: ContinuousClock.Instant, _ background: BackgroundTasks
    )
        async throws(CommandError) -> [ByteBuffer]?
    {
        var hasBegun = false
        let replies: [ByteBuffer]?
        do throws(ServiceError) {
            hasBegun = try await begin(unlessChanged: watched, since: start)
            if usesLocks, try await !lock() {
                hasBegun = false
                throw ServiceError.holdLost
            }
            replies = hasBegun ? try await runStages(unlessChanged: hasIntent ? [:] : watched) : nil
            if usesLocks, isLong { try await unlock() }
        } catch {
            await holds.release()
            if hasBegun, hasIntent { throw .unfinished(error.text) }
            tidy(background)
            throw CommandError(error)
        }
        await holds.release()
        tidy(background)
        if hasMetAnother { throw .finishedByAnother }
        return replies.map {
            plan.replies(of: $0, version: version, byteCountMax: courier.configuration.replyByteCountMax)
        }
    }

    /// False if a watched key has changed.
    private func begin(unlessChanged watched: Watched, since start: ContinuousClock.Instant) async throws(ServiceError)
        -> Bool
    {
        if let earlier {
            try await earlier.confirm()
            return true
        }
        if try await holds.take(unlessChanged: watched, isCareful: false).hasChanged { return false }
        guard .now - start > CrossingHolds.renewal else { return true }
        // The first holds may have lapsed, and somebody may have dropped the intent of a crossing that had done nothing.
        let again = try await holds.take(unlessChanged: watched, isCareful: true)
        if again.hasChanged { return false }
        guard again.hasIntent || !hasIntent else { throw .overloaded(retryAfter: 1) }
        return true
    }

    func tidy(_ background: BackgroundTasks) {
        guard hasIntent else { return }
        let (courier, end) = (courier, holds.step(.dropIntent, on: [anchor]))
        let marked = holds.groups.map { $0.filter(markedKeys.contains) }.filter { !$0.isEmpty }
        let footprints = marked.flatMap { $0.chunks(of: 256) }.map { holds.step(.dropFootprints, on: $0) }
        let rounds = isLong ? footprints.map { [$0] } : [footprints]
        // What fails here is done when the intent is overdue, and when the footprints expire.
        _ = background.run {
            guard (try? await courier.send(end))?.hasIntent == true else { return }
            for round in rounds { _ = await courier.send(round) }
        }
    }

    // MARK: For another attempt

    /// Does the rest of a crossing that has done anything, and drops its intent. The footprints stay: the first attempt may
    /// still go on.
    func finish() async throws(ServiceError) {
        let byteCountMax = courier.configuration.transactionByteCountMax
        isLong = !terms.admitted.isEmpty || max(plan.changedByteCountMax, encodedIntent.count) > byteCountMax
        let (renewed, anchor, renews) = (holds, anchor, isLong)
        async let _ = renews ? renewed.renew(withIntentBeside: anchor) : ()
        if usesLocks { return try await finishUnderLocks() }
        do throws(ServiceError) {
            let found = try await holds.take(unlessChanged: [:], isCareful: true)
            if found.hasIntent, !found.done.isEmpty { _ = try await runStages(without: Set(found.done)) }
            _ = try await ask(.dropIntent, of: anchor)
            await holds.release()
        } catch {
            await holds.release()
            throw error
        }
    }

    // MARK: Stages

    /// Returns a reply for each piece, or nil if a watched key has changed while it wasn't held.
    ///
    /// - Parameter done: what earlier attempts have done, if there were any. Nobody waits for replies then
    func runStages(unlessChanged watched: Watched = [:], without done: Set<CrossingStep.Number>? = nil)
        async throws(ServiceError) -> [ByteBuffer]?
    {
        let (renewed, renews) = (holds, (plan.hasPiecesAcross || plan.stages.count > 1) && !isLong)
        async let _ = renews ? renewed.renew() : ()
        var (replies, watched) = ([ByteBuffer](repeating: ByteBuffer(), count: plan.pieces.count), watched)
        for (index, stage) in plan.stages.enumerated() {
            let hadMetAnother = hasMetAnother
            for count in 1... {
                do throws(ServiceError) {
                    try await run(stage, isLast: index == plan.stages.count - 1, without: done, into: &replies)
                    // It has met its own footprints.
                    if count > 1 { hasMetAnother = hadMetAnother }
                    break
                } catch {
                    guard error == .holdLost, count < tryCountMax else { throw error }
                    await holds.release()
                    if try await holds.take(unlessChanged: watched, isCareful: false).hasChanged { return nil }
                }
            }
            if plan.changingStepCount(of: stage) > 0 { watched = [:] }
        }
        return replies
    }

    private func run(
        _ stage: CrossingPlan.Stage, isLast: Bool, without done: Set<CrossingStep.Number>?,
        into replies: inout [ByteBuffer]
    ) async throws(ServiceError) {
        func number(_ index: Int) -> CrossingStep.Number? {
            plan.pieces[index].isWrite ? Self.number(ofPiece: index) : nil
        }
        func isLeft(_ index: Int) -> Bool {
            done.map { done in number(index).map { !done.contains($0) } ?? false } ?? true
        }
        switch stage {
        case .across(let index):
            guard isLeft(index) else { return }
            replies[index] = try await runAcross(index, after: done ?? [])
            // It may have failed before it left a footprint, and would succeed on what later commands leave.
            let key = plan.pieces[index].keys[0]
            if replies[index].isErrorReply, let number = footprint(number(index), at: key) {
                _ = try await ask(.skip(number), of: key)
            }
            replies[index] = allowance.admit(replies[index], to: plan.pieces[index])
        case .strings(let all):
            let (indices, first) = (all.flatMap(\.self), all[0][0])
            let refused = Self.number(ofPiece: first, step: 1)
            if done?.contains(refused) == true { return }
            let pieces = indices.map { plan.pieces[$0] }
            if indices.allSatisfy(isLeft), !admittedStrings.contains(Self.number(ofPiece: first)),
                let failure = try await admit(strings: pieces)
            {
                for index in indices { replies[index] = failure }
                let key = plan.pieces[first].keys[0]
                if let number = footprint(refused, at: key) { _ = try await ask(.skip(number), of: key) }
                return
            }
            admittedStrings.formUnion(indices.map { Self.number(ofPiece: $0) })
            fallthrough
        case .together(let all):
            let batches = all.map { $0.filter(isLeft) }.filter { !$0.isEmpty }
            let numbered = batches.map { batch in batch.map { (plan.pieces[$0], number($0)) } }
            let answers = isLong ? try await runInParts(numbered) : try await run(numbered, isLast: isLast)
            for (batch, found) in zip(batches, answers) {
                for (index, reply) in zip(batch, found) {
                    // Parts are admitted as they arrive.
                    replies[index] = isLong ? reply : allowance.admit(reply, to: plan.pieces[index])
                }
            }
        }
    }

    // MARK: Steps

    /// Step 0 is the whole piece.
    static func number(ofPiece index: Int, step: Int = 0) -> CrossingStep.Number {
        CrossingStep.Number(index * 4 + step)
    }

    typealias Action = CrossingStep.Action
    typealias Numbered = (command: PreparedCommand, number: CrossingStep.Number?)

    /// Runs each batch in its shard, and returns their replies.
    func run(_ batches: [[Numbered]], isLast: Bool = false) async throws(ServiceError) -> [[ByteBuffer]] {
        let steps = batches.map { step(running: $0[...], skipsLimits($0[0]) ? Action.commit : Action.run) }
        var replies: [[ByteBuffer]] = []
        for (batch, result) in zip(batches, isLast ? await holds.release(with: steps) : await courier.send(steps)) {
            let answer = try checked(result.get())
            guard answer.replies.count == batch.count else { throw .refused(.objection(.olderNodes)) }
            replies.append(answer.replies.replies)
        }
        return replies
    }

    /// The same for all commands of a batch.
    func skipsLimits(_ first: Numbered) -> Bool {
        terms.isScripted || (!hasMetOlderNode && first.number.map(admittedStrings.contains) == true)
    }

    func step(running batch: ArraySlice<Numbered>, _ action: (CommandsRequest, [CrossingStep.Number?]) -> Action)
        -> CrossingStep
    {
        let numbers = batch.map { footprint($0.number, at: $0.command.keys[0]) }
        return holds.step(action(request(batch.map(\.command)), numbers), on: batch.flatMap(\.command.keys))
    }

    /// A step about one key.
    func ask(_ action: CrossingStep.Action, of key: LeaderboardKey) async throws(ServiceError) -> CrossingAnswer {
        try checked(await courier.send(holds.step(action, on: [key])))
    }

    func checked(_ answer: CrossingAnswer) throws(ServiceError) -> CrossingAnswer {
        if answer.isHoldLost { throw .holdLost }
        if answer.isRepeated { hasMetAnother = true }
        return answer
    }

    /// The number under which a step is to leave a footprint; nil if this crossing needs none.
    func footprint(_ number: CrossingStep.Number?, at key: LeaderboardKey) -> CrossingStep.Number? {
        guard hasIntent, let number else { return nil }
        markedKeys.insert(key)
        return number
    }
}

extension CommandError {
    fileprivate static let finishedByAnother = CommandError(
        "ERR the command has taken effect, but so slowly that another node finished it: its reply is lost")

    static func unfinished(_ reason: String) -> CommandError {
        CommandError("ERR a shard failed, so the command takes effect wholly or not at all: \(reason)")
    }
}
