internal import NIOCore
import NodeCalls
internal import ShardEngine

/// The bulk work of an event loop's shards that waits for a time slice. Projects take turns, and the loop reads its
/// sockets between two slices.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class BulkQueue: @unchecked Sendable {
    let slice: TimeSlice

    private let eventLoop: any EventLoop
    private var turns = FairQueue(FairQueue.Bounds(quantum: 1, countMax: 1 << 16))
    private var waiting: [FairQueue.Ticket: (endsSlice: Bool, run: @Sendable () -> Void)] = [:]
    private var isScheduled = false

    init(on eventLoop: any EventLoop, slice: TimeSlice) { (self.eventLoop, self.slice) = (eventLoop, slice) }

    var isEmpty: Bool { turns.isEmpty }
    var hasTime: Bool { isEmpty && !slice.isUsedUp }

    /// If the queue is full, the work doesn't wait for a slice.
    ///
    /// - Parameter endsSlice: true for work that the slice doesn't measure
    func add(for project: String, endsSlice: Bool = false, _ run: @escaping @Sendable () -> Void) {
        guard let ticket = turns.enter(project, cost: 1) else { return eventLoop.execute(run) }
        waiting[ticket] = (endsSlice, run)
        if !exchange(&isScheduled, with: true) { serveAfterPoll() }
    }

    /// Runs all work now.
    func flush() {
        for ticket in turns.removeAll() { waiting.removeValue(forKey: ticket)?.run() }
    }

    /// NIO reads its sockets only when no task is due, and a short timer would become due while other tasks run. So the
    /// timer starts once a task has found none ahead of it.
    private func serveAfterPoll(attemptsLeft: Int = 8) {
        let queued = eventLoop.now
        eventLoop.execute { [self] in
            if attemptsLeft > 0, eventLoop.now - queued > .microseconds(5) {
                return serveAfterPoll(attemptsLeft: attemptsLeft - 1)
            }
            // The last hop lets the new requests reach the log first.
            eventLoop.scheduleTask(in: .microseconds(15)) { self.eventLoop.execute { self.serve() } }
        }
    }

    private func serve() {
        slice.renew()
        for _ in 0..<turns.count {
            guard let next = takeNext() else { break }
            next.run()
            if next.endsSlice || slice.isUsedUp { break }
        }
        if isEmpty { isScheduled = false } else { serveAfterPoll() }
    }

    private func takeNext() -> (endsSlice: Bool, run: @Sendable () -> Void)? {
        while !turns.isEmpty {
            if let ticket = turns.next() { return waiting.removeValue(forKey: ticket) }
            turns.beginTurn()
        }
        return nil
    }
}
