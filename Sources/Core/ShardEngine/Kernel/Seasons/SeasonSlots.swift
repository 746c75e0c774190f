internal import Leaderboards
import ShardModel

/// A leaderboard's seasons in the order in which they were opened. Removing one doesn't move the others.
///
/// An *index* counts the seasons before a slot, and is what records refer to. A *cell* is where the slot is kept, and
/// stays the same until the gaps that removals leave are closed. Both are in the same order.
/// Invariant: at most half of the cells are gaps, and none if there are too few seasons for a `SeasonIndex`.
struct SeasonSlots: RandomAccessCollection, MutableCollection {
    /// With the gaps, which have no board.
    private(set) var cells: [Leaderboard.SeasonSlot]
    /// The cell of each index. Nil if there are no gaps.
    private var usedCells: [Int32]?

    init(_ slots: [Leaderboard.SeasonSlot] = []) { cells = slots }

    var indices: Range<Int> { 0..<endIndex }
    var startIndex: Int { 0 }
    var endIndex: Int { usedCells?.count ?? cells.count }

    var memoryBytes: Int { cells.capacity * MemoryLayout<Element>.stride + (usedCells?.capacity ?? 0) * 4 }

    subscript(index: Int) -> Leaderboard.SeasonSlot {
        @inline(__always) get { cells[cell(at: index)] }
        _modify { yield &cells[cell(at: index)] }
    }

    @inline(__always)
    func cell(at index: Int) -> Int { usedCells.map { Int($0[index]) } ?? index }

    /// Precondition: the cell isn't a gap.
    func index(ofCell cell: Int) -> Int { usedCells?.partitioningIndex { $0 >= cell } ?? cell }

    mutating func append(_ slot: Element) {
        let cell = Int32(cells.count)
        usedCells?.append(cell)
        cells.append(slot)
    }

    /// Returns whether the other slots have kept their cells.
    mutating func remove(at index: Int) -> Bool {
        (self[index].board, self[index].chunks) = (nil, nil)
        if usedCells == nil { usedCells = Array(0..<Int32(cells.count)) }
        usedCells?.remove(at: index)
        if count > SeasonIndex.scannedCountMax, 2 * count >= cells.count { return true }
        self = SeasonSlots(Array(self))
        return false
    }
}

extension Leaderboard.SeasonSlot {
    var name: SeasonName { SeasonName(window: window, id: season.id) }
}
