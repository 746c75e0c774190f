internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RESP
internal import Sharding

/// One attempt at a transaction or a command whose keys lie in several shards (docs/decisions/0050).
///
/// It holds the keys, shard after shard in one order, and then runs its stages. If several steps change something, it logs its
/// *intent* first, and each step leaves a *footprint*. With these, another attempt does what is left, and nothing twice.
final class Crossing {
    let plan: CrossingPlan
    let courier: CrossingCourier
    let version: ProtocolVersion
    /// Whether there is an intent.
    let hasIntent: Bool
    private let id: UInt64
    private let holder = UInt64.random(in: 1 ... .max)
    /// The keys of each shard, in the order in which they are held. The one with the intent leads its shard's.
    private let groups: [[LeaderboardKey]]
    private var held: [[LeaderboardKey]] = []
    private var renewedAt = NIODeadline.now()
    private var markedKeys: Set<LeaderboardKey> = []
    private var hasMetAnother = false

    /// Well within the term of a hold, and before an intent is overdue.
    private static let renewal = TimeAmount.seconds(1)

    /// - Parameter id: of a crossing that another attempt has begun
    init(
        _ commands: [PreparedCommand], watching watched: [LeaderboardKey] = [], version: ProtocolVersion,
        id: UInt64? = nil, by courier: CrossingCourier
    ) {
        var places: [LeaderboardKey: ShardPlace] = [:]
        var groups: [ShardPlace: [LeaderboardKey]] = [:]
        for key in commands.flatMap(\.keys) + watched where places[key] == nil {
            let place = courier.place(of: key)
            places[key] = place
            groups[place, default: []].append(key)
        }
        // Regions number each other differently, so between them only the term of holds ends a wait in a circle.
        self.groups = groups.sorted { ($0.key.index, $0.key.region ?? -1) < ($1.key.index, $1.key.region ?? -1) }.map(
            \.value)
        plan = CrossingPlan(commands) { places[$0]! }
        hasIntent = id != nil || plan.needsIntent
        self.id = id ?? .random(in: 0 ... .max)
        self.version = version
        self.courier = courier
    }

    private var anchor: LeaderboardKey { plan.commands[0].keys[0] }

    // MARK: For a client

    /// Returns a reply for each command, or nil if a watched key has changed.
    ///
    /// - Parameter background: where the intent and the footprints are removed, after the reply
    func run(unlessChanged watched: [LeaderboardKey: SetFingerprint] = [:], _ background: BackgroundTasks)
        async throws(CommandError) -> [ByteBuffer]?
    {
        let byteCountMax = courier.configuration.transactionByteCountMax
        guard plan.changedByteCountMax <= byteCountMax else { throw .tooMuchAtOnce(byteCountMax) }
        if hasIntent { try await intend(byteCountMax: byteCountMax) }
        var hasBegun = false
        do throws(ServiceError) {
            hasBegun = try await begin(unlessChanged: watched)
            let replies = hasBegun ? try await runStages() : nil
            await release()
            tidy(background)
            if hasMetAnother { throw .outcomeUnknown("it took so long that another node has finished it") }
            return replies.map {
                plan.replies(of: $0, version: version, byteCountMax: courier.configuration.replyByteCountMax)
            }
        } catch {
            await release()
            guard hasBegun, hasIntent else {
                tidy(background)
                throw CommandError(error)
            }
            throw CommandError("ERR a shard failed, so the command takes effect wholly or not at all: \(error.text)")
        }
    }

    private func intend(byteCountMax: Int) async throws(CommandError) {
        let intent = CrossingIntent(
            crossing: id, commands: CommandsRequest(project: anchor.project, version: version, plan.commands)
        ).encoded
        guard intent.count <= byteCountMax else { throw .tooMuchAtOnce(byteCountMax) }
        let answer: CrossingAnswer
        do { answer = try await courier.send(step(.intend(intent), on: [anchor])) } catch { throw CommandError(error) }
        if answer.replies.count > 0 { throw .scatteredDuringUpgrade }
    }

    /// False if a watched key has changed.
    private func begin(unlessChanged watched: [LeaderboardKey: SetFingerprint]) async throws(ServiceError) -> Bool {
        if try await hold(unlessChanged: watched, isCareful: false).hasChanged { return false }
        guard .now() - renewedAt > Self.renewal else { return true }
        // The first holds may have lapsed, and somebody may have dropped the intent of a crossing that had done nothing.
        renewedAt = .now()
        let again = try await hold(unlessChanged: watched, isCareful: true)
        if again.hasChanged { return false }
        guard again.hasIntent || !hasIntent else { throw .overloaded(retryAfter: 1) }
        return true
    }

    private func tidy(_ background: BackgroundTasks) {
        guard hasIntent else { return }
        let (courier, end) = (courier, step(.dropIntent, on: [anchor]))
        let footprints = groups.map { $0.filter(markedKeys.contains) }.filter { !$0.isEmpty }.map {
            step(.dropFootprints, on: $0)
        }
        // What fails here is done when the intent is overdue, and when the footprints expire.
        _ = background.run {
            if (try? await courier.send(end))?.hasIntent == true { _ = await courier.send(footprints) }
        }
    }

    // MARK: For another attempt

    /// Does the rest of a crossing that has done anything, and drops its intent. The footprints stay: the first attempt may still go on.
    func finish() async throws(ServiceError) {
        do throws(ServiceError) {
            let found = try await hold(unlessChanged: [:], isCareful: true)
            if found.hasIntent, !found.done.isEmpty { _ = try await runStages(without: Set(found.done)) }
            _ = try await courier.send(step(.dropIntent, on: [anchor]))
            await release()
        } catch {
            await release()
            throw error
        }
    }

    // MARK: Holds

    private func hold(unlessChanged watched: [LeaderboardKey: SetFingerprint], isCareful: Bool)
        async throws(ServiceError) -> CrossingAnswer
    {
        var all = CrossingAnswer()
        for (index, keys) in groups.enumerated() where !all.hasChanged {
            var own: [LeaderboardKey: SetFingerprint] = [:]
            for key in keys { own[key] = watched[key] }
            if held.count == index { held.append(keys) }
            // Only the log can tell that a node still owns what it compares.
            let answer = try await courier.send(
                step(.hold(watched: own, isCareful: isCareful || !own.isEmpty), on: keys))
            all.hasChanged = answer.hasChanged
            all.hasIntent = all.hasIntent || answer.hasIntent
            all.done += answer.done
        }
        return all
    }

    private func renew() async throws(ServiceError) {
        guard .now() - renewedAt > Self.renewal else { return }
        renewedAt = .now()
        _ = try await hold(unlessChanged: [:], isCareful: false)
    }

    private func release() async {
        // Holds that can't be released lapse.
        if !held.isEmpty { _ = await courier.send(exchange(&held, with: []).map(releasing)) }
    }

    private func releasing(_ keys: [LeaderboardKey]) -> CrossingStep {
        CrossingStep(crossing: id, holder: holder, keys: keys, action: .release, released: keys)
    }

    // MARK: Steps

    /// Returns a reply for each piece.
    ///
    /// - Parameter done: what earlier attempts have done, if there were any. Nobody waits for replies then
    private func runStages(without done: Set<CrossingStep.Number>? = nil) async throws(ServiceError) -> [ByteBuffer] {
        var replies = [ByteBuffer](repeating: ByteBuffer(), count: plan.pieces.count)
        func isLeft(_ index: Int) -> Bool {
            done.map { plan.pieces[index].isWrite && !$0.contains(Self.number(ofPiece: index)) } ?? true
        }
        for (count, stage) in plan.stages.enumerated() {
            switch stage {
            case .across(let index): if isLeft(index) { replies[index] = try await runAcross(index) }
            case .together(let all):
                let batches = all.map { $0.filter(isLeft) }.filter { !$0.isEmpty }
                let numbered = batches.map { batch in
                    batch.map { (plan.pieces[$0], plan.pieces[$0].isWrite ? Self.number(ofPiece: $0) : nil) }
                }
                for (batch, found) in zip(batches, try await run(numbered, isLast: count == plan.stages.count - 1)) {
                    for (index, reply) in zip(batch, found) { replies[index] = reply }
                }
            }
        }
        return replies
    }

    /// Step 0 is the whole piece in one shard.
    static func number(ofPiece index: Int, step: Int = 0) -> CrossingStep.Number {
        CrossingStep.Number(index * 4 + step)
    }

    typealias Numbered = (command: PreparedCommand, number: CrossingStep.Number?)

    /// Runs each batch in its shard, and returns their replies.
    ///
    /// - Parameter isLast: the keys are free as soon as their shard has run its batch, and so don't wait for the log
    func run(_ batches: [[Numbered]], isLast: Bool = false) async throws(ServiceError) -> [[ByteBuffer]] {
        try await renew()
        var steps = batches.map { batch in
            let request = CommandsRequest(project: anchor.project, version: version, batch.map(\.command))
            return step(
                .run(request, batch.map { footprint($0.number, at: $0.command.keys[0]) }),
                on: batch.flatMap(\.command.keys))
        }
        let all = held
        if isLast {
            let positions = Dictionary(steps.indices.map { (steps[$0].keys[0], $0) }) { first, _ in first }
            for keys in exchange(&held, with: []) {
                if let position = keys.lazy.compactMap({ positions[$0] }).first {
                    steps[position].released = keys
                } else {
                    steps.append(releasing(keys))
                }
            }
        }
        var replies: [[ByteBuffer]] = []
        for (batch, result) in zip(batches, await courier.send(steps)) {
            guard case .success(let answer) = result, answer.replies.count == batch.count else {
                held = all
                _ = try result.get()
                throw .unavailable("a shard can't take part until all nodes have been upgraded", retryAfter: 5)
            }
            if answer.isRepeated { hasMetAnother = true }
            replies.append(answer.replies.replies)
        }
        return replies
    }

    /// A step about one key.
    func ask(_ action: CrossingStep.Action, of key: LeaderboardKey) async throws(ServiceError) -> CrossingAnswer {
        try await renew()
        let answer = try await courier.send(step(action, on: [key]))
        if answer.isRepeated { hasMetAnother = true }
        return answer
    }

    /// The number under which a step is to leave a footprint; nil if this crossing needs none.
    func footprint(_ number: CrossingStep.Number?, at key: LeaderboardKey) -> CrossingStep.Number? {
        guard hasIntent, let number else { return nil }
        markedKeys.insert(key)
        return number
    }

    private func step(_ action: CrossingStep.Action, on keys: [LeaderboardKey]) -> CrossingStep {
        CrossingStep(crossing: id, holder: holder, keys: keys, action: action)
    }
}

extension CommandError {
    static let scatteredDuringUpgrade = CommandError(
        "CROSSSLOT the keys of this command are in different shards, which is possible after all nodes have been upgraded"
    )
}
