import DequeModule
import Feeds
import HeapModule
import Leaderboards

/// What an endpoint has yet to get, in lanes: of each only the first delivery is sent, and the others wait for it.
///
/// The events of a leaderboard share a lane if the endpoint wants them in order. One that isn't taken for an hour leaves
/// it, and goes on alone.
struct DeliveryQueue {
    private var lanes: [Lane: Deque<Delivery>] = [:]
    /// When the first of each lane may be sent that isn't under way.
    private var turns = Heap<Turn>()
    private var turnCount = 0
    /// The ids of all events, those under way included.
    private(set) var events: Set<String> = []
    /// Those that aren't sent any more when it is their turn.
    private var unwanted: Set<String> = []
    /// Those that `recover` has brought forward since their last scheduled attempt.
    private var advanced: Set<String> = []
    /// Nothing is sent before: the endpoint wants a rest.
    private var restsUntil = Timestamp(milliseconds: .min)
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
        var isLate: Bool { delivery.isLate }
    }

    init(isOrdered: Bool) { self.isOrdered = isOrdered }

    var count: Int { events.count }

    /// How many lanes have something to be sent now.
    func dueCount(at now: Timestamp, upTo limit: Int) -> Int {
        if now < restsUntil { return 0 }
        guard let first = turns.min, first.at <= now else { return 0 }
        return turns.unordered.lazy.filter { $0.at <= now }.prefix(limit).count
    }

    mutating func add(_ delivery: Delivery) {
        unwanted.remove(delivery.event)
        guard events.insert(delivery.event).inserted else { return }
        let isAlone = !isOrdered || delivery.leaderboard.isEmpty || delivery.isLate
        add(delivery, to: isAlone ? .alone(delivery.event) : .leaderboard(delivery.leaderboard))
    }

    private mutating func add(_ delivery: Delivery, to lane: Lane) {
        lanes[lane, default: []].append(delivery)
        if lanes[lane]!.count == 1 { wait(for: lane) }
    }

    private mutating func wait(for lane: Lane) {
        turnCount += 1
        let at = lanes[lane]!.first!.nextAttempt ?? Timestamp(milliseconds: .min)
        turns.insert(Turn(at: at, number: turnCount, lane: lane))
    }

    mutating func next(at now: Timestamp) -> Sending? {
        while now >= restsUntil, let turn = turns.min, turn.at <= now {
            turns.removeMin()
            let sending = Sending(delivery: lanes[turn.lane]!.first!, lane: turn.lane)
            if !unwanted.contains(sending.delivery.event) { return sending }
            finish(sending, sending.delivery)
        }
        return nil
    }

    /// Call this once for each delivery that `next` has returned.
    ///
    /// - Parameter delivery: how it stands now
    mutating func finish(_ sending: Sending, _ delivery: Delivery) {
        let lane = sending.lane
        lanes[lane]!.removeFirst()
        if delivery.attemptCount != sending.delivery.attemptCount { advanced.remove(delivery.event) }
        if unwanted.remove(delivery.event) != nil || delivery.state != .waiting {
            events.remove(delivery.event)
            advanced.remove(delivery.event)
        } else if delivery.isLate, case .leaderboard = lane {
            add(delivery, to: .alone(delivery.event))
        } else {
            lanes[lane]!.prepend(delivery)
        }
        if lanes[lane]!.isEmpty { lanes[lane] = nil } else { wait(for: lane) }
    }

    /// Drops all others but those that are under way.
    mutating func keep(_ wanted: Set<String>) {
        unwanted = events.subtracting(wanted)
        bringForward(unwanted)
    }

    mutating func rest(until time: Timestamp) { restsUntil = max(restsUntil, time) }

    /// Lets everything be sent now, because a person wants it.
    mutating func hurry() {
        restsUntil = Timestamp(milliseconds: .min)
        bringForward(events)
    }

    /// Lets deliveries be sent ahead of their time, since the endpoint takes messages again. Each gets one such attempt
    /// for each wait, because the endpoint may refuse just that one. A rest still holds.
    mutating func recover() {
        let waiting = turns.unordered.map { lanes[$0.lane]!.first!.event }
        bringForward(Set(waiting).subtracting(advanced))
        advanced.formUnion(waiting)
    }

    private mutating func bringForward(_ chosen: Set<String>) {
        var all = turns.unordered
        for index in all.indices where chosen.contains(lanes[all[index].lane]!.first!.event) {
            all[index].at = Timestamp(milliseconds: .min)
        }
        turns = Heap(all)
    }
}

extension Delivery {
    fileprivate var isLate: Bool {
        guard let firstAttempt, let nextAttempt else { return false }
        return nextAttempt >= firstAttempt.advanced(by: DeliverySchedule.holdMax)
    }
}
