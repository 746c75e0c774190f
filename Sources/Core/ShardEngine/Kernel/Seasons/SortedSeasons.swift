import Leaderboards

/// The seasons of one window in several orders, as cells of the leaderboard's slots.
///
/// Invariant: in each order, seasons with equal keys are ordered by their cells.
final class SortedSeasons {
    typealias Cells = [Leaderboard.SeasonSlot]

    private var byStart: [Int] = []
    private var byID: [Int] = []
    /// By start.
    private(set) var closed: [Int] = []
    /// By `closesAt`.
    private(set) var open: [Int] = []
    /// How many seasons end after the start of the next one.
    private var overlapCount = 0
    /// How many slots were looked at.
    private(set) var visitCount = 0

    var count: Int { byStart.count }
    /// Seasons overlap only if the rules of a time zone have changed.
    var hasOverlap: Bool { overlapCount > 0 }

    /// - Parameter own: ascending
    init(_ own: [Int] = [], in cells: Cells = []) {
        byStart = own.sorted { cells[$0].season.start < cells[$1].season.start }
        byID = own.sorted { cells[$0].season.id < cells[$1].season.id }
        closed = byStart.filter { cells[$0].isClosed }
        open = own.filter { !cells[$0].isClosed }.sorted { cells[$0].closesAt < cells[$1].closesAt }
        overlapCount = byStart.indices.count { overlaps($0, $0 + 1, cells) }
        visitCount = own.count
    }

    func cell(ofSeason id: String, in cells: Cells) -> Int? {
        let place = firstPlace(in: byID) { cells[$0].season.id >= id }
        return place < byID.count && cells[byID[place]].season.id == id ? byID[place] : nil
    }

    /// Of overlapping seasons, the one that was opened last counts.
    func cell(ofSeasonAt instant: Timestamp, in cells: Cells) -> Int? {
        if hasOverlap { return all(at: instant, in: cells).max() }
        let place = firstPlace(in: byStart) { cells[$0].season.start > instant }
        return place > 0 && cells[byStart[place - 1]].season.contains(instant) ? byStart[place - 1] : nil
    }

    /// The seasons that contain an instant.
    func all(at instant: Timestamp, in cells: Cells) -> [Int] {
        guard hasOverlap else { return cell(ofSeasonAt: instant, in: cells).map { [$0] } ?? [] }
        visitCount += byStart.count
        return byStart.filter { cells[$0].season.contains(instant) }
    }

    /// The last season that has begun at an instant, and the next one.
    func neighbours(of instant: Timestamp, in cells: Cells) -> (earlier: Season?, later: Season?) {
        let place = firstPlace(in: byStart) { cells[$0].season.start > instant }
        let earlier: Season? = place > 0 ? cells[byStart[place - 1]].season : nil
        return (earlier, place < byStart.count ? cells[byStart[place]].season : nil)
    }

    /// The season with an id, and those that have followed it after an early end, in the order of their slots.
    func seasons(named id: String, in cells: Cells) -> [Season] {
        let prefix = id + "."
        let rest = byID[firstPlace(in: byID) { cells[$0].season.id >= prefix }...]
        var found = Array(rest.prefix { cells[$0].season.id.hasPrefix(prefix) })
        if let own = cell(ofSeason: id, in: cells) { found.append(own) }
        return found.sorted().map { cells[$0].season }
    }

    /// The earliest time at which a closed season ended or was sealed. Neither comes before its start.
    func earliestClosedEnd(in cells: Cells) -> Timestamp {
        var earliest = Timestamp.never
        for cell in closed {
            if cells[cell].season.start >= earliest { break }
            earliest = min(earliest, cells[cell].season.end ?? .never, cells[cell].closesAt)
        }
        return earliest
    }

    func insert(_ cell: Int, in cells: Cells) {
        let places = places(of: cell, in: cells)
        byStart.insert(cell, at: places.start)
        byID.insert(cell, at: places.id)
        if cells[cell].isClosed { closed.insert(cell, at: places.state) } else { open.insert(cell, at: places.state) }
        overlapCount += overlapsAdded(by: places.start, cells)
    }

    /// Precondition: the slot has the dates and the state with which it was inserted.
    func remove(_ cell: Int, in cells: Cells) {
        let places = places(of: cell, in: cells)
        overlapCount -= overlapsAdded(by: places.start, cells)
        byStart.remove(at: places.start)
        byID.remove(at: places.id)
        if cells[cell].isClosed { closed.remove(at: places.state) } else { open.remove(at: places.state) }
    }

    /// Where a season belongs in `byStart`, in `byID`, and in `closed` or `open`.
    private func places(of cell: Int, in cells: Cells) -> (start: Int, id: Int, state: Int) {
        let state =
            cells[cell].isClosed
            ? place(of: cell, in: closed) { cells[$0].season.start } : place(of: cell, in: open) { cells[$0].closesAt }
        let start = place(of: cell, in: byStart) { cells[$0].season.start }
        return (start, place(of: cell, in: byID) { cells[$0].season.id }, state)
    }

    private func place(of cell: Int, in order: [Int], by key: (Int) -> some Comparable) -> Int {
        let own = key(cell)
        return firstPlace(in: order) { $0 < cell ? key($0) > own : key($0) >= own }
    }

    private func overlapsAdded(by place: Int, _ cells: Cells) -> Int {
        func count(_ earlier: Int, _ later: Int) -> Int { overlaps(earlier, later, cells) ? 1 : 0 }
        return count(place - 1, place) + count(place, place + 1) - count(place - 1, place + 1)
    }

    private func overlaps(_ earlier: Int, _ later: Int, _ cells: Cells) -> Bool {
        earlier >= 0 && later < byStart.count
            && cells[byStart[later]].season.start < cells[byStart[earlier]].season.end ?? .never
    }

    private func firstPlace(in order: [Int], where isReached: (Int) -> Bool) -> Int {
        order.partitioningIndex { cell in
            visitCount += 1
            return isReached(cell)
        }
    }
}
