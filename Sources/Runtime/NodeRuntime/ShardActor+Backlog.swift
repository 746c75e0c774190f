internal import ClusterTopology
internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardEngine

/// Writes that wait for room in a record. Projects take turns, so one that fills the records can't keep the others out.
struct WriteBacklog {
    enum Write {
        case work(any ShardWork, ShardPlace)
        /// Gets the length up to which the backlog may fill the open record.
        case task(CheckedContinuation<Int?, Never>)
    }

    struct Size {
        /// In commands, or in 64 bytes if that is more.
        let cost: Int
        /// See `ShardWork.refusableByteCount`.
        let refusableByteCount: Int

        init(cost: Int, refusableByteCount: Int = 0) {
            (self.cost, self.refusableByteCount) = (max(cost, refusableByteCount / 64), refusableByteCount)
        }
    }

    /// Cheaper writes pass the backlog until the record is nearly full.
    static let costMin = 16
    static let bounds = FairQueue.Bounds(quantum: 512, countMax: 4096)
    /// This many writes of a project may wait, whatever their size.
    static let countMin = 32

    /// Limits each project's refusable bytes.
    private let byteCountMax: Int
    private var bytes = FairShare<String>(capacity: .max)
    private var turns = FairQueue(bounds)
    private var waiting: [FairQueue.Ticket: (write: Write, project: String, byteCount: Int)] = [:]

    init(byteCountMax: Int) { self.byteCountMax = byteCountMax }

    var isEmpty: Bool { turns.isEmpty }

    /// False if too much of the project is waiting.
    mutating func add(_ write: Write, of project: String, _ size: Size) -> Bool {
        let byteCount = min(size.refusableByteCount, byteCountMax / Self.countMin)
        guard bytes[project] + byteCount <= byteCountMax, let ticket = turns.enter(project, cost: size.cost) else {
            return false
        }
        bytes.charge(byteCount, to: project)
        waiting[ticket] = (write, project, byteCount)
        return true
    }

    mutating func next() -> Write? {
        while !turns.isEmpty {
            if let ticket = turns.next(), let next = waiting.removeValue(forKey: ticket) {
                bytes.release(next.byteCount, of: next.project)
                return next.write
            }
            turns.beginTurn()
        }
        return nil
    }
}

// Invariant: while there is a backlog, `drainBacklog` is running, or waits for a record, for a time slice or for a task
// that it has resumed.
extension ShardActor {
    /// Large writes leave the rest of a record to small ones.
    var bulkBytesMax: Int { environment.configuration.pendingBytesMax / 2 }

    /// A crossing doesn't wait, since its holds would lapse.
    func mustWaitForRoom(_ work: any ShardWork) -> Bool {
        mustWaitForRoom(cost: work.size.cost) && work.holder == nil
    }

    @inline(__always)
    private func mustWaitForRoom(cost: @autoclosure () -> Int) -> Bool {
        guard backlog != nil || commits.openByteCount >= bulkBytesMax else { return false }
        guard role == .owner, state.isSteady, !isLogSilent else { return false }
        // The last eighth is for the backlog, for crossings and for the node's own writes.
        return cost() >= WriteBacklog.costMin
            || commits.openByteCount >= environment.configuration.pendingBytesMax / 8 * 7
    }

    func waitForRoom(_ work: any ShardWork, at place: ShardPlace) {
        if !putOff(.work(work, place), of: work.project, work.size) {
            work.finish(.failure(.overloaded(retryAfter: 1)))
        }
    }

    /// Returns when it is the project's turn to write to the open record.
    func awaitRoom(for project: String, _ size: WriteBacklog.Size = .init(cost: 1)) async throws(ServiceError) {
        while mustWaitForRoom(cost: size.cost) {
            let limit: Int? = await withCheckedContinuation { continuation in
                if !putOff(.task(continuation), of: project, size) { continuation.resume(returning: nil) }
            }
            guard let limit else { throw .overloaded(retryAfter: 1) }
            // Runs after the caller's step.
            eventLoop.execute { self.assumeIsolated { $0.drainBacklog(upTo: limit) } }
            if limit == .max || commits.openByteCount < environment.configuration.pendingBytesMax { return }
        }
    }

    private func putOff(_ write: WriteBacklog.Write, of project: String, _ size: WriteBacklog.Size) -> Bool {
        if backlog == nil {
            backlog = WriteBacklog(byteCountMax: environment.configuration.pendingBytesMax)
            scheduleDrain()
        }
        return backlog?.add(write, of: project, size) == true
    }

    private func scheduleDrain() {
        answer(.call { result in self.assumeIsolated { $0.drainBacklog(after: result) } }, after: commits.open)
    }

    /// After a failure, all writes are attempted and get errors of their own, because none of them was in that record.
    private func drainBacklog(after result: Result<LogPosition, ServiceError>) {
        if case .failure = result { return drainBacklog(upTo: .max) }
        drainBacklog(upTo: min(commits.openByteCount + bulkBytesMax, environment.configuration.pendingBytesMax))
    }

    private func drainBacklog(upTo limit: Int) {
        while commits.openByteCount < limit, let write = backlog?.next() {
            switch write {
            case .work(let work, let place):
                let (isBulk, project) = (work.isBulk, work.project)
                attempt(work, at: place, mayWaitForRoom: false)
                if isBulk, limit != .max, state.isServing, !bulkQueue.hasTime, backlog?.isEmpty == false {
                    return bulkQueue.add(for: project) { self.assumeIsolated { $0.resumeDrain(upTo: limit) } }
                }
            case .task(let continuation): return continuation.resume(returning: limit)
            }
        }
        if backlog?.isEmpty == false { scheduleDrain() } else { backlog = nil }
    }

    /// Another record may be open by now, which must keep its room for small writes.
    private func resumeDrain(upTo limit: Int) { drainBacklog(upTo: min(limit, commits.openByteCount + bulkBytesMax)) }
}

extension ShardWork {
    fileprivate var size: WriteBacklog.Size { WriteBacklog.Size(cost: cost, refusableByteCount: refusableByteCount) }
}
