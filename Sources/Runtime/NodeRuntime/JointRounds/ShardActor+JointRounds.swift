internal import Leaderboards
import NodeCalls
internal import ShardEngine
internal import Telemetry

/// A shard, as a `JointRound` calls it on its event loop. Unlike `assumeIsolated`, these calls don't allocate.
protocol VisitedShard: AnyObject {
    func hold(_ visit: JointVisit, in round: JointRound)
    func run(_ visit: JointVisit, in round: JointRound)
}

extension ShardActor: @preconcurrency VisitedShard {
    /// The first visit.
    func hold(_ visit: JointVisit, in round: JointRound) {
        let isReadable = !state.isReloading && state.failure == nil
        let isWritable = (try? admitWrite()) != nil
        let hasRoom = round.admitsRecord(of: commits.openByteCount)
        for item in visit.items {
            let part = item.part
            if !(part.isChanging ? isWritable : isReadable) {
                visit.declined.append(item.entry)
            } else if !hasRoom || mustWait(item) {
                visit.delayed.append(item)
            } else if part.canRun(on: shard, hasBlockedClients: !waiting.isEmpty) {
                shard.holds.take(project: part.project)
            } else {
                visit.declined.append(item.entry)
            }
        }
    }

    private func mustWait(_ item: JointVisit.Item) -> Bool {
        let part = item.part
        guard item.hadTurn || turns.admits(part.project, cost: part.cost) else { return true }
        if shard.holds.hasKeys, part.touches({ shard.holds.has($0) }) { return true }
        return !part.missing(in: shard).isEmpty
    }

    /// The second visit. Other shards may have run their parts already, so it waits rather than fails if it can.
    func run(_ visit: JointVisit, in round: JointRound) {
        if visit.items.isEmpty { return leave(round) }
        let isChanging = visit.items.contains { $0.part.isChanging }
        if let error = interruption(isChanging: isChanging) { return fail(visit, in: round, error) }
        let missing = shard.hasStored ? visit.items.flatMap { $0.part.missing(in: shard) } : []
        guard missing.isEmpty, commits.openByteCount < environment.configuration.pendingBytesMax else {
            let isStarted = environment.inBackground { [self] in await run(visit, in: round, after: missing) }
            return isStarted ? () : fail(visit, in: round, .stopping)
        }
        let number = runParts(of: visit)
        for item in visit.items {
            if mayAnswer(after: number) {
                item.part.finish(.success(tail.position ?? .start))
            } else {
                answer(.work(item.part), after: number)
            }
        }
        leave(round)
    }

    /// What has happened since the first visit that keeps the parts from running.
    private func interruption(isChanging: Bool) -> ServiceError? {
        if let error = state.failure ?? state.reloading { return error }
        if isChanging, !state.isServing { return state.isStopping ? .stopping : .noSpace }
        return shard.holds.hasProjects ? nil : .unavailable("shard \(id) was reloaded", retryAfter: 1)
    }

    /// Returns the record that the answers depend on.
    private func runParts(of visit: JointVisit) -> UInt64 {
        shard.holds.releaseProjects()
        return step { record in
            if let tie = visit.tie {
                precondition(self.tie == nil)
                self.tie = tie
                shard.noteTie(tie.number, into: &record)
            }
            for item in visit.items {
                let timer = OperationTimer()
                item.part.run(ShardStep(shard: shard, seed: nextSeed(), waiting: nil), into: &record)
                timer.end("Redis transaction", project: item.part.project)
                if !waiting.isEmpty { waiting.serve(shard, into: &record) }
            }
        }
    }

    /// A key was evicted, or the open record has filled, since the first visit.
    private func run(_ visit: JointVisit, in round: JointRound, after missing: [MissingPiece]) async {
        do throws(ServiceError) {
            if missing.isEmpty { _ = try await durable(commits.newest) } else { try await load(missing) }
        } catch {
            return fail(visit, in: round, error)
        }
        run(visit, in: round)
    }

    private func fail(_ visit: JointVisit, in round: JointRound, _ error: ServiceError) {
        visit.tie?.abandon(error)
        for item in visit.items { item.part.finish(.failure(error)) }
        leave(round)
    }

    private func leave(_ round: JointRound) {
        if shard.holds.hasProjects {
            shard.holds.releaseProjects()
            // Blocked clients weren't served while their keys were held.
            if !waiting.isEmpty, (try? admitWrite()) != nil { _ = step { _ in } }
        }
        if !parking.isEmpty { resumeParked() }
        round.visitEnded()
    }
}
