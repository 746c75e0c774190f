internal import EventHistories
package import Leaderboards

/// One pass over a history that removes duplicate events, their share of the analytics, and false gaps.
///
/// The first copy of an event keeps its place, so ids and cursors stay valid. Every step can be repeated, also by two
/// nodes at once: an interrupted pass just starts again.
package struct HistoryRepair: RepairProgress {
    /// An unchecked `other_history` gap.
    struct Gap: Hashable, Sendable {
        var shard: Int64
        var turn: Int64
        var lastRecord: Int64
        /// Whether the reader has passed its records again, so that no more duplicates can follow.
        var isPassed: Bool
    }

    /// The progress in the events of one project.
    struct Scan: Sendable {
        var place = EventPlace.start
        /// Scores by minute, without duplicates.
        var minutes: [Int: Int] = [:]
    }

    /// By shard, each in the order of turns.
    let gaps: [Int64: [Gap]]
    /// The last turn that the pass covers.
    let lastTurn: Int64
    var scans: [String: Scan]
    /// For each gap, the last record that has an event from the time between the shard's previous gap and this one.
    private var lastEventRecords: [Gap: Int64] = [:]
    package internal(set) var removedCount = 0
    /// Leaderboards with an adopted replay that may have counted duplicates.
    package internal(set) var doubtful: Set<LeaderboardKey> = []

    init(_ gaps: [Gap], lastTurn: Int64, projects: [String]) {
        self.gaps = Dictionary(grouping: gaps, by: \.shard)
        self.lastTurn = lastTurn
        scans = Dictionary(uniqueKeysWithValues: projects.map { ($0, Scan()) })
    }

    /// The projects that aren't done.
    package var projects: any Collection<String> { scans.keys }

    /// Notes an event that isn't a duplicate.
    mutating func note(_ origin: EventOrigin, at place: EventPlace) {
        guard let own = gaps[origin.shard] else { return }
        let index = own.partitioningIndex { $0.turn >= place.turn }
        if index < own.count { lastEventRecords[own[index]] = max(lastEventRecords[own[index]] ?? -1, origin.record) }
    }

    /// The passed gaps, each with the last record that had an event before it, or -1.
    var passedGaps: [(gap: Gap, lastEventRecord: Int64)] {
        gaps.values.flatMap { own in
            var last: Int64 = -1
            return own.compactMap { gap -> (gap: Gap, lastEventRecord: Int64)? in
                last = max(last, lastEventRecords[gap] ?? -1)
                return gap.isPassed ? (gap, min(last, gap.lastRecord)) : nil
            }
        }
    }

    /// Gaps up to this turn need no further pass.
    var checkedTurn: Int64 { gaps.values.joined().filter { !$0.isPassed }.map { $0.turn - 1 }.min() ?? lastTurn }
}
