/// The levels' share of a `DraftFill`. Levels go by their numbers in the shard.
///
/// It first lays out each level and lists its players. A player's turn then covers all their levels, so the history is
/// read only once. Rows that no player of the whole accounts for come last.
final class LevelFill {
    /// The levels that haven't been laid out.
    private(set) var unvisited: Set<UInt32> = []
    /// The levels whose members haven't all been listed, and the next member of the last one.
    var unlisted: [UInt32] = []
    var nextMember: UInt32 = 0
    /// By the whole's member: the levels in which their entries have yet to be written.
    var pending: [UInt32: [UInt32]] = [:]
    /// For the players of the batch, by level.
    var tallies: [[UInt8]: [UInt32: PlayerTally]] = [:]
    /// The levels that haven't been searched for erased players.
    var unfinished: [UInt32] = []
    /// Members of levels whom the whole doesn't have under the same name.
    var strays: [(level: UInt32, member: UInt32)] = []

    var isLaidOut: Bool { unlisted.isEmpty }

    func begin(with levels: [UInt32]) { (unvisited, unlisted, unfinished) = (Set(levels), levels, levels) }

    func markVisited(_ level: UInt32) { unvisited.remove(level) }

    func add(_ level: UInt32, for member: UInt32) {
        if pending[member]?.contains(level) != true { pending[member, default: []].append(level) }
    }
}

/// The `Recount` of each level that one step touches.
final class LevelRecounts {
    let whole: Recount
    private let make: (UInt32) -> Recount?
    private var known: [UInt32: Recount] = [:]

    init(_ whole: Recount, make: @escaping (UInt32) -> Recount?) { (self.whole, self.make) = (whole, make) }

    /// Nil if the level was freed.
    subscript(level: UInt32) -> Recount? {
        if known[level] == nil { known[level] = make(level) }
        return known[level]
    }
}
