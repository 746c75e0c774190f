import Leaderboards

/// Schedules projects at a shard, so that one with many requests doesn't delay the others.
///
/// Deficit round robin by Shreedhar and Varghese, with a shortcut. In each turn, a project can spend a *quantum*. Until
/// it's spent, its work runs at once, in order of arrival among all projects. Further work waits in the project's own
/// queue. In the following turns these queues are served round robin, a quantum each. If the next piece of work costs
/// more than what is left, the rest is added to the next quantum.
///
/// A turn lasts from one call of `beginTurn` to the next. There are no calls while nothing is waiting, so a project
/// that was alone for a while may have spent its quantum; about one piece of work per quantum then waits for the next
/// turn.
///
/// The queue contains only tickets, not the work itself.
/// Invariant: every project with waiting work is either in `ring` exactly once, or is `served`.
package struct FairQueue: Sendable {
    package struct Bounds: Sendable, Hashable {
        /// The cost that a project can spend in a turn.
        package var quantum: Int
        /// Maximum number of waiting pieces of work. A project gets a `FairShare` of it.
        package var countMax: Int

        package init(quantum: Int, countMax: Int) {
            precondition(quantum > 0)
            self.quantum = quantum
            self.countMax = countMax
        }
    }

    /// Identifies a waiting piece of work.
    package typealias Ticket = UInt64

    private struct Flow: Sendable {
        let project: String
        /// The cost that is left to spend.
        var credit: Int
        /// The turn to which the credit belongs.
        var turn: UInt64
        var waiting = Line<(ticket: Ticket, cost: Int)>()
    }

    package let bounds: Bounds
    private var flows: [Flow] = []
    private var places: [String: Int] = [:]
    /// Index of the project that arrived last; the next one is often the same.
    private var lastPlace = 0
    private var turn: UInt64 = 1
    private var lastTicket: Ticket = 0
    /// Projects with waiting work, in the order in which they are served.
    private var ring = Line<Int>()
    /// The project that is being served, and the number of projects after it in this round.
    private var served: Int?
    private var roundCount = 0
    private var hasServed = false
    /// Number of waiting pieces of work.
    package private(set) var count = 0

    /// Maximum number of remembered projects without waiting work.
    static let idleCountMax = 1024

    package init(_ bounds: Bounds) { self.bounds = bounds }

    package var isEmpty: Bool { count == 0 }

    // MARK: Arriving

    package mutating func prefetch() { Prefetch.Elements(of: flows, from: lastPlace, count: 1).fetch() }

    /// Whether work can run at once. Work that costs more than what is left must wait, as must all later work of the
    /// project.
    package mutating func admits(_ project: String, cost: Int) -> Bool {
        let place = place(of: project)
        if flows[place].turn != turn, flows[place].waiting.isEmpty {
            flows[place].turn = turn
            flows[place].credit = min(flows[place].credit, 0) + bounds.quantum
        }
        guard flows[place].waiting.isEmpty, flows[place].credit >= cost else { return false }
        flows[place].credit -= cost
        return true
    }

    /// Charges a cost that was known only after the work had run. The project pays its debt in the next turns.
    package mutating func charge(_ project: String, cost: Int) {
        let place = place(of: project)
        flows[place].credit -= cost
    }

    /// Queues work that wasn't admitted. Nil if too much is waiting.
    package mutating func enter(_ project: String, cost: Int) -> Ticket? {
        let place = place(of: project)
        guard FairShare<String>.admits(held: flows[place].waiting.count, free: bounds.countMax - count) else {
            return nil
        }
        if flows[place].waiting.isEmpty, served != place { ring.append(place) }
        lastTicket += 1
        flows[place].waiting.append((lastTicket, cost))
        count += 1
        return lastTicket
    }

    @inline(__always)
    private mutating func place(of project: String) -> Int {
        if lastPlace < flows.count, flows[lastPlace].project == project { return lastPlace }
        return find(project)
    }

    @inline(never)
    private mutating func find(_ project: String) -> Int {
        if let place = places[project] {
            lastPlace = place
            return place
        }
        if flows.count >= Self.idleCountMax + count { forgetIdle() }
        lastPlace = flows.count
        places[project] = lastPlace
        flows.append(Flow(project: project, credit: bounds.quantum, turn: turn))
        return lastPlace
    }

    /// Forgets projects without waiting work. That gives them a new quantum, which they would get with the next turn
    /// anyway.
    private mutating func forgetIdle() {
        var moved: [Int: Int] = [:]
        var kept: [Flow] = []
        for (place, flow) in flows.enumerated() where !flow.waiting.isEmpty || place == served {
            moved[place] = kept.count
            kept.append(flow)
        }
        flows = kept
        places = [:]
        for (place, flow) in kept.enumerated() { places[flow.project] = place }
        ring = Line(ring.all.compactMap { moved[$0] })
        served = served.flatMap { moved[$0] }
    }

    // MARK: Being served

    /// Gives every project a new quantum.
    package mutating func beginTurn() {
        turn += 1
        if let served, !flows[served].waiting.isEmpty { ring.append(served) }
        served = nil
        roundCount = ring.count
        hasServed = false
    }

    /// The next piece of work in this turn; nil when every waiting project has had its quantum.
    package mutating func next() -> Ticket? {
        while true {
            if let place = served {
                if let cost = flows[place].waiting.first?.cost, cost <= flows[place].credit {
                    flows[place].credit -= cost
                    count -= 1
                    hasServed = true
                    return flows[place].waiting.removeFirst().ticket
                }
                served = nil
                if !flows[place].waiting.isEmpty { ring.append(place) }
            }
            if roundCount == 0 {
                // If everything costs more than a quantum, waiting wouldn't help anyone.
                if hasServed || ring.isEmpty { return nil }
                roundCount = ring.count
            }
            roundCount -= 1
            let place = ring.removeFirst()
            served = place
            flows[place].credit += bounds.quantum
            flows[place].turn = turn
        }
    }

    /// Removes all waiting work and returns it in order of arrival.
    package mutating func removeAll() -> [Ticket] {
        var all: [Ticket] = []
        for place in flows.indices {
            while !flows[place].waiting.isEmpty { all.append(flows[place].waiting.removeFirst().ticket) }
        }
        (ring, served, roundCount, count) = (Line(), nil, 0, 0)
        return all.sorted()
    }
}

/// A queue that doesn't move the other elements when the first one is removed.
private struct Line<Element: Sendable>: Sendable {
    private var elements: [Element] = []
    private var head = 0

    init(_ elements: [Element] = []) { self.elements = elements }

    var count: Int { elements.count - head }
    var isEmpty: Bool { head == elements.count }
    var first: Element? { isEmpty ? nil : elements[head] }
    var all: ArraySlice<Element> { elements[head...] }

    mutating func append(_ element: Element) { elements.append(element) }

    /// Precondition: the queue isn't empty.
    mutating func removeFirst() -> Element {
        let element = elements[head]
        head += 1
        if isEmpty {
            elements.removeAll(keepingCapacity: elements.capacity <= 64)
            head = 0
        } else if head > 1024, head * 2 > elements.count {
            elements.removeFirst(head)
            head = 0
        }
        return element
    }
}
