import Leaderboards
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// The keys of one attempt at a crossing, by shard, and which of them it may be holding.
struct CrossingHolds: Sendable {
    let crossing: UInt64
    let holder: UInt64
    /// In the order in which they are taken. Each begins with the key that the crossing names first.
    let groups: [[LeaderboardKey]]
    /// The same keys in steps that are short enough for a shard's other clients.
    private let portions: [[LeaderboardKey]]
    private let courier: CrossingCourier
    private var heldCount = 0

    /// Well within the term of a hold, and before an intent is overdue.
    static let renewal = Duration.seconds(1)
    /// A step with fewer keys completes its shard's holds.
    static let portionSize = 1024

    init(
        of crossing: UInt64, holder: UInt64? = nil, on groups: [ShardPlace: [LeaderboardKey]],
        by courier: CrossingCourier
    ) {
        self.crossing = crossing
        self.courier = courier
        self.holder = holder ?? KeyHolds.holder(for: crossing, attempt: .random(in: 1 ... .max))
        // Regions number each other differently, so between them only the term of holds ends a wait in a circle.
        self.groups = groups.sorted { ($0.key.index, $0.key.region ?? -1) < ($1.key.index, $1.key.region ?? -1) }.map(
            \.value)
        // Sorted, so that two crossings can't wait for each other. Only a step's first key tells of the intent.
        portions = self.groups.flatMap {
            $0.count < Self.portionSize ? [$0] : $0.sorted().chunks(of: Self.portionSize) + [[$0[0]]]
        }
    }

    func step(_ action: CrossingStep.Action, on keys: [LeaderboardKey]) -> CrossingStep {
        CrossingStep(
            crossing: crossing, holder: holder, keys: keys, action: action, released: action == .release ? keys : [])
    }

    /// Shard after shard, until a watched key has changed. Returns what all have answered.
    mutating func take(unlessChanged watched: [LeaderboardKey: SetFingerprint], isCareful: Bool)
        async throws(ServiceError) -> CrossingAnswer
    {
        var all = CrossingAnswer()
        for (index, keys) in portions.enumerated() where !all.hasChanged {
            var own: [LeaderboardKey: SetFingerprint] = [:]
            for key in keys { own[key] = watched[key] }
            heldCount = max(heldCount, index + 1)
            // Only the log can tell that a node still owns what it compares.
            let answer = try await courier.send(
                step(.hold(watched: own, isCareful: isCareful || !own.isEmpty), on: keys))
            all.hasChanged = answer.hasChanged
            all.hasIntent = all.hasIntent || answer.hasIntent
            all.done += answer.done
        }
        return all
    }

    /// Throws unless the keys were held without a gap. Waits until what was read from them is durable.
    func confirm() async throws(ServiceError) {
        let steps = groups.map { step(.trial(CommandsRequest(project: $0[0].project, version: .v2, [])), on: $0) }
        for result in await courier.send(steps) where try result.get().isHoldLost { throw .holdLost }
    }

    /// Runs until it is cancelled.
    func renew(withIntentBeside anchor: LeaderboardKey? = nil) async {
        let intent = anchor.map { [step(.renewIntent, on: [$0])] } ?? []
        while (try? await Task.sleep(for: Self.renewal)) != nil {
            _ = await courier.send(groups.map { step(.renew, on: [$0[0]]) } + intent)
        }
    }

    /// Holds that can't be released lapse.
    mutating func release() async {
        let held = portions.prefix(exchange(&heldCount, with: 0))
        for round in held.chunks(weighing: 2 * Self.portionSize, \.count) {
            _ = await courier.send(round.map { step(.release, on: $0) })
        }
    }

    /// Sends the last steps, each for another shard. Keys are free as soon as their shard has taken its step, and so don't
    /// wait for the log.
    mutating func release(with steps: [CrossingStep]) async -> [Result<CrossingAnswer, ServiceError>] {
        var all = steps
        let positions = Dictionary(steps.indices.map { (steps[$0].keys[0], $0) }) { first, _ in first }
        for keys in groups {
            if let position = keys.lazy.compactMap({ positions[$0] }).first {
                all[position].released = keys
            } else {
                all.append(step(.release, on: keys))
            }
        }
        let results = await courier.send(all)
        if results.allSatisfy({ (try? $0.get()) != nil }) { heldCount = 0 }
        return Array(results.prefix(steps.count))
    }
}

extension ServiceError {
    static let holdLost = ServiceError.unavailable("the keys weren't held to the end: try again", retryAfter: 1)
}
