internal import Admission
internal import Leaderboards
internal import Synchronization

/// Counts the matches of each rule in a project. The counts survive changes of its settings.
///
/// Only requests with matches take the lock.
final class FilterCounter: Sendable {
    private struct Row: Sendable {
        var counts = FilterCounts()
        /// The matches that the log hasn't reported yet.
        var unsaid: Int64 = 0
        var saidAt: MonotonicTime?
    }

    /// The time between two log lines about a rule, so that an attacker can't fill the disk.
    static let silenceNanoseconds: UInt64 = 60_000_000_000

    private let rows = Mutex<[FilterRule: Row]>([:])

    var counts: [FilterRule: FilterCounts] { rows.withLock { $0.mapValues(\.counts) } }

    /// Counts each rule of the verdict once. Returns the rules to log, with their matches since the last time.
    func count(
        _ verdict: FilterVerdict, refused: Bool, at now: MonotonicTime
    ) -> [(rule: FilterRule, count: Int64)] {
        let rules = Set(verdict.matches.map(\.rule))
        return rows.withLock { rows in
            var said: [(rule: FilterRule, count: Int64)] = []
            for rule in rules.sorted(by: { $0.rawValue < $1.rawValue }) {
                var row = rows[rule] ?? Row()
                if refused { row.counts.refused += 1 } else { row.counts.reported += 1 }
                row.unsaid += 1
                // A subtraction could underflow: another thread may have come first with a later time.
                if row.saidAt.map({ $0.nanoseconds + Self.silenceNanoseconds <= now.nanoseconds }) ?? true {
                    said.append((rule, row.unsaid))
                    row.unsaid = 0
                    row.saidAt = now
                }
                rows[rule] = row
            }
            return said
        }
    }
}
