internal import Glibc
internal import NIOCore
internal import Synchronization

/// Observes event loops and the cooperative pool from outside, so that requests pay nothing for it.
///
/// An event loop stands still while it doesn't run a heartbeat. That can't find one spinning task, since another thread
/// of the pool would run the heartbeat. So each thread of the pool is asked which task it runs.
struct Patrol {
    enum Place: Hashable {
        case loop(Int)
        case worker(Int32)
    }

    private let loops: [(loop: any EventLoop, heartbeat: Heartbeat)]
    private let pool = Heartbeat()
    private var standstills: [Place: Standstill] = [:]
    private var roundCount = 0
    /// As of the last round that wasn't quiet.
    private var threads: [ProcessThread] = []
    private var processorMicroseconds = 0

    /// Sleeping workers are nearly always idle, so they are woken only once in this many rounds.
    private static let sleeperRounds = 8
    /// A process that has used less processor time since the last round is idle. A thread that spins with so little is
    /// still found, in a round for sleepers.
    private static let quietMicroseconds = 50_000

    init(_ loops: [any EventLoop]) { self.loops = loops.map { ($0, Heartbeat()) } }

    mutating func forget() { standstills = [:] }

    /// Observes all threads once. Returns those that have stood still for `limit`.
    mutating func round(limit: Duration) -> [Place: ProcessThread] {
        roundCount += 1
        let (isQuiet, earlier) = (checkQuiet(), standstills)
        if !isQuiet { threads = ProcessThread.all }
        var observed: [(Place, ProcessThread, work: UInt?)] = []
        for (index, (loop, heartbeat)) in loops.enumerated() {
            let beat = heartbeat.send { loop.execute($0) }
            let thread = threads.first { $0.id == beat.thread } ?? ProcessThread(id: beat.thread)
            observed.append((.loop(index), thread, beat.count))
        }
        let beat = pool.send { answer in Task.detached { answer() } }
        for thread in threads where !isQuiet && thread.isWorker && (beat.isPending || beat.thread != thread.id) {
            let last = earlier[.worker(thread.id)]?.work
            guard thread.isRunnable || last != nil || roundCount.isMultiple(of: Self.sleeperRounds) else { continue }
            observed.append((.worker(thread.id), thread, thread.task(last: last)))
        }
        forget()
        var stuck: [Place: ProcessThread] = [:]
        for (place, thread, work) in observed {
            var standstill = earlier[place] ?? Standstill()
            standstill.observe(work, isRunnable: thread.isRunnable, processorTime: thread.processorTime)
            standstills[place] = standstill
            if standstill.duration >= limit { stuck[place] = thread }
        }
        return stuck
    }

    /// Whether nothing suggests a stuck thread, so that this round can skip reading all threads from /proc.
    private mutating func checkQuiet() -> Bool {
        let before = exchange(&processorMicroseconds, with: clock())
        let hasBusyWorker = standstills.contains { place, standstill in
            if case .worker = place { standstill.work != nil } else { false }
        }
        return processorMicroseconds - before < Self.quietMicroseconds && !hasBusyWorker && !pool.isPending
            && !loops.contains { $0.heartbeat.isPending } && !roundCount.isMultiple(of: Self.sleeperRounds)
    }
}

/// A job that only notes where it ran. At most one is pending.
private final class Heartbeat: Sendable {
    struct State {
        var count: UInt = 0
        var thread: Int32 = 0
        var isPending = false
    }

    private let state = Mutex(State())

    var isPending: Bool { state.withLock { $0.isPending } }

    /// Returns the state before this call.
    func send(by schedule: (@escaping @Sendable () -> Void) -> Void) -> State {
        let before = state.withLock { state in
            defer { state.isPending = true }
            return state
        }
        if !before.isPending {
            schedule {
                let next = State(count: before.count + 1, thread: ProcessThread.currentID)
                self.state.withLock { $0 = next }
            }
        }
        return before
    }
}
