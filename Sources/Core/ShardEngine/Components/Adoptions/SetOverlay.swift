package import Leaderboards
import RankTrees
import ShardModel

/// What bans and adoptions add to a plain set in memory. It is derived, and never stored.
///
/// The ranking has these hidden entries only between `cover` and `lift`, within one read. So writes, the log and
/// checkpoints see the set exactly as Redis would have it.
package final class SetOverlay {
    /// An entry, ranked from the best visible score.
    struct Standing {
        let score: Score
        let rank: Rank
        let isHidden: Bool

        var leads: Bool { rank.number == 1 && !isHidden }
    }

    let adoption: SetAdoption?
    let checker: RuleChecker?
    /// Whether Redis commands leave out the hidden members.
    let conceals: Bool
    private(set) var isCovering = false
    fileprivate var version: Int?
    private let key: LeaderboardKey
    /// The board owns the overlay, and the shard the account.
    private unowned let board: Board
    private unowned let account: UsageAccount
    private var hidden: HiddenEntries?
    /// The slots for which `hidden` may be wrong. Nil for all.
    private var stale: [UInt32]?

    private static let staleCountMax = 4096

    fileprivate init(_ set: Leaderboard, _ account: UsageAccount) {
        (key, board, self.account) = (set.key, set.allTime, account)
        version = account.states.overlayVersion
        adoption = account.adoptions.patterns.adoption(of: set.key.id)
        conceals = adoption != nil || account.adoptions.cases[set.key]?.conceals == true
        checker = adoption.flatMap {
            RuleChecker($0.rules, column: $0.column, replacing: set.allTime.states.overlay?.checker)
        }
    }

    var memoryBytes: Int {
        let parts: [Int?] = [hidden?.forest.memoryBytes, checker?.pace?.memoryBytes, stale.map { $0.capacity * 4 }]
        return parts.reduce(128) { $0 + ($1 ?? 0) }
    }

    /// Call it when an entry or the hiding of its member changes.
    @inline(never)
    func noteChange(of slot: UInt32) {
        if stale?.count == Self.staleCountMax { stale = nil } else { stale?.append(slot) }
    }

    /// Makes the set derive a new overlay.
    func invalidate() { version = nil }

    /// Hides the entries until `lift`. Nil if there is nothing to lift. The set must not change in between.
    func cover() -> SetOverlay? {
        if isCovering { return nil }
        let ranking = board.ranking
        if stale == nil { (hidden, stale) = (nil, candidates()) }
        swap(&ranking.hidden, &hidden)
        // First all of them, because an insertion compares the places of those that remain.
        for slot in stale ?? [] where ranking.isHidden(slot) { ranking.removeHidden(slot) }
        for slot in stale ?? [] where ranking.forest.contains(slot) {
            if board.members.table.withName(of: slot, { hides($0) }) { ranking.hide(slot, in: board) }
        }
        stale?.removeAll(keepingCapacity: true)
        isCovering = ranking.hidden != nil || hidden != nil
        return isCovering ? self : nil
    }

    package func lift() {
        swap(&board.ranking.hidden, &hidden)
        isCovering = false
    }

    func hides(_ member: UnsafeRawBufferPointer) -> Bool {
        account.hasBan(on: member) || account.adoptions.cases[key]?[Array(member)]?.hides == true
    }

    /// Sorted.
    ///
    /// - Parameter entries: nil for all
    func hiddenMembers(among entries: [ScoredMember]?) -> [[UInt8]] {
        guard let cover = cover() else { return [] }
        defer { cover.lift() }
        let slots = entries?.compactMap { board.members.find($0.member) } ?? candidates()
        return slots.filter { board.ranking.isHidden($0) }.map { board.members.name(of: $0) }
            .sorted { $0.lexicographicallyPrecedes($1) }
    }

    func standing(of member: UnsafeRawBufferPointer, in order: Column.Order) -> Standing? {
        let cover = cover()
        defer { cover?.lift() }
        guard let slot = board.members.table.find(member), let index = board.ranking.index(of: slot) else { return nil }
        let isHidden = board.ranking.isHidden(slot)
        let place = order == .ascending ? index : board.visibleCount - (isHidden ? 0 : 1) - index
        return Standing(score: board.score(of: slot), rank: Rank(index: place), isHidden: isHidden)
    }

    /// Nil unless the set is adopted.
    var leader: FeedEvent.Lead? { entry(at: 0) }

    /// Counts from the best visible score.
    func entry(at index: Int) -> FeedEvent.Lead? {
        guard let adoption else { return nil }
        let cover = cover()
        defer { cover?.lift() }
        let place = adoption.order == .ascending ? index : board.visibleCount - 1 - index
        guard board.visibleCount > index, let slot = board.ranking.entry(at: place, in: 0)?.slot else { return nil }
        return FeedEvent.Lead(user: board.members.name(of: slot), score: board.score(of: slot))
    }

    /// The slots that may be hidden, from the shorter of the two lists.
    private func candidates() -> [UInt32] {
        let (members, cases) = (board.members, account.adoptions.cases[key] ?? [:])
        if members.table.slotCapacity <= cases.count + (account.banCount ?? 0) {
            return Array(0..<UInt32(members.table.slotCapacity))
        }
        let names: [[UInt8]] = account.bannedNames + cases.keys
        return names.compactMap { name in members.find(name) }
    }
}

extension Leaderboard {
    /// Nil unless this is a plain set of a project that has had bans or has adoptions.
    var overlay: SetOverlay? {
        guard kind.holdsSortedSet, let account, account.banCount != nil || !account.adoptions.isEmpty else {
            return nil
        }
        if let known = allTime.states.overlay, known.version == account.states.overlayVersion { return known }
        allTime.states.overlay = SetOverlay(self, account)
        return allTime.states.overlay
    }

    /// The overlay of an adopted set.
    @inline(__always)
    var adopted: SetOverlay? {
        guard account?.adoptions.patterns.isEmpty == false, let overlay, overlay.adoption != nil else { return nil }
        return overlay
    }
}

extension SortedSet {
    package var isAdopted: Bool { leaderboard.adopted != nil }

    /// Whether it is adopted, or was stored from an adopted set with hidden members.
    package var concealsMembers: Bool { concealingOverlay != nil }

    /// Leaves out the members that it conceals until the result is lifted. Only for reads.
    package func hideMembers() -> SetOverlay? { concealingOverlay?.cover() }

    /// Whether `hideMembers` would leave a member out.
    package func hides(_ member: UnsafeRawBufferPointer) -> Bool { concealingOverlay?.hides(member) ?? false }

    @inline(__always)
    private var concealingOverlay: SetOverlay? {
        guard leaderboard.account?.adoptions.patterns.isEmpty == false, let overlay = leaderboard.overlay else {
            return nil
        }
        return overlay.conceals ? overlay : nil
    }
}

extension Adoptions {
    /// Reads the sources of a union or the like without their hidden members. `body` must change nothing.
    ///
    /// - Parameter target: of a store before log revision 3, which keeps its own
    package func hidingMembers<Value>(
        of sources: [LeaderboardKey], except target: LeaderboardKey?, at now: Timestamp, _ body: () -> Value
    ) -> Value {
        let covers = sources.compactMap { $0 == target ? nil : shard.sortedSet($0, at: now)?.hideMembers() }
        defer { for cover in covers { cover.lift() } }
        return body()
    }
}

extension Board {
    /// Whether a read has hidden entries for the moment.
    var isCovered: Bool { states.overlay?.isCovering == true }
    var overlayBytes: Int { states.overlay?.memoryBytes ?? 0 }
    var countsPace: Bool { states.overlay?.checker?.pace != nil }

    @inline(__always)
    func noteChangeInOverlay(of slot: UInt32) { states.overlay?.noteChange(of: slot) }

    @inline(__always)
    func noteRemovalInOverlay(of slot: UInt32) {
        states.overlay?.noteChange(of: slot)
        states.overlay?.checker?.pace?.reset(slot)
    }

    func dropOverlay() { states.overlay = nil }
}
