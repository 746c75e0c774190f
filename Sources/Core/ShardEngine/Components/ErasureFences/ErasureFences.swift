package import Leaderboards
package import ShardModel

/// Refuses the writes of players who are being erased (`docs/internals/players.md`).
///
/// Fences are in the owner's memory only. An erasure learns from `lift` whether one was lost, and then starts again.
package struct ErasureFences {
    struct Fence {
        var isRaised: Bool
        /// Once the fence is lifted, it refuses only tokens from before this generation of the account.
        var generation: Int
        var expiresAt: Timestamp
        /// Keys with this number or a higher one were created, renamed or stored after the fence was raised.
        var firstNumber = UInt32.max
    }

    struct State {
        fileprivate var projects: [String: [IDHash: Fence]] = [:]
        fileprivate var nextPruning = Timestamp(milliseconds: .min)
    }

    let shard: Shard

    /// For one project.
    static let fenceCountMax = 100_000
    /// In case two erasures of one player overtake each other, and neither is left to lift the fence.
    private static let raisedLifetime = Duration.seconds(6 * 3600)
    /// Outlasts the gateways' caches of accounts, and their retries of a write.
    static let liftedLifetime = Duration.seconds(30)

    private var state: State {
        get { shard.states.fences }
        nonmutating _modify { yield &shard.states.fences }
    }

    @inline(__always) var isEmpty: Bool { shard.states.fences.projects.isEmpty }

    @inline(__always) func hasAny(in project: @autoclosure () -> String) -> Bool {
        !isEmpty && state.projects[project()] != nil
    }

    package func raise(for user: [UInt8], in project: String, at now: Timestamp) throws(Refusal) {
        prune(at: now)
        guard state.projects[project]?.count ?? 0 < Self.fenceCountMax else { throw .objection(.busy) }
        state.projects[project, default: [:]][IDHash(of: user)] = Fence(
            isRaised: true, generation: 0, expiresAt: now.advanced(by: Self.raisedLifetime),
            firstNumber: shard.nextNumber)
    }

    /// Returns false if the player may have entries again: the fence was lost, or Redis has copied one past the sweep.
    package func lift(for user: [UInt8], in project: String, generation: Int, at now: Timestamp) -> Bool {
        let player = IDHash(of: user)
        guard let fence = state.projects[project]?[player] else { return false }
        state.projects[project]?[player] = Fence(
            isRaised: false, generation: max(generation, fence.generation),
            expiresAt: now.advanced(by: Self.liftedLifetime))
        return !stride(from: fence.firstNumber, to: shard.nextNumber, by: 1).contains { number in
            guard case .resident(let set) = shard.leaderboards[number], set.kind == .sortedSet,
                set.key.project == project, !set.isExpired(at: now), !shard.moves.isAway(set.key)
            else { return false }
            return user.withUnsafeBytes { SortedSet(leaderboard: set).score(of: $0) } != nil
        }
    }

    /// Whether a Redis command must leave the member out. Refusing would let any guest fail a command for many players.
    @inline(__always)
    func omits(_ member: UnsafeRawBufferPointer, in project: @autoclosure () -> String, at now: Timestamp) -> Bool {
        !isEmpty && isRaised(for: member, in: project(), at: now)
    }

    @inline(never)
    private func isRaised(for user: UnsafeRawBufferPointer, in project: String, at now: Timestamp) -> Bool {
        prune(at: now)
        return state.projects[project]?[IDHash(of: user)]?.isRaised == true
    }

    /// - Parameter generation: of the account, as the gateway knew it. Nil unless the write is a guest's or a login's
    package func check(_ user: ArraySlice<UInt8>, generation: Int?, in project: String, at now: Timestamp)
        throws(Refusal)
    {
        prune(at: now)
        guard let fence = state.projects[project]?[user.withUnsafeBytes { IDHash(of: $0) }] else { return }
        if fence.isRaised || generation ?? .max < fence.generation { throw .objection(.busy) }
    }

    package func check(_ batch: SubmissionBatch, in project: String, at now: Timestamp) throws(Refusal) {
        for index in batch.submissions.indices { try check(index, of: batch, in: project, at: now) }
    }

    @inline(never)
    func check(_ index: Int, of batch: SubmissionBatch, in project: String, at now: Timestamp) throws(Refusal) {
        let submission = batch.submissions[index]
        do { try check(batch.text(submission.user), generation: batch.accountGeneration, in: project, at: now) } catch {
            // One player must not interrupt an upload, so a line's refusal is final.
            throw submission.line == 0 ? error : .unknownUser
        }
    }

    /// Call this for a record of another owner, who didn't have the fences.
    func removeAll() { if !isEmpty { state.projects = [:] } }

    private func prune(at now: Timestamp) {
        guard shard.states.fences.nextPruning <= now else { return }
        state.nextPruning = now.advanced(by: .seconds(10))
        state.projects = state.projects.mapValues { $0.filter { $0.value.expiresAt > now } }.filter { !$1.isEmpty }
    }
}

extension ErasureFences: ShardComponent {
    static var storage: [ComponentStorage] { [.memory, .keys(.tombstone), .notes(["\u{A0}": PendingErasure.self])] }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // A fence is raised before these, and lifted after them.
        case .erasure, .selfErasure, .projectErasure: break
        case .purge(let project): state.projects[project] = nil
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var fences: ErasureFences { ErasureFences(shard: self) }
}
