/// Finds the seasons in which a member may have an entry, without asking each of thousands of small boards.
///
/// Only the first entries of a board are listed. A board that gets more is *crowded*, and is always asked. So the lists
/// take a bounded amount of memory for each season, and cost scores in a busy season nothing.
/// Invariant: each entry of a season in memory is listed, or its board is crowded. Removed entries stay listed.
final class SeasonsByMember {
    /// Leaderboards with no more seasons ask all of them.
    static let scannedCountMax = 64
    static let listedCountMax = 16

    /// Where a board is, and how many of its entries are listed.
    struct Listing {
        let cell: Int32
        var count: UInt8 = 0
    }

    /// A linked list of cells for each member.
    private var lastLinks: [UInt32: Int32] = [:]
    private var links: [(cell: Int32, previous: Int32?)] = []
    private(set) var crowded: [Int] = []
    /// How many boards were asked.
    private(set) var visitCount = 0

    init(_ slots: SeasonSlots) {
        for index in slots.indices { add(index, of: slots) }
    }

    var memoryBytes: Int { lastLinks.capacity * 12 + links.capacity * 12 + crowded.capacity * 8 }

    /// Call this when a slot has got a board.
    func add(_ index: Int, of slots: SeasonSlots) {
        guard let board = slots[index].board else { return }
        guard !board.isAllTime, board.slotCount <= Self.listedCountMax else {
            board.listing = nil
            return crowded.append(slots.cell(at: index))
        }
        board.listing = Listing(cell: Int32(slots.cell(at: index)))
        for slot in 0..<board.slotCount { addEntry(of: board.member(of: slot), in: board) }
    }

    @inline(never)
    func addEntry(of member: UInt32, in board: Board) {
        guard let listing = board.listing else { return }
        guard listing.count < Self.listedCountMax else {
            board.listing = nil
            return crowded.append(Int(listing.cell))
        }
        board.listing?.count += 1
        let previous = lastLinks.updateValue(Int32(links.count), forKey: member)
        links.append((listing.cell, previous))
    }

    /// The cells that may have an entry of the member and pass a test, ascending.
    fileprivate func cells(of member: UInt32, where isWanted: (Int) -> Bool) -> [Int] {
        var found = crowded.filter(isWanted)
        visitCount += crowded.count
        var next = lastLinks[member]
        while let link = next.map({ links[Int($0)] }) {
            if isWanted(Int(link.cell)) { found.append(Int(link.cell)) }
            visitCount += 1
            next = link.previous
        }
        found.sort()
        var count = 0
        for place in found.indices where count == 0 || found[place] != found[count - 1] {
            found[count] = found[place]
            count += 1
        }
        found.removeSubrange(count...)
        return found
    }
}

extension Leaderboard {
    /// Nil if there are few enough seasons to ask all.
    var seasonsByMember: SeasonsByMember? {
        guard seasonSlots.count > SeasonsByMember.scannedCountMax, let index = seasonIndex else { return nil }
        if index.byMember == nil { index.byMember = SeasonsByMember(seasonSlots) }
        return index.byMember
    }

    /// The seasons in memory in which a member has an entry, in order.
    func slots(withEntryOf member: UInt32, includingClosed: Bool = false) -> [SeasonSlot] {
        let cells = seasons.cells
        // By cell, because copying a slot would count references to its names.
        func hasEntry(_ cell: Int) -> Bool {
            (includingClosed || !cells[cell].isClosed) && cells[cell].board?.slot(of: member) != nil
        }
        return (seasonsByMember?.cells(of: member, where: hasEntry) ?? cells.indices.filter(hasEntry)).map { cells[$0] }
    }
}
