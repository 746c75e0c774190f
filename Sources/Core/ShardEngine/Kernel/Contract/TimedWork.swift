import Leaderboards
import ShardModel

/// Work that a leaderboard needs as time passes. Only a shard's owner does it, so every change must be logged.
///
/// When any of a leaderboard's work is due, the node loads the pieces that all of it names. Then each takes one step,
/// in the order of `ComponentList.timedWork`.
protocol TimedWork: SendableMetatype {
    init(shard: Shard)

    /// Nil if there is nothing to do. Searches ask every leaderboard, so it must be quick and unfold none.
    static func due(in leaderboard: Leaderboard) -> Due?

    /// The pieces to load for the next step.
    ///
    /// - Parameter pinned: stays unfolded until the step, since folding drops the seasons that were loaded
    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece]

    /// Does as much as the record has room for, and nothing if only other work is due. Returns how many things it did.
    ///
    /// A piece may have left memory since it was named. Then the step waits, or gets it with `Shard.loaded`, which throws.
    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) throws(Refusal) -> Int
}

/// When timed work is due, in real time.
struct Due {
    let time: Timestamp
    /// When to load the leaderboard for it. Checkpoints store this time. Nil if the work waits until something else does.
    var timeOnDisk: Timestamp?

    init?(at time: Timestamp?) {
        guard let time = time?.orNil else { return nil }
        (self.time, timeOnDisk) = (time, time)
    }

    /// - Parameter time: by the leaderboard's own clock
    init?(at time: Timestamp?, in leaderboard: Leaderboard) {
        self.init(at: time?.orNil.map { leaderboard.form.definition.realTime(of: $0) })
    }

    /// For work that has nothing to do while the leaderboard stays in memory.
    init(onlyOnDiskAt time: Timestamp) { (self.time, timeOnDisk) = (.never, time) }

    /// At once if `isDue`. The time is the same on every replica.
    init?(nowIf isDue: Bool, in leaderboard: Leaderboard) { self.init(at: isDue ? leaderboard.createdAt : nil) }
}

extension Leaderboard {
    /// When its next timed work is due.
    var nextDueInMemory: Timestamp? { nextDue(isEvicted: false) }

    /// The same once it is only on disk.
    var nextDue: Timestamp? { nextDue(isEvicted: true) }

    private func nextDue(isEvicted: Bool) -> Timestamp? {
        var next = Timestamp.never
        for work in Components.timedWork(of: kind) {
            if let due = work.due(in: self), let time = isEvicted ? due.timeOnDisk : due.time { next = min(next, time) }
        }
        return next.orNil
    }
}

extension Shard {
    /// The `Work` after which a step takes no further leaderboard.
    static let dueWorkMax = 256
}

/// Work in steps, which rests afterwards in proportion to its length.
struct RestingPass {
    var isWanted = true
    /// 0 between passes.
    var stepCount = 0
    private var restsUntil = Timestamp(milliseconds: 0)

    var due: Timestamp { isWanted || stepCount > 0 ? restsUntil : .never }

    /// Returns whether the step is the first.
    mutating func beginStep() -> Bool {
        if stepCount == 0 { isWanted = false }
        stepCount += 1
        return stepCount == 1
    }

    mutating func finish(at now: Timestamp, restingPerStep rest: Duration) {
        (restsUntil, stepCount) = (now.advanced(by: rest * (stepCount - 1)), 0)
    }
}
