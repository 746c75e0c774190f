internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardEngine

// A shard takes each command at once or in its project's turn, as `FairQueue` decides.
extension ShardActor {
    /// A command that waits for its turn.
    enum Arrival {
        case work(any ShardWork, ShardPlace)
        case waitingWork(any WaitingWork)
        /// A command or question of a task.
        case task(CheckedContinuation<Void, Never>)
    }

    func arrive(_ work: any ShardWork, at place: ShardPlace) {
        let (project, cost) = (work.project, work.cost)
        if currentPause()?.project != project, turns.admits(project, cost: cost) { return start(work, at: place) }
        if !put(.work(work, place), of: project, cost: cost) { work.finish(.failure(.overloaded(retryAfter: 1))) }
    }

    func arrive(_ work: any WaitingWork) {
        let project = work.keys.first?.project ?? ""
        if turns.admits(project, cost: 1) { return takeOrEnter(work) }
        if !put(.waitingWork(work), of: project, cost: 1) { work.finish(.failure(.overloaded(retryAfter: 1))) }
    }

    /// Waits for the turn of a project.
    func turn(of project: String, cost: Int = 1) async throws(ServiceError) {
        if turns.admits(project, cost: cost) { return }
        guard let ticket = turns.enter(project, cost: cost) else { throw .overloaded(retryAfter: 1) }
        await withCheckedContinuation { put(.task($0), as: ticket) }
    }

    /// False if too many commands wait already.
    private func put(_ arrival: Arrival, of project: String, cost: Int) -> Bool {
        guard let ticket = turns.enter(project, cost: cost) else { return false }
        put(arrival, as: ticket)
        return true
    }

    private func put(_ arrival: Arrival, as ticket: FairQueue.Ticket) {
        arrivals[ticket] = arrival
        scheduleTurn()
    }

    /// The next turn comes when the event loop has taken everything that has arrived. Tasks that are due at once run
    /// before that, so this one is due a moment later.
    private func scheduleTurn() {
        if isTurnScheduled { return }
        isTurnScheduled = true
        eventLoop.scheduleTask(deadline: currentPause()?.end ?? eventLoop.now + .microseconds(5)) {
            self.assumeIsolated { $0.takeTurn() }
        }
    }

    @inline(__always)
    private func currentPause() -> LoopPause? {
        guard let pause = committer.pause else { return nil }
        if pause.end <= eventLoop.now { committer.pause = nil }
        return committer.pause
    }

    private func takeTurn() {
        isTurnScheduled = false
        if currentPause() != nil { return scheduleTurn() }
        turns.beginTurn()
        while let ticket = turns.next() { take(ticket) }
        if !turns.isEmpty { scheduleTurn() }
    }

    /// Ends all waiting, because the shard is about to stop or has failed.
    func endTurns() {
        for ticket in turns.removeAll() { take(ticket) }
        bulkQueue.flush()
    }

    private func take(_ ticket: FairQueue.Ticket) {
        guard let arrival = arrivals.removeValue(forKey: ticket) else { return }
        if case .work(let work, let place) = arrival { start(work, at: place) } else { take(arrival) }
    }

    func take(_ arrival: Arrival) {
        switch arrival {
        case .work(let work, let place): attempt(work, at: place)
        case .waitingWork(let work): takeOrEnter(work)
        case .task(let continuation): continuation.resume()
        }
    }
}

/// After a long script, an event loop's queued work and the project's new work wait for a tenth of its time.
///
/// The loop reads its sockets only when no task is due. Without a pause, a row of such scripts would let leases expire.
struct LoopPause {
    /// About 10 ms.
    static let costMin = 10_000

    let project: String
    let end: NIODeadline

    init(after cost: Int, of project: String, at now: NIODeadline) {
        self.project = project
        end = now + .microseconds(Int64(cost / 10))
    }
}

extension NodeConfiguration {
    var turns: FairQueue.Bounds {
        FairQueue.Bounds(quantum: turnQuantum, countMax: queuedMax)
    }
}
