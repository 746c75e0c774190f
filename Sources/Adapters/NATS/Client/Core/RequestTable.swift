import HeapModule

/// The requests under way, and those that still wait for late replies.
struct RequestTable {
    struct Entry {
        var subject: String
        var replies: Request.Replies
        var timeout: Duration
        var deadline: ContinuousClock.Instant
        var lingers: Bool
        /// The request has its outcome.
        var isEnded = false
    }

    private var entries: [RequestID: Entry] = [:]
    /// Requests that were removed or postponed since stay until they come up.
    private var deadlines = Heap<Due>()

    private struct Due: Comparable {
        var deadline: ContinuousClock.Instant
        var id: RequestID

        static func < (left: Due, right: Due) -> Bool { (left.deadline, left.id) < (right.deadline, right.id) }
    }

    var count: Int { entries.count }
    subscript(id: RequestID) -> Entry? { entries[id] }

    mutating func insert(_ id: RequestID, _ entry: Entry) {
        entries[id] = entry
        deadlines.insert(Due(deadline: entry.deadline, id: id))
    }

    /// Removes the request, unless it waits for late replies.
    mutating func end(_ id: RequestID) {
        if entries[id]?.lingers == true { entries[id]!.isEnded = true } else { entries[id] = nil }
    }

    mutating func remove(_ id: RequestID) { entries[id] = nil }

    mutating func removeAll() {
        entries = [:]
        deadlines = Heap()
    }

    mutating func postpone(_ id: RequestID, from now: ContinuousClock.Instant) {
        guard let entry = entries[id] else { return }
        entries[id]!.deadline = now + entry.timeout
    }

    /// All requests without an outcome, oldest first.
    var waiting: [RequestID] { entries.filter { !$0.value.isEnded }.keys.sorted() }

    func waiting(on subject: String) -> [RequestID] {
        entries.filter { !$0.value.isEnded && $0.value.subject == subject }.keys.sorted()
    }

    // MARK: Deadlines

    /// A lower bound for the next deadline.
    var nextDeadline: ContinuousClock.Instant? { deadlines.min?.deadline }

    /// Returns a request whose deadline has passed.
    mutating func popDue(at now: ContinuousClock.Instant) -> RequestID? {
        while let first = deadlines.min, first.deadline <= now {
            deadlines.removeMin()
            guard let entry = entries[first.id], !entry.isEnded else { continue }
            if entry.deadline <= now { return first.id }
            deadlines.insert(Due(deadline: entry.deadline, id: first.id))
        }
        // Most requests are answered long before. Without this, their deadlines would wake the client for nothing.
        while let first = deadlines.min, entries[first.id].map({ $0.isEnded }) ?? true { deadlines.removeMin() }
        return nil
    }
}
