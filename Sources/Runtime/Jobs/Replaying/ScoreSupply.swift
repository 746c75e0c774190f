import Events
import Leaderboards
import ShardModel

/// The events that a replay has read for one mark and not yet sent to its shard.
///
/// A shard asks for a few hundred players at a time, whose scores may be in every block of the history. So one pass also
/// reads those of the players who come next. It is only a cache: a new supply sends a batch again from its start.
struct ScoreSupply: Sendable {
    private static let playerCountMax = 65_536

    let end: HistoryPass.End
    var pass: HistoryPass?
    /// The players of the batch whose events haven't all been queued.
    private(set) var unsent: [[UInt8]]
    /// The last queued event of the first of them, who has too many for one pass.
    private(set) var resumption: HistoryPass.Event?
    private var wanted: WantedScores
    private var cache: [[UInt8]: [HistoryPass.Event]] = [:]
    private var queue: ArraySlice<HistoryPass.Event> = []
    /// Measured by the last pass. At first it is a cautious guess.
    private var bytesPerPlayer = 32 << 10

    init(for wanted: WantedScores, before end: HistoryPass.End) {
        (self.wanted, self.end, unsent) = (wanted, end, wanted.users)
    }

    var isBatchSent: Bool { queue.isEmpty && unsent.isEmpty }
    var needsPass: Bool { queue.isEmpty && !unsent.isEmpty && unsent.allSatisfy { cache[$0] == nil } }

    /// Moves on to the shard's present batch. False if that has another mark.
    mutating func follow(_ new: WantedScores) -> Bool {
        guard new.mark == wanted.mark, new.markedAt == wanted.markedAt else { return false }
        if new == wanted, !isBatchSent { return true }
        (wanted, unsent, queue) = (new, new.users, [])
        (pass, resumption) = (nil, nil)
        return true
    }

    /// Prepares a pass, and returns how many players beyond the batch it should read.
    mutating func makeRoom(byteCountMax: Int) -> Int {
        // The few who joined since the last pass don't outdate it.
        if cache.count > wanted.users.count, unsent.count < wanted.users.count { return 0 }
        cache = [:]
        return max(0, min(byteCountMax / 8 * 7 / bytesPerPlayer, Self.playerCountMax) - unsent.count)
    }

    /// Takes the events of a pass that has finished.
    mutating func collect() {
        guard let pass, pass.isFinished else { return }
        if cache.isEmpty { bytesPerPlayer = 1 + pass.byteCount / max(pass.completeCount, 1) }
        for player in 0..<pass.completeCount { cache[pass.users[player]] = pass.events[player] }
        if pass.completeCount == 0 { queue = pass.events[0][...] }
        (self.pass, resumption) = (nil, queue.last)
    }

    /// The batch's next events, each player's in order.
    mutating func take(countMax: Int) -> [HistoryPass.Event] {
        var events: [HistoryPass.Event] = []
        while events.count < countMax {
            if let event = queue.popFirst() {
                events.append(event)
            } else {
                guard let index = unsent.firstIndex(where: { cache[$0] != nil }) else { break }
                queue = ArraySlice(cache.removeValue(forKey: unsent.remove(at: index)) ?? [])
            }
        }
        return events
    }
}
