internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine
internal import ShardModel

// Answers from this node's memory, for clients that accept old data.
extension ShardActor {
    /// The greatest possible age of this node's content: how long ago it had everything that was acknowledged. Nil if
    /// unknown.
    ///
    /// An owner has everything while its lease lasts, since no other node can own the shard then. A follower has
    /// everything that the log had when its end was last asked for and then applied.
    var age: Duration? {
        role == .vacant ? nil : lease?.age(at: environment.clock.uptime())
    }

    /// The log was read up to the end that it had at a time, by `NodeClock.uptime`. The shard's last record was
    /// `number` then.
    func noteComplete(through number: UInt64, at time: Duration?) {
        guard let time, role == .follower, !state.isLent, tail.number >= number else { return }
        lease?.noteComplete(at: time)
    }

    /// Answers a question from memory if the client accepts its age, and otherwise as fresh as possible.
    func answer<Value: Sendable>(
        _ key: LeaderboardKey, _ board: BoardSelector, _ options: ReadOptions,
        parts: (Shard, Timestamp) -> [MissingPiece] = { _, _ in [] },
        _ body: (Shard, Timestamp) throws(Refusal) -> Value
    ) async throws(ServiceError) -> Positioned<Value> {
        if let bound = options.ageMax, let old = try await old(key, board, within: bound, parts: parts, body) {
            return old
        }
        do {
            while true {
                let now = try await prepareRead(key, board, parts: parts)
                let patience = options.ageMaxOnError == nil ? nil : Self.logPatience
                let answer = try await read(key, relaxed: options.relaxed, patience) { shard throws(Refusal) in
                    try body(shard, now)
                }
                if let answer { return answer }
            }
        } catch {
            if case .refused = error { throw error }
            // A node that isn't the owner says so first: the owner may have an answer.
            guard let bound = options.ageMaxOnError, !error.isRouted,
                let old = try await old(key, board, within: bound, parts: parts, body)
            else { throw error }
            return old
        }
    }

    /// How long an owner whose lease is over waits for the log, if there is an older answer.
    private static var logPatience: Duration { .seconds(1) }

    /// Answers from memory as it is. Nil if that is too old, or if the leaderboard isn't there: the owner may know
    /// better.
    func old<Value: Sendable>(
        _ key: LeaderboardKey, _ board: BoardSelector, within bound: Duration,
        parts: (Shard, Timestamp) -> [MissingPiece] = { _, _ in [] },
        _ body: (Shard, Timestamp) throws(Refusal) -> Value
    ) async throws(ServiceError) -> Positioned<Value>? {
        while let age = age ?? (role == .follower ? ReadOptions.anyAge : nil), age <= bound, isReadable(key) {
            if state.isLent {
                try await waitForReturn(for: key.project)
                continue
            }
            do throws(ServiceError) { try expect(key) } catch { return nil }
            let now = currentTime
            var missing = shard.missing(for: key, board, now: now)
            if missing.isEmpty { missing = parts(shard, now) }
            if !missing.isEmpty {
                guard try await bring(missing, for: key.project) else { return nil }
                continue
            }
            do {
                var answer = Positioned(try body(shard, now), at: tail.position ?? .start)
                answer.age = age
                return answer
            } catch {
                return nil
            }
        }
        return nil
    }

    /// Whether nothing that memory has of a leaderboard can still be lost, and the usual answer costs more.
    private func isReadable(_ key: LeaderboardKey) -> Bool {
        guard isReadableAtAll else { return false }
        if role == .follower { return true }
        return lastChange(of: key) <= commits.durable
    }

    private var isReadableAtAll: Bool {
        if state.failure != nil { return false }
        guard let lease else { return false }
        // Within the lease, an owner's usual answer costs no more.
        return !state.isReloading && (role == .follower || !lease.isValid(at: environment.clock.uptime()))
    }

    private func admitLentWaiter(of project: String) throws(ServiceError) {
        lentShares.capacity = environment.configuration.waitersMax
        guard lentShares.take(for: project) else { throw .overloaded(retryAfter: 1) }
    }

    func waitForReturn(for project: String) async throws(ServiceError) {
        try admitLentWaiter(of: project)
        defer { lentShares.release(of: project) }
        await waitUntilReturned()
    }

    /// Loads pieces into memory. False if they can't be read; the owner deals with that.
    func bring(_ pieces: [MissingPiece], for project: String) async throws(ServiceError) -> Bool {
        guard role == .follower else {
            try await load(pieces)
            return true
        }
        try admitLentWaiter(of: project)
        defer { lentShares.release(of: project) }
        // The thread that applies records also loads pieces.
        await borrow()
        defer { endLending() }
        for piece in pieces where role == .follower && shard.isMissing(piece) {
            do throws(PieceTrouble) {
                try await loadNow(piece)
            } catch {
                if case .damaged(let error) = error {
                    environment.logger.error("checkpoint of shard \(id) is damaged: \(error)")
                }
                return false
            }
        }
        return true
    }
}

// Work of clients that accept old data.
extension ShardActor {
    /// True if the work is answered from memory, or will be tried again.
    func attemptFromMemory(_ work: any ShardWork, at place: ShardPlace) -> Bool {
        guard !work.isChanging, let bound = work.ageMax, let age, age <= bound,
            isReadableAtAll, role == .follower || commits.newest <= commits.durable
        else { return false }
        let missing = state.isLent ? [] : work.missing(in: shard)
        guard !state.isLent, missing.isEmpty else {
            return environment.inBackground { [self] in await prepare(missing, then: work, at: place) }
        }
        do throws(ServiceError) { try expect(place, of: work.project, touching: work.touches) } catch { return false }
        read(work)
        work.finish(.success(tail.position ?? .start))
        return true
    }

    private func prepare(_ missing: [MissingPiece], then work: any ShardWork, at place: ShardPlace) async {
        do throws(ServiceError) {
            if missing.isEmpty {
                try await waitForReturn(for: work.project)
            } else if try await !bring(missing, for: work.project) {
                throw moved
            }
        } catch {
            return work.finish(.failure(error))
        }
        attempt(work, at: place)
    }
}
