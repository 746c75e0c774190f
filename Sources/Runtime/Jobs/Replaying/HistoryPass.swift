import EventHistories
import Events
import Leaderboards
import ShardModel

/// Collects some players' events from before a replay's mark, sorted by player and then as in the log.
///
/// The history has deferred and refilled events after later ones, so nothing is final until the scan ends. If the events
/// exceed the memory budget, the pass keeps the first ones of that order and leaves the rest to another pass.
struct HistoryPass: Sendable {
    /// Duplicates of an event have equal keys.
    struct Key: Comparable, Sendable {
        let player: Int
        private let time: Int64
        private let record: UInt64
        private let operation: Int
        private let id: String

        fileprivate init(_ event: PlayerEvent, _ mark: LogMark?) {
            (player, time, id) = (event.player, event.document.at.milliseconds, event.document.id)
            (record, operation) = (mark?.record ?? 0, mark?.operation ?? 0)
        }

        static func < (left: Key, right: Key) -> Bool {
            if left.time != right.time || left.player != right.player {
                return (left.player, left.time) < (right.player, right.time)
            }
            return (left.record, left.operation, left.id) < (right.record, right.operation, right.id)
        }
    }

    struct Event: Sendable {
        let key: Key
        let document: EventDocument
        /// As in `ReplayedEvent`.
        var order: UInt64

        fileprivate var byteCount: Int { 320 + document.details.utf8.count }
    }

    /// A replay's mark in the history.
    struct End: Sendable {
        let place: EventPlace
        let mark: LogMark?

        fileprivate func follows(_ event: LogMark?, at place: EventPlace) -> Bool {
            if place < self.place { return true }
            guard let event, let mark else { return false }
            // Both must agree: a clock can go back, and so can record numbers after a restore.
            return event.precedes(mark) && (event.shard != mark.shard || event.record <= mark.record)
        }
    }

    let users: [[UInt8]]
    /// By player. Sorted once the pass is finished.
    private(set) var events: [[Event]]
    private(set) var byteCount = 0
    private var scan: any PlayerEventScan
    private let end: End
    private let start: Event?
    /// The first event that didn't fit.
    private var cut: Key?

    /// - Parameter start: the last event that an earlier pass found for the first user
    init(over users: [[UInt8]], after start: Event?, before end: End, _ scan: any PlayerEventScan) {
        (self.users, self.start, self.end) = (users, start, end)
        self.scan = scan
        events = Array(repeating: [], count: users.count)
    }

    var isFinished: Bool { scan.isFinished }
    /// How many of the first users have all their events.
    var completeCount: Int { cut?.player ?? users.count }

    mutating func advance(byteCountMax: Int) async throws {
        for found in try await scan.next(playerCount: events.count) {
            let mark = found.document.mark
            let event = Event(key: Key(found, mark), document: found.document, order: found.place.order)
            guard ReplayedEvent.types.contains(found.document.type), end.follows(mark, at: found.place) else {
                continue
            }
            if let start, event.key <= start.key { continue }
            if let cut, event.key >= cut { continue }
            events[found.player].append(event)
            byteCount += event.byteCount
        }
        if byteCount > byteCountMax { shrink(to: byteCountMax / 4 * 3) }
        if isFinished { for player in events.indices { number(player) } }
    }

    /// Keeps at least one event, so that every pass makes progress.
    private mutating func shrink(to limit: Int) {
        byteCount = 0
        for player in events.indices {
            sort(player)
            for (index, event) in events[player].enumerated() {
                guard byteCount == 0 || byteCount + event.byteCount <= limit else {
                    cut = event.key
                    events[player].removeSubrange(index...)
                    return events.removeSubrange((player + 1)...)
                }
                byteCount += event.byteCount
            }
        }
    }

    /// Also drops duplicates.
    private mutating func sort(_ player: Int) {
        if zip(events[player], events[player].dropFirst()).allSatisfy({ $0.key < $1.key }) { return }
        var sorted: [Event] = []
        for event in events[player].sorted(by: { ($0.key, $0.order) < ($1.key, $1.order) }) {
            if event.key != sorted.last?.key { sorted.append(event) }
        }
        events[player] = sorted
    }

    /// Makes the orders increase, in the same way in every pass, because the shard skips those that it has seen.
    private mutating func number(_ player: Int) {
        sort(player)
        var last = player == 0 ? start?.order ?? 0 : 0
        for index in events[player].indices {
            last = max(events[player][index].order, last + 1)
            events[player][index].order = last
        }
    }
}
