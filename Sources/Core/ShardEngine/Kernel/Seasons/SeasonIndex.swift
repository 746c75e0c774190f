import Leaderboards

/// Finds a leaderboard's seasons in O(log n), since a score looks several up and there may be thousands.
///
/// It is derived from the season slots when first needed, and never stored.
/// Invariant: each slot is in the `SortedSeasons` of its window.
final class SeasonIndex {
    /// Leaderboards with no more seasons have no index.
    static let scannedCountMax = 16

    private(set) var windows: [String: SortedSeasons] = [:]
    private let unknownWindow = SortedSeasons()
    /// The cached result of `Leaderboard.nextClosing`: `never` if no season will close, and nil if unknown.
    var nextClosing: Timestamp?
    /// None of the first `count` slots lacks a group lock before `until`.
    var checkedLocks: (count: Int, until: Timestamp)?
    /// Nil until a member's seasons are looked up.
    var byMember: SeasonsByMember?

    init(_ slots: SeasonSlots) {
        for (window, own) in Dictionary(grouping: slots.indices.map(slots.cell), by: { slots.cells[$0].window }) {
            windows[window] = SortedSeasons(own, in: slots.cells)
        }
    }

    subscript(window: String) -> SortedSeasons { windows[window] ?? unknownWindow }

    /// How many slots were looked at, including those for building the index.
    var visitCount: Int { windows.values.reduce(byMember?.visitCount ?? 0) { $0 + $1.visitCount } }

    /// Call this after adding or changing a slot.
    func insert(_ index: Int, of slots: SeasonSlots) {
        let window = slots[index].window
        if windows[window] == nil { windows[window] = SortedSeasons() }
        self[window].insert(slots.cell(at: index), in: slots.cells)
    }

    /// Call this before removing or changing a slot.
    func remove(_ index: Int, of slots: SeasonSlots) {
        self[slots[index].window].remove(slots.cell(at: index), in: slots.cells)
        checkedLocks = nil
    }
}

extension Leaderboard {
    /// Nil if there are few enough seasons to scan them.
    var seasonIndex: SeasonIndex? {
        guard seasonSlots.count > SeasonIndex.scannedCountMax else { return nil }
        if let index = members.seasonIndex { return index }
        members.seasonIndex = SeasonIndex(seasonSlots)
        return members.seasonIndex
    }

    func sortedSeasons(of window: String) -> SortedSeasons? { seasonIndex?[window] }

    var hasClosedSeasons: Bool {
        seasonIndex?.windows.values.contains { !$0.closed.isEmpty } ?? seasons.contains(where: \.isClosed)
    }

    var draftSlotCount: Int {
        guard let index = seasonIndex else { return seasons.count(where: \.isDraft) }
        return index.windows.reduce(0) { $0 + ($1.key.isDraftWindow ? $1.value.count : 0) }
    }

    /// The earliest time at which a closed season ended or was sealed.
    var earliestClosedEnd: Timestamp {
        guard let index = seasonIndex else {
            return seasons.lazy.filter(\.isClosed).map { min($0.season.end ?? .never, $0.closesAt) }.min() ?? .never
        }
        return index.windows.values.reduce(.never) { min($0, $1.earliestClosedEnd(in: seasonSlots.cells)) }
    }

    /// The cells of a window's closed seasons, by start.
    func closedCells(of window: String) -> [Int] {
        if let sorted = sortedSeasons(of: window) { return sorted.closed }
        let slots = seasons
        return slots.indices.filter { slots[$0].isClosed && slots[$0].window == window }
            .sorted { slots[$0].season.start < slots[$1].season.start }.map(slots.cell)
    }

    /// The open seasons of some windows whose `closesAt` has come, in order.
    func dueSlots(at now: Timestamp, inWindows isWanted: (String) -> Bool) -> [SeasonSlot] {
        guard let index = seasonIndex else {
            return seasons.filter { !$0.isClosed && $0.closesAt <= now && isWanted($0.window) }
        }
        let cells = seasonSlots.cells
        var due: [Int] = []
        for (window, sorted) in index.windows where isWanted(window) {
            due += sorted.open.prefix { cells[$0].closesAt <= now }
        }
        return due.sorted().map { cells[$0] }
    }

    /// The seasons of all windows that contain an instant, in order.
    func slots(at instant: Timestamp) -> [SeasonSlot] {
        guard let index = seasonIndex else { return seasons.filter { $0.season.contains(instant) } }
        let cells = seasonSlots.cells
        return index.windows.values.flatMap { $0.all(at: instant, in: cells) }.sorted().map { cells[$0] }
    }

    /// When the next season may be sealed. Doesn't unfold the leaderboard.
    var nextClosing: Timestamp? {
        guard !isResting, let index = seasonIndex else {
            return seasonSlots.lazy.filter { !$0.isClosed }.map { self.closing(of: $0) }.min()?.orNil
        }
        if let known = index.nextClosing { return known.orNil }
        var next = Timestamp.never
        for (window, sorted) in index.windows {
            // A tournament's seasons may close before their `closesAt`.
            let count = window == form.definition.contest.tournament?.window ? sorted.count : 1
            for cell in sorted.open.prefix(count) { next = min(next, closing(of: seasonSlots.cells[cell])) }
        }
        index.nextClosing = next
        return next.orNil
    }

    /// The calendar's season at an instant that no stored one contains.
    ///
    /// - Parameter name: the name under which the window's seasons are stored
    func unopenedSeason(of window: WindowDefinition, storedAs name: String, at instant: Timestamp) -> Season? {
        guard let sorted = sortedSeasons(of: name) else {
            return window.season(at: instant, beside: seasons.filter { $0.window == name }.map(\.season))
        }
        let (earlier, later) = sorted.neighbours(of: instant, in: seasonSlots.cells)
        return window.season(at: instant, between: earlier, and: later) {
            sorted.seasons(named: $0.id, in: seasonSlots.cells)
        }
    }
}
