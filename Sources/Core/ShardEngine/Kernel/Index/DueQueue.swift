import Leaderboards

/// The leaderboards of a shard that were due at the last search. Projects take turns, so that one with a million
/// seasons doesn't delay another's.
struct DueQueue {
    /// How many leaderboards are worked on at once. A command that comes meanwhile waits for them.
    static let stepCountMax = 16

    /// The next one last.
    private var numbers: [UInt32] = []
    private var searchedAt = Timestamp.never
    /// When a leaderboard that isn't queued becomes due.
    private var nextDue = Timestamp.never
    /// Keeps leaderboards unfolded until the next step, because folding drops the seasons that were loaded for it.
    var pinned: [Members] = []

    init() {}

    init(_ byProject: [String: [UInt32]], at now: Timestamp, nextDue: Timestamp) {
        var order: [UInt64] = []
        for own in byProject.values {
            for (index, number) in own.sorted().enumerated() {
                order.append(UInt64(index / Self.stepCountMax) << 32 | UInt64(number))
            }
        }
        numbers = order.sorted(by: >).map { UInt32(truncatingIfNeeded: $0) }
        (searchedAt, self.nextDue) = (now, nextDue)
    }

    var isEmpty: Bool { numbers.isEmpty }
    var nextStep: [UInt32] { numbers.suffix(Self.stepCountMax).reversed() }

    /// A search visits every leaderboard, so a long queue is replaced only every few seconds.
    func needsSearch(at now: Timestamp) -> Bool {
        isEmpty || nextDue <= now && searchedAt.advanced(by: .seconds(5)) <= now
    }

    mutating func note(_ due: Timestamp) {
        if due > searchedAt { nextDue = min(nextDue, due) }
    }

    mutating func removeFirst() {
        numbers.removeLast()
        if isEmpty { self = DueQueue() }
    }

    /// Lets others pass a leaderboard that needs several steps.
    mutating func postponeFirst() {
        let first = numbers.removeLast()
        numbers.insert(first, at: max(0, numbers.count - 4 * Self.stepCountMax))
    }
}
