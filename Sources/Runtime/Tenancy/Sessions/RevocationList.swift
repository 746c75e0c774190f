internal import Leaderboards
internal import ShardModel
internal import Synchronization

/// A node's copy of a project's blocks and former links, which it keeps while the project's players send requests.
///
/// Invariant: the copy is the player directory's latest answer, followed by the blocks that this node has changed since
/// it asked.
final class RevocationList: Sendable {
    enum Phase: UInt8, AtomicRepresentable {
        case unfollowed, loading, empty, listed
    }

    struct Copy {
        private(set) var unlinks: Set<UInt64> = []
        private var players: [[UInt8]: PlayerMark] = [:]
        private var logins: [UInt64: PlayerMark] = [:]
        /// A Bloom filter of `players` with one hash, which spares most requests the dictionary's SipHash.
        private var filter: [UInt64] = []

        var isEmpty: Bool { players.isEmpty && unlinks.isEmpty }

        mutating func set(_ mark: PlayerMark, holds: Bool) {
            guard mark.kind == .block else { return unlinks.formUnion(mark.hashes) }
            players[mark.user] = holds ? mark : nil
            for login in mark.hashes { logins[login] = holds ? mark : nil }
            if filter.isEmpty { filter = Array(repeating: 0, count: 1 << 11) }
            let bit = Self.bit(of: mark.user)
            filter[bit >> 6] |= 1 &<< UInt64(bit)
        }

        @inline(__always)
        func block(of user: [UInt8], at now: Timestamp) -> PlayerMark? {
            if filter.isEmpty { return nil }
            let bit = Self.bit(of: user)
            if filter[bit >> 6] & (1 &<< UInt64(bit)) != 0, let own = players[user], own.holds(at: now) { return own }
            guard !logins.isEmpty, user.mayBeLogin, let linked = logins[PlayerMark.hash(of: user)] else { return nil }
            return linked.holds(at: now) ? linked : nil
        }

        /// 17 bits from both ends of an ID.
        @inline(__always)
        private static func bit(of user: [UInt8]) -> Int {
            let word = user.withUnsafeBytes { id -> UInt64 in
                if id.count < 8 { return id.reduce(0) { $0 << 8 | UInt64($1) } }
                return id.loadUnaligned(as: UInt64.self) &* 31
                    &+ id.loadUnaligned(fromByteOffset: id.count - 8, as: UInt64.self)
            }
            return Int((word &* 0x9E37_79B9_7F4A_7C15) >> 47)
        }
    }

    private struct State {
        var copy = Copy()
        var revision: UInt64?
        /// Orders questions and local changes.
        var step = 0
        var answeredStep = 0
        var changes: [[UInt8]: (step: Int, block: PlayerMark, holds: Bool)] = [:]
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    private let state = Mutex(State())
    /// Changed under the lock.
    private let phase = Atomic(Phase.unfollowed)
    private let isUsed = Atomic(false)

    /// Returns the phase, and keeps the list followed.
    @inline(__always)
    func use() -> Phase {
        if !isUsed.load(ordering: .relaxed) { isUsed.store(true, ordering: .relaxed) }
        return phase.load(ordering: .acquiring)
    }

    @inline(__always)
    func read<Value: Sendable>(_ body: (borrowing Copy) -> Value) -> Value { state.withLock { body($0.copy) } }

    /// Returns once the list is followed.
    ///
    /// - Parameter follow: starts a task that calls `open`; false if it can't
    func load(follow: () -> Bool) async {
        await withCheckedContinuation { waiter in
            let before = state.withLock { state in
                let before = phase.load(ordering: .relaxed)
                if before == .unfollowed { phase.store(.loading, ordering: .releasing) }
                if before == .unfollowed || before == .loading { state.waiters.append(waiter) } else { waiter.resume() }
                return before
            }
            if before == .unfollowed, !follow() { open() }
        }
    }

    /// Lets requests use the copy as it is.
    func open() {
        let waiters = state.withLock { state in
            phase.store(state.copy.isEmpty ? .empty : .listed, ordering: .releasing)
            return exchange(&state.waiters, with: [])
        }
        for waiter in waiters { waiter.resume() }
    }

    /// Whether a request has used the list since the last call.
    func takeUse() -> Bool { isUsed.exchange(false, ordering: .relaxed) }

    func close() {
        state.withLock { state in
            phase.store(.unfollowed, ordering: .releasing)
            state = State(step: state.step, answeredStep: state.step)
        }
    }

    /// Applies a change that this node has made, ahead of the next answer.
    func note(_ block: PlayerMark, holds: Bool) {
        change { state in
            state.step += 1
            state.changes[block.user] = (state.step, block, holds)
            state.copy.set(block, holds: holds)
            state.revision = state.revision.map { _ in .max }
        }
    }

    func refresh(_ ask: (_ known: UInt64?) async throws -> Revocations) async throws {
        if phase.load(ordering: .relaxed) == .unfollowed { return }
        let (step, known) = state.withLock { state in
            state.step += 1
            return (state.step, state.revision)
        }
        let answer = try await ask(known)
        if answer.revision == known { return }
        var copy = Copy()
        for mark in try answer.marks() { copy.set(mark, holds: true) }
        change { state in
            guard step > state.answeredStep else { return }
            state.changes = state.changes.filter { $0.value.step > step }
            for change in state.changes.values { copy.set(change.block, holds: change.holds) }
            // A copy with local changes matches no revision.
            (state.revision, state.answeredStep) = (state.changes.isEmpty ? answer.revision : .max, step)
            swap(&state.copy, &copy)
        }
    }

    private func change(_ body: (inout State) -> Void) {
        state.withLock { state in
            let before = phase.load(ordering: .relaxed)
            if before == .unfollowed { return }
            body(&state)
            if before != .loading { phase.store(state.copy.isEmpty ? .empty : .listed, ordering: .releasing) }
        }
    }
}
