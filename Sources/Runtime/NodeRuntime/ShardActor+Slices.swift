internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import ShardEngine
internal import Telemetry

// Bulk work pauses when its time slice ends, and waits for its record like any other work. It continues only while that
// record is open, so all its slices become durable or fail together. Otherwise it finishes with what it has done.
extension ShardActor {
    /// Lets the event loop serve requests between two pieces of a long task, which `Task.yield` doesn't.
    func giveWay(for project: String = "") async {
        await withCheckedContinuation { continuation in
            bulkQueue.add(for: project, endsSlice: true) { continuation.resume() }
        }
    }

    /// Attempts work whose turn in this shard has come.
    @inline(__always)
    func start(_ work: any ShardWork, at place: ShardPlace) {
        guard work.isBulk, !bulkQueue.hasTime, state.isServing else { return attempt(work, at: place) }
        bulkQueue.add(for: work.project) { self.assumeIsolated { $0.attempt(work, at: place) } }
    }

    /// Returns the record that the answer depends on.
    ///
    /// - Parameter isWaiting: whether the work waits for the open record already
    func runSlice(of work: any ShardWork, at place: ShardPlace, isWaiting: Bool = false) -> UInt64 {
        let (slice, waiting) = (bulkQueue.slice, waiting.isEmpty ? nil : waiting)
        slice.begin()
        let number = step(in: slice) { record in
            work.run(ShardStep(shard: shard, seed: nextSeed(), waiting: waiting, slice: slice), into: &record)
        }
        slice.end()
        guard slice.isPaused, number == commits.open else { return number }
        let continues = work.isChanging && (isWaiting || !mayAnswer(after: number))
        // The record stays open for a lone writer, who would otherwise wait for a sync after each slice.
        if !continues || !bulkQueue.isEmpty || commits.waiters.count > (isWaiting ? 1 : 0) { wake() }
        if continues {
            bulkQueue.add(for: work.project) { self.assumeIsolated { $0.resume(work, at: place, in: number) } }
        }
        return number
    }

    private func resume(_ work: any ShardWork, at place: ShardPlace, in record: UInt64) {
        guard commits.open == record, commits.hasRecord else { return }
        guard commits.waiters.contains(where: { $0.isFor(work) }), mayResume(work, at: place) else { return wake() }
        StepInFlight.begin(project: work.project)
        let timer = OperationTimer()
        if runSlice(of: work, at: place, isWaiting: true) != record { wake() }
        timer.end(work.operation, project: work.project)
        StepInFlight.end()
        chargeExtraCost(of: work)
        guard overflow != nil else { return }
        commits.remove(work)
        work.finish(.failure(.outcomeUnknown("shard \(id) is being reloaded")))
    }

    /// Whatever would delay or refuse new work is left to the next `attempt`.
    private func mayResume(_ work: any ShardWork, at place: ShardPlace) -> Bool {
        do throws(ServiceError) {
            try admitWrite()
            try expect(place, of: work.project) { work.touches($0) }
        } catch {
            return false
        }
        return backlog == nil && commits.openByteCount < bulkBytesMax && shard.holds.isEmpty
            && !environment.quotas.isAnnouncing(work.project) && missingPieces(for: work).isEmpty
    }
}
