package import Leaderboards
import ShardModel

/// The leaderboards whose snapshots are too large to copy in one step. Not stored.
///
/// A due snapshot of theirs counts as missing until it is copied, so writes and due work wait as they do for the disk.
/// No result depends on that, because a closing does whatever is left of the copy.
package struct LargeSnapshots {
    static let entryCountMin = 4096
    /// After this many copies were outdated or evicted, nothing waits for another.
    static let attemptCountMax = 3
    /// A write runs slightly later than it asks what is missing.
    static let lead = Duration.milliseconds(2)

    struct State {
        /// The copies begun since the last closing, by leaderboard and window.
        var attempts: [UInt32: [String: Int]] = [:]
        /// Writes needn't look before this time.
        var nextLook = Timestamp(milliseconds: 0)
    }

    let shard: Shard

    private var state: State {
        get { shard.states.largeSnapshots }
        nonmutating _modify { yield &shard.states.largeSnapshots }
    }

    package var isEmpty: Bool { shard.states.largeSnapshots.attempts.isEmpty }

    /// The snapshots to copy before a write.
    package func missing(at now: Timestamp, where isWritten: (LeaderboardKey) -> Bool) -> [MissingPiece] {
        let soon = max(now, shard.time).advanced(by: Self.lead)
        guard soon >= state.nextLook else { return [] }
        // A new definition can move a closing.
        var (missing, next) = ([MissingPiece](), soon.advanced(by: .milliseconds(100)))
        for number in state.attempts.keys.sorted() {
            if case nil = shard.leaderboards[number] { state.attempts[number] = nil }
            guard let leaderboard = withLargeSnapshots(number), let closing = leaderboard.nextClosing else { continue }
            let due = leaderboard.form.definition.realTime(of: closing)
            next = min(next, due)
            guard due <= soon, isWritten(shard.whole(of: leaderboard.key)) else { continue }
            missing += uncopied(in: leaderboard, at: soon)
        }
        state.nextLook = next
        return missing
    }

    /// The snapshots to copy for the next call of `doDueWork`, once `Shard.missingForDueWork(at:)` is loaded.
    package func missingForDueWork(at now: Timestamp) -> [MissingPiece] {
        shard.usage.residents.dueQueue.nextStep.compactMap(withLargeSnapshots).flatMap { uncopied(in: $0, at: now) }
    }

    /// Takes one step. Returns false if the snapshot isn't missing any more.
    package func continueCopy(of piece: MissingPiece) -> Bool {
        guard let (leaderboard, slot) = uncopiedSnapshot(piece) else { return false }
        let current = leaderboard.currentCopy(for: slot)
        if current == nil { state.attempts[leaderboard.number, default: [:]][slot.window, default: 0] += 1 }
        let copy = current ?? leaderboard.startCopy(for: slot)
        copy.advance(from: leaderboard.allTime)
        leaderboard.lastUse = max(leaderboard.lastUse, shard.time)
        leaderboard.enlist()
        return !copy.isComplete
    }

    /// Call this when a leaderboard enters memory or opens a season, and now and then while it grows.
    @inline(never)
    func watch(_ leaderboard: Leaderboard) {
        guard leaderboard.hasLargeSnapshots else { return }
        if state.attempts[leaderboard.number] == nil { state.attempts[leaderboard.number] = [:] }
        guard let closing = leaderboard.nextClosing else { return }
        state.nextLook = min(state.nextLook, leaderboard.form.definition.realTime(of: closing))
    }

    func noteClosing(in window: String, of leaderboard: Leaderboard) {
        if !isEmpty { state.attempts[leaderboard.number]?[window] = nil }
    }

    func isUncopied(_ piece: MissingPiece) -> Bool { uncopiedSnapshot(piece) != nil }

    private func uncopiedSnapshot(_ piece: MissingPiece) -> (Leaderboard, Leaderboard.SeasonSlot)? {
        guard case .snapshot(let number, let window, let season) = piece, let leaderboard = withLargeSnapshots(number),
            let index = leaderboard.index(ofSeason: season, window: window), !leaderboard.seasons[index].isClosed
        else { return nil }
        let slot = leaderboard.seasons[index]
        if let copy = leaderboard.currentCopy(for: slot) { return copy.isComplete ? nil : (leaderboard, slot) }
        let attemptCount = state.attempts[number]?[window] ?? 0
        return attemptCount < Self.attemptCountMax ? (leaderboard, slot) : nil
    }

    private func uncopied(in leaderboard: Leaderboard, at now: Timestamp) -> [MissingPiece] {
        leaderboard.dueSlots(at: leaderboard.time(at: now), inWindows: leaderboard.showsAllTime)
            .map { MissingPiece.snapshot(leaderboard: leaderboard.number, window: $0.window, season: $0.season.id) }
            .filter(isUncopied)
    }

    private func withLargeSnapshots(_ number: UInt32) -> Leaderboard? {
        guard case .resident(let leaderboard)? = shard.leaderboards[number], leaderboard.hasLargeSnapshots else {
            return nil
        }
        return leaderboard
    }
}

extension LargeSnapshots: ShardComponent {
    static var storage: [ComponentStorage] { [.memory] }
    static let payer = Payer.allowance

    /// A copy has no names, leaves with its ranking, and is outdated by any change of it.
    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        case .erasure, .selfErasure, .projectErasure, .purge: break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Leaderboard {
    fileprivate var hasLargeSnapshots: Bool {
        form.hasSnapshots && !isResting && !kind.isInTrash && allTime.count >= LargeSnapshots.entryCountMin
    }
}

extension Shard {
    package var largeSnapshots: LargeSnapshots { LargeSnapshots(shard: self) }
}
