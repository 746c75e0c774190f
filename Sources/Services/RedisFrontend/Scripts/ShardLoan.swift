internal import Dispatch
internal import Glibc
internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import Synchronization

/// One short step in which a shard's event loop stands still, and another thread uses the shard.
///
/// The loop takes the shard back when the time is up, and rolls back all changes unless the thread has kept them.
/// Sendable because the semaphores and the lock order all access.
final class ShardLoan: ShardWork, @unchecked Sendable {
    /// Valid while `run` waits.
    private struct Access: @unchecked Sendable {
        let shard: Shard
        let record: UnsafeMutablePointer<RecordBuilder>
    }

    let holder: UInt64?
    let isChanging: Bool
    /// Set during `use`, to keep the changes.
    var isKept = false

    private let keys: [LeaderboardKey]
    private let access = Mutex<Access?>(nil)
    /// Signalled when the shard is lent, and when the step has finished or failed.
    private let toThread = DispatchSemaphore(value: 0)
    /// Signalled after the first use, and at the end.
    private let toLoop = DispatchSemaphore(value: 0)
    private let clock = ThreadClock()
    private var isUsed = false
    private var failure: ServiceError?
    private var duration = Duration.zero

    /// Blocks until the shard is lent with the keys free and in memory. The caller must then call `use` at once.
    init(of keys: [LeaderboardKey], to holder: UInt64, changing: Bool, _ service: any SortedSetService)
        throws(ServiceError)
    {
        (self.keys, self.holder, isChanging) = (keys, holder, changing)
        service.enqueue(self, at: try service.place(ofAll: keys))
        toThread.wait()
        if let failure { throw failure }
    }

    /// False if the time is up, which it never is for the first call.
    func use(_ body: (Shard, inout RecordBuilder) -> Void) -> Bool {
        defer { if !exchange(&isUsed, with: true) { toLoop.signal() } }
        return access.withLock { access in
            if let access { body(access.shard, &access.record.pointee) }
            return access != nil
        }
    }

    /// Blocks until kept changes are durable. Otherwise leaves the loop to others for as long as it stood still.
    func end() throws(ServiceError) {
        toLoop.signal()
        toThread.wait()
        if let failure { throw failure }
        if !isKept { _ = toThread.wait(for: duration) }
    }

    // MARK: On the event loop

    var project: String { keys[0].project }
    var operation: String { "Redis script" }
    var cost: Int { keys.count }
    var isForOwner: Bool { true }
    var waitsForLog: Bool { isKept }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { keys.contains(where: isMeant) }
    func missing(in shard: Shard) -> [MissingPiece] { keys.flatMap { shard.missing(for: $0) } }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        let start = ThreadClock().now + clock.now
        step.shard.withSavepoint(of: project, &record) { record in
            withUnsafeMutablePointer(to: &record) { record in
                let lent = Access(shard: step.shard, record: record)
                access.withLock { $0 = lent }
                waitForThread()
                access.withLock { $0 = nil }
            }
            return isKept
        }
        duration = ThreadClock().now + clock.now - start
    }

    /// Counts the thread's CPU time, so that a busy machine doesn't make it repeat its writes more often.
    private func waitForThread() {
        let start = clock.now
        toThread.signal()
        toLoop.wait()
        // The first use repeats earlier writes. The longer that takes, the less often it should happen.
        let resumed = clock.now
        let end = resumed + min(.milliseconds(2) + (resumed - start) * 3, .milliseconds(40))
        while clock.now < end, !toLoop.wait(for: .milliseconds(1)) {}
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure(let error) = result { failure = error }
        toThread.signal()
    }
}

/// The CPU time of the thread that created it. Any thread can read it.
struct ThreadClock {
    private var id = clockid_t()

    init() { pthread_getcpuclockid(pthread_self(), &id) }

    var now: Duration {
        withUnsafeTemporaryAllocation(of: timespec.self, capacity: 1) { time in
            clock_gettime(id, time.baseAddress!)
            return Duration(time[0])
        }
    }
}

extension DispatchSemaphore {
    /// False after a timeout.
    fileprivate func wait(for time: Duration) -> Bool { wait(timeout: .now() + time / .seconds(1)) == .success }
}
