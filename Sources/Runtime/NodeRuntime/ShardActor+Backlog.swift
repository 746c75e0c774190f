internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardEngine

/// Pipelined writes that wait for room in a record. Refusing them would leave holes in their pipelines.
struct WriteBacklog {
    /// Cheaper work passes the backlog for as long as the record admits writes.
    static let costMin = 16
    static let bounds = FairQueue.Bounds(quantum: 512, countMax: 4096)

    private var turns = FairQueue(bounds)
    private var waiting: [FairQueue.Ticket: (work: any ShardWork, place: ShardPlace)] = [:]

    var isEmpty: Bool { turns.isEmpty }

    /// False if too much is waiting.
    mutating func add(_ work: any ShardWork, at place: ShardPlace) -> Bool {
        guard let ticket = turns.enter(work.project, cost: work.cost) else { return false }
        waiting[ticket] = (work, place)
        return true
    }

    /// Projects take turns.
    mutating func next() -> (work: any ShardWork, place: ShardPlace)? {
        while !turns.isEmpty {
            if let ticket = turns.next() { return waiting.removeValue(forKey: ticket) }
            turns.beginTurn()
        }
        return nil
    }
}

// Invariant: while there is a backlog, `drainBacklog` is running or waits for a record.
extension ShardActor {
    /// Long pipelines leave the rest of a record to other writes.
    private var pipelinedBytesMax: Int { environment.configuration.pendingBytesMax / 2 }

    func mustWaitForRoom(_ work: any ShardWork) -> Bool {
        guard backlog != nil || commits.openByteCount >= pipelinedBytesMax else { return false }
        guard work.pipelinedCount > 0, role == .owner, state.isSteady, !isLogSilent else { return false }
        return work.cost >= WriteBacklog.costMin || commits.openByteCount >= environment.configuration.pendingBytesMax
    }

    func waitForRoom(_ work: any ShardWork, at place: ShardPlace) {
        if backlog == nil {
            backlog = WriteBacklog()
            scheduleDrain()
        }
        if backlog?.add(work, at: place) != true { work.finish(.failure(.overloaded(retryAfter: 1))) }
    }

    private func scheduleDrain() {
        answer(.call { result in self.assumeIsolated { $0.drainBacklog(after: result) } }, after: commits.open)
    }

    /// After a failure, all work is attempted and gets an error of its own, because none of it was in that record.
    private func drainBacklog(after result: Result<LogPosition, ServiceError>) {
        var limit = min(commits.openByteCount + pipelinedBytesMax, environment.configuration.pendingBytesMax)
        if case .failure = result { limit = .max }
        while commits.openByteCount < limit, let (work, place) = backlog?.next() {
            attempt(work, at: place, mayWaitForRoom: false)
        }
        if backlog?.isEmpty == false { scheduleDrain() } else { backlog = nil }
    }
}
