import DequeModule
import EventHistories
import HeapModule
import Leaderboards

/// What an endpoint has yet to get, in lanes: of each only the first delivery is sent, and the others wait for it.
///
/// The events of a leaderboard share a lane if the endpoint wants them in order. One that isn't taken for an hour leaves
/// it, and goes on alone. Lanes with a rare event are served first, and within a lane it overtakes a backlog of bulk
/// events.
struct DeliveryQueue {
    /// A rare event overtakes if it has waited this long, and at least `backlogMin` bulk events are still ahead of it.
    static let patience = Duration.milliseconds(100)
    static let backlogMin = 5

    private var lanes: [Lane: Deque<Delivery>] = [:]
    /// For each lane that has rare events, how many.
    private var rareCounts: [Lane: Int] = [:]
    private(set) var rareCount = 0
    /// When each lane may send that has nothing under way: those with rare events, and the others.
    private var rareTurns = Heap<Turn>()
    private var bulkTurns = Heap<Turn>()
    /// The last rare event that was sent of each leaderboard. Bulk events before it are late.
    private var lastRare: [String: EventPlace] = [:]
    private var turnCount = 0
    /// The ids of all events, those under way included.
    private(set) var events: Set<String> = []
    /// Those that aren't sent any more when it is their turn.
    private var unwanted: Set<String> = []
    /// Those that `recover` has brought forward since their last scheduled attempt.
    private var advanced: Set<String> = []
    /// Nothing is sent before: the endpoint wants a rest.
    private(set) var restsUntil: Timestamp?
    var isOrdered: Bool

    fileprivate enum Lane: Hashable {
        case leaderboard(String)
        /// For one event.
        case alone(String)
    }

    private struct Turn: Comparable {
        var at: Timestamp
        var number: Int
        var lane: Lane

        static func < (left: Turn, right: Turn) -> Bool { (left.at, left.number) < (right.at, right.number) }
    }

    /// A delivery that is being sent.
    struct Sending {
        var delivery: Delivery
        fileprivate var lane: Lane
        /// Whether events of its leaderboard that came later may have been sent before.
        var isLate: Bool
    }

    init(isOrdered: Bool) { self.isOrdered = isOrdered }

    var count: Int { events.count }
    var bulkCount: Int { count - rareCount }

    /// When something may be sent next.
    var nextTurn: Timestamp? {
        [rareTurns.min, bulkTurns.min].compactMap { $0?.at }.min().map { max($0, restsUntil ?? $0) }
    }

    /// How many lanes have something to be sent now.
    func dueCount(at now: Timestamp, upTo limit: Int) -> Int {
        guard let nextTurn, nextTurn <= now else { return 0 }
        return min(limit, [rareTurns.unordered, bulkTurns.unordered].joined().count { $0.at <= now })
    }

    /// When the oldest delivery was queued that is under way or doesn't wait for a retry. A rest doesn't count.
    ///
    /// - Parameter isSending: false if only those under way count
    func oldestDue(at now: Timestamp, isSending: Bool) -> Timestamp? {
        let turns = [rareTurns.unordered, bulkTurns.unordered].joined()
        let waiting = Set(turns.filter { !isSending || $0.at > now }.map(\.lane))
        return lanes.lazy.filter { !waiting.contains($0.key) }.flatMap(\.value).map(\.queuedAt).min()
    }

    mutating func add(_ delivery: Delivery) {
        unwanted.remove(delivery.event)
        guard events.insert(delivery.event).inserted else { return }
        let isAlone = !isOrdered || delivery.leaderboard.isEmpty || delivery.isLate
        add(delivery, to: isAlone ? .alone(delivery.event) : .leaderboard(delivery.leaderboard))
    }

    private mutating func add(_ delivery: Delivery, to lane: Lane) {
        lanes[lane, default: []].append(delivery)
        count(delivery, in: lane, 1)
        if lanes[lane]!.count == 1 { return wait(for: lane) }
        guard !delivery.isBulk, rareCounts[lane] == 1 else { return }
        var others = bulkTurns.unordered
        guard let index = others.firstIndex(where: { $0.lane == lane }) else { return }
        wait(for: lane, until: others.remove(at: index).at)
        bulkTurns = Heap(others)
    }

    private mutating func count(_ delivery: Delivery, in lane: Lane, _ step: Int) {
        if delivery.isBulk { return }
        rareCount += step
        let count = rareCounts[lane, default: 0] + step
        rareCounts[lane] = count == 0 ? nil : count
    }

    private mutating func wait(for lane: Lane, until time: Timestamp? = nil) {
        turnCount += 1
        let at = time ?? lanes[lane]!.first!.nextAttempt ?? Timestamp(milliseconds: .min)
        let turn = Turn(at: min(at, overtaker(in: lane)?.at ?? at), number: turnCount, lane: lane)
        if rareCounts[lane] == nil { bulkTurns.insert(turn) } else { rareTurns.insert(turn) }
    }

    /// The lane's first rare event if it is behind a backlog, and when it may overtake.
    private func overtaker(in lane: Lane) -> (index: Int, at: Timestamp)? {
        guard rareCounts[lane] != nil, let index = lanes[lane]!.firstIndex(where: { !$0.isBulk }),
            index >= Self.backlogMin
        else { return nil }
        let delivery = lanes[lane]![index]
        return (index, delivery.nextAttempt ?? delivery.queuedAt.advanced(by: Self.patience))
    }

    mutating func next(at now: Timestamp) -> Sending? {
        while let nextTurn, nextTurn <= now {
            let isRare = rareTurns.min.map { $0.at <= now } ?? false
            let lane = (isRare ? rareTurns.removeMin() : bulkTurns.removeMin()).lane
            if let overtaker = overtaker(in: lane), overtaker.at <= now {
                let delivery = lanes[lane]!.remove(at: overtaker.index)
                lanes[lane]!.prepend(delivery)
            }
            let delivery = lanes[lane]!.first!
            let isOvertaken = delivery.isBulk && (delivery.place ?? .start) < (lastRare[delivery.leaderboard] ?? .start)
            let sending = Sending(delivery: delivery, lane: lane, isLate: delivery.isLate || isOvertaken)
            if !unwanted.contains(delivery.event) {
                noteSent(delivery)
                return sending
            }
            finish(sending, delivery)
        }
        return nil
    }

    /// Makes the bulk events that a delivery has overtaken late.
    mutating func noteSent(_ delivery: Delivery) {
        guard isOrdered, !delivery.isBulk, let place = delivery.place else { return }
        lastRare[delivery.leaderboard] = max(place, lastRare[delivery.leaderboard] ?? place)
    }

    /// Call this when no bulk event is left, here or in the history.
    mutating func endBacklog() { lastRare = [:] }

    /// Call this once for each delivery that `next` has returned.
    ///
    /// - Parameter delivery: how it stands now
    mutating func finish(_ sending: Sending, _ delivery: Delivery) {
        let lane = sending.lane
        lanes[lane]!.removeFirst()
        count(delivery, in: lane, -1)
        if delivery.attemptCount != sending.delivery.attemptCount { advanced.remove(delivery.event) }
        if unwanted.remove(delivery.event) != nil || delivery.state != .waiting {
            events.remove(delivery.event)
            advanced.remove(delivery.event)
        } else if delivery.isLate, case .leaderboard = lane {
            add(delivery, to: .alone(delivery.event))
        } else {
            lanes[lane]!.prepend(delivery)
            count(delivery, in: lane, 1)
        }
        if lanes[lane]!.isEmpty { lanes[lane] = nil } else { wait(for: lane) }
    }

    /// Drops all others but those that are under way.
    mutating func keep(_ wanted: Set<String>) {
        unwanted = events.subtracting(wanted)
        bringForward(unwanted)
    }

    mutating func rest(until time: Timestamp) { restsUntil = max(restsUntil ?? time, time) }

    /// Lets everything be sent now, because a person wants it.
    mutating func hurry() {
        restsUntil = nil
        bringForward(events)
    }

    /// Lets deliveries be sent ahead of their time, since the endpoint takes messages again. Each gets one such attempt
    /// for each wait, because the endpoint may refuse just that one. A rest still holds.
    mutating func recover() {
        let waiting = (rareTurns.unordered + bulkTurns.unordered).map { lanes[$0.lane]!.first!.event }
        bringForward(Set(waiting).subtracting(advanced))
        advanced.formUnion(waiting)
    }

    private mutating func bringForward(_ chosen: Set<String>) {
        rareTurns = bringingForward(chosen, in: rareTurns)
        bulkTurns = bringingForward(chosen, in: bulkTurns)
    }

    private func bringingForward(_ chosen: Set<String>, in turns: Heap<Turn>) -> Heap<Turn> {
        var all = turns.unordered
        for index in all.indices where chosen.contains(lanes[all[index].lane]!.first!.event) {
            all[index].at = Timestamp(milliseconds: .min)
        }
        return Heap(all)
    }
}

extension Delivery {
    fileprivate var isLate: Bool {
        guard let firstAttempt, let nextAttempt else { return false }
        return nextAttempt >= firstAttempt.advanced(by: DeliverySchedule.holdMax)
    }
}
