internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardEngine

// Work of blocked clients, which wait for entries. `step` serves it in the record of the command that made the entries,
// so that no other command comes between. Otherwise the work ends without entries, whichever happens first on the
// shard's event loop.
extension ShardActor {
    nonisolated func wait(_ work: any WaitingWork) {
        if eventLoop.inEventLoop { return assumeIsolated { $0.arrive(work) } }
        eventLoop.execute { self.assumeIsolated { $0.arrive(work) } }
    }

    nonisolated func endWait(of work: any WaitingWork) {
        if eventLoop.inEventLoop { return assumeIsolated { $0.end(work) } }
        eventLoop.execute { self.assumeIsolated { $0.end(work) } }
    }

    func takeOrEnter(_ work: any WaitingWork) {
        do throws(ServiceError) {
            if work.isGivenUp { throw .stopping }
            try admitWrite()
            try admitWaiter(of: work.keys.first?.project ?? "")
            for key in work.keys { try expect(key) }
        } catch {
            return work.finish(.failure(error))
        }
        if work.keys.contains(where: { shard.holds.bars($0) }) { return park(.waitingWork(work)) }
        let missing = work.keys.flatMap { shard.missing(for: $0) }
        guard missing.isEmpty else { return load(missing, for: work) }
        // Clients that the last record had no room for came first.
        if waiting.isPutOff { return enter(work) }
        var hasTaken = false
        let number = step { record in
            let now = record.time
            guard
                let key = work.keys.first(where: {
                    shard.keyspace.hasEntries($0, at: now) || shard.values.value($0, at: now) != nil
                })
            else { return }
            work.take(from: key, on: shard, into: &record)
            hasTaken = true
        }
        if hasTaken { answer(work, after: number) } else { enter(work) }
    }

    private func load(_ missing: [MissingPiece], for work: any WaitingWork) {
        let isStarted = environment.inBackground { [self] in await loadAndTake(missing, for: work) }
        if !isStarted { work.finish(.failure(.stopping)) }
    }

    private func loadAndTake(_ missing: [MissingPiece], for work: any WaitingWork) async {
        do throws(ServiceError) {
            try await load(missing)
        } catch {
            return work.finish(.failure(error))
        }
        takeOrEnter(work)
    }

    private func enter(_ work: any WaitingWork) {
        waiting.enter(work, shard)
        guard let deadline = work.deadline else { return }
        let timer = eventLoop.scheduleTask(deadline: deadline) { self.assumeIsolated { $0.timeIsOver(for: work) } }
        waiting.set(timer, of: work)
    }

    // MARK: The end of a wait

    private func timeIsOver(for work: any WaitingWork) {
        guard waiting.leave(work) else { return }
        // That there were no entries may be news that isn't durable yet.
        answer(work, after: fresh(commits.newest))
    }

    private func end(_ work: any WaitingWork) {
        if waiting.leave(work) { work.finish(.failure(.stopping)) }
    }

    /// Ends all waits with an error.
    func endWaiting(_ error: ServiceError) {
        if waiting.isEmpty { return }
        for work in waiting.removeAll() { work.finish(.failure(error)) }
    }

    private func answer(_ work: any WaitingWork, after record: UInt64) {
        if mayAnswer(after: record) { return work.finish(.success(())) }
        answer(.waitingWork(work), after: record)
    }

    /// Answers the clients that were served.
    func answerServed(after record: UInt64) {
        let served = waiting.takeServed()
        guard mayAnswer(after: record) else {
            for work in served { answer(.waitingWork(work), after: record) }
            return
        }
        // An answer may bring the next command, which must not come in the middle of a step.
        eventLoop.execute { for work in served { work.finish(.success(())) } }
    }

    /// Serves the clients that the last record had no room for.
    func servePutOff() {
        if waiting.isPutOff, overflow == nil { _ = step { _ in } }
    }
}
