import ControlPlane
import NodeCalls
import ShardModel

/// An erasure is recorded, stops the player's writes, sweeps the project, and then admits writes again.
extension LeaderboardActions {
    /// How often one call starts again because a shard has lost its fence.
    private static let sweepCountMax = 3

    /// Finishes the erasures of a project whose node or client has given up.
    package func finishErasures(in project: String) async throws {
        while var erasure = try await service.perform(
            .takeOver, PendingErasure(attempt: clock.randomNumber()), in: project)
        {
            let principal = Principal(finishing: erasure, in: project)
            do {
                while try await advance(&erasure, by: principal).last != nil {}
            } catch {
                // Lets a client repeat it at once. If this fails too, the lease expires.
                erasure.isTakenOver = false
                _ = try? await service.perform(.save, erasure, in: project)
                throw error
            }
        }
    }

    /// Begins an erasure, or continues it where its record says. Precondition: the principal is authorized.
    func eraseFenced(_ user: [UInt8], _ kind: ErasureKind, after last: String?, by principal: Principal) async throws
        -> Erasure
    {
        var new = PendingErasure(attempt: clock.randomNumber())
        (new.user, new.kind) = (user, kind)
        (new.tenant, new.actor, new.requestID) = (principal.tenant.text, principal.actor, principal.requestID)
        if var erasure = try await service.perform(last == nil ? .begin : .resume, new, in: principal.project.text) {
            return try await advance(&erasure, by: principal)
        }
        // It was finished while the client paused.
        return try await eraseNext(user, kind, after: last, by: principal)
    }

    /// Sweeps the next page, and renews the lease meanwhile.
    private func advance(_ erasure: inout PendingErasure, by principal: Principal) async throws -> Erasure {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { [erasure] in
                while (try? await clock.sleep(for: PendingErasure.lease / 4)) != nil {
                    _ = try? await service.perform(.renew, erasure, in: principal.project.text)
                }
            }
            defer { group.cancelAll() }
            return try await sweepPage(of: &erasure, by: principal)
        }
    }

    private func sweepPage(of erasure: inout PendingErasure, by principal: Principal) async throws -> Erasure {
        let (user, project) = (erasure.user, principal.project.text)
        var count = 0
        for _ in 0..<Self.sweepCountMax {
            if erasure.last == nil { try await service.raiseFences(for: user, in: project) }
            var page = try await eraseNext(user, erasure.kind, after: erasure.last, by: principal)
            count += page.leaderboardCount
            (page.leaderboardCount, erasure.last) = (count, page.last)
            var isDone = false
            if page.last == nil {
                let account = try await accounts(of: principal).state(of: String(decoding: user, as: UTF8.self))
                isDone = try await service.liftFences(for: user, in: project, generation: account.generation)
            }
            try await service.perform(isDone ? .finish : .save, erasure, in: project)
            if isDone || page.last != nil { return page }
        }
        throw ServiceError.unavailable("shards keep moving during the erasure", retryAfter: 5)
    }
}
