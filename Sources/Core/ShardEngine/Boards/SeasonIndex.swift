import Leaderboards

/// Finds a leaderboard's seasons in O(log n), since a score looks several up and there may be thousands.
///
/// It is derived from the season slots when first needed, and never stored.
/// Invariant: each slot is in the `SortedSeasons` of its window.
final class SeasonIndex {
    typealias Slots = [Leaderboard.SeasonSlot]

    /// Leaderboards with no more seasons have no index.
    static let scannedCountMax = 16

    private var windows: [String: SortedSeasons] = [:]
    private let unknownWindow = SortedSeasons()
    /// The cached result of `Leaderboard.nextClosing`: `never` if no season will close, and nil if unknown.
    var nextClosing: Timestamp?

    init(_ slots: Slots) {
        for (window, indices) in Dictionary(grouping: slots.indices, by: { slots[$0].window }) {
            windows[window] = SortedSeasons(indices, in: slots)
        }
    }

    subscript(window: String) -> SortedSeasons { windows[window] ?? unknownWindow }

    /// How many slots were looked at since the index was built.
    var visitCount: Int { windows.values.reduce(0) { $0 + $1.visitCount } }

    /// Call this after appending a slot.
    func addLast(of slots: Slots) {
        guard let window = slots.last?.window else { return }
        let sorted = windows[window] ?? SortedSeasons()
        sorted.insert(slots.count - 1, in: slots)
        windows[window] = sorted
    }

    /// Call this after removing a slot.
    func remove(_ index: Int, leaving slots: Slots) {
        for sorted in windows.values { sorted.remove(index, leaving: slots) }
    }
}

/// The seasons of one window, as indices of the leaderboard's slots.
final class SortedSeasons {
    typealias Slots = SeasonIndex.Slots

    private var byStart: [Int] = []
    private var byID: [Int] = []
    /// Seasons overlap only if the rules of a time zone have changed.
    private(set) var hasOverlap = false
    private(set) var closedCount = 0
    private(set) var earliestClosedStart = Timestamp.never
    fileprivate var visitCount = 0

    var openCount: Int { byStart.count - closedCount }

    fileprivate init() {}

    fileprivate init(_ indices: [Int], in slots: Slots) {
        byStart = indices.sorted { (slots[$0].season.start, $0) < (slots[$1].season.start, $1) }
        byID = indices.sorted { (slots[$0].season.id, $0) < (slots[$1].season.id, $1) }
        recount(slots)
    }

    func index(ofSeason id: String, in slots: Slots) -> Int? {
        let place = firstPlace(in: byID) { slots[$0].season.id >= id }
        return place < byID.count && slots[byID[place]].season.id == id ? byID[place] : nil
    }

    /// Of overlapping seasons, the one that was opened last counts.
    func index(ofSeasonAt instant: Timestamp, in slots: Slots) -> Int? {
        if hasOverlap {
            visitCount += byStart.count
            return byStart.lazy.filter { slots[$0].season.contains(instant) }.max()
        }
        let place = firstPlace(in: byStart) { slots[$0].season.start > instant }
        return place > 0 && slots[byStart[place - 1]].season.contains(instant) ? byStart[place - 1] : nil
    }

    /// The last season that has begun at an instant, and the next one.
    func neighbours(of instant: Timestamp, in slots: Slots) -> (earlier: Season?, later: Season?) {
        let place = firstPlace(in: byStart) { slots[$0].season.start > instant }
        let earlier: Season? = place > 0 ? slots[byStart[place - 1]].season : nil
        return (earlier, place < byStart.count ? slots[byStart[place]].season : nil)
    }

    /// The season with an id, and those that have followed it after an early end, in the order of their slots.
    func seasons(named id: String, in slots: Slots) -> [Season] {
        let prefix = id + "."
        let rest = byID[firstPlace(in: byID) { slots[$0].season.id >= prefix }...]
        var found = Array(rest.prefix { slots[$0].season.id.hasPrefix(prefix) })
        if let own = index(ofSeason: id, in: slots) { found.append(own) }
        return found.sorted().map { slots[$0].season }
    }

    func noteClosing(ofSeasonFrom start: Timestamp) {
        closedCount += 1
        earliestClosedStart = min(earliestClosedStart, start)
    }

    fileprivate func insert(_ index: Int, in slots: Slots) {
        let season = slots[index].season
        let place = firstPlace(in: byStart) { slots[$0].season.start > season.start }
        let placeByID = firstPlace(in: byID) { slots[$0].season.id > season.id }
        byStart.insert(index, at: place)
        byID.insert(index, at: placeByID)
        if overlapsNext(place - 1, slots) || overlapsNext(place, slots) { hasOverlap = true }
        if slots[index].isClosed { noteClosing(ofSeasonFrom: season.start) }
    }

    fileprivate func remove(_ index: Int, leaving slots: Slots) {
        func renumber(_ indices: inout [Int]) {
            indices.removeAll { $0 == index }
            for place in indices.indices where indices[place] > index { indices[place] -= 1 }
        }
        let count = byStart.count
        renumber(&byStart)
        renumber(&byID)
        if byStart.count < count { recount(slots) }
    }

    private func recount(_ slots: Slots) {
        visitCount += byStart.count
        (closedCount, earliestClosedStart) = (0, .never)
        for index in byStart where slots[index].isClosed { noteClosing(ofSeasonFrom: slots[index].season.start) }
        hasOverlap = byStart.indices.contains { overlapsNext($0, slots) }
    }

    private func overlapsNext(_ place: Int, _ slots: Slots) -> Bool {
        place >= 0 && place + 1 < byStart.count
            && slots[byStart[place + 1]].season.start < slots[byStart[place]].season.end ?? .never
    }

    /// The first place at which `isReached` is true. It must stay true from there on.
    private func firstPlace(in indices: [Int], where isReached: (Int) -> Bool) -> Int {
        var (low, high) = (0, indices.count)
        while low < high {
            let middle = (low + high) / 2
            visitCount += 1
            if isReached(indices[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}

extension Leaderboard {
    /// Nil if there are few enough seasons to scan them.
    func sortedSeasons(of window: String) -> SortedSeasons? {
        guard seasons.count > SeasonIndex.scannedCountMax else { return nil }
        let index = members.seasonIndex ?? SeasonIndex(seasonSlots)
        members.seasonIndex = index
        return index[window]
    }

    /// The calendar's season at an instant that no stored one contains.
    ///
    /// - Parameter name: the name under which the window's seasons are stored
    func unopenedSeason(of window: WindowDefinition, storedAs name: String, at instant: Timestamp) -> Season? {
        guard let sorted = sortedSeasons(of: name) else {
            return window.season(at: instant, beside: seasons.filter { $0.window == name }.map(\.season))
        }
        let (earlier, later) = sorted.neighbours(of: instant, in: seasonSlots)
        return window.season(at: instant, between: earlier, and: later) {
            sorted.seasons(named: $0.id, in: seasonSlots)
        }
    }
}
