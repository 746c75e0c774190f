import RankTrees
import ShardModel

/// Copies a board's entries in their order, without metadata, in bounded steps. It changes only the new board.
///
/// The source owns its copies, so none is used with another board, or after the members are gone.
final class BoardCopy {
    /// A step ends once it has handled about this many entries, which takes a millisecond.
    static let stepWork = 2048

    private enum Phase {
        /// Ranking 0 is the whole board, and the slices follow.
        case trees(ranking: Int, tree: UInt32)
        case hash(from: UInt32)
        case marks(ArraySlice<UInt32>)
        case complete
    }

    let board: Board
    private var phase = Phase.trees(ranking: 0, tree: 0)
    private let version: (touchCount: UInt64, count: Int, content: ContentHash)
    /// Nil until the marks are read.
    private var hidingVersion: UInt64?

    /// Precondition: `board` is empty.
    init(of source: Board, into board: Board) {
        self.board = board
        version = (source.touchCount, source.count, source.content)
        board.latestTime = source.latestTime
    }

    var isComplete: Bool { if case .complete = phase { true } else { false } }

    /// Whether all that it has read is unchanged.
    func matches(_ source: Board) -> Bool {
        if let hidingVersion, hidingVersion != source.members.hidingVersion { return false }
        return version == (source.touchCount, source.count, source.content)
    }

    /// Takes one step. Precondition: `matches(source)`.
    func advance(from source: Board) {
        var work = 0
        while work < Self.stepWork {
            switch phase {
            case .trees(let ranking, let tree): work += 1 + copyTwig(of: tree, inRanking: ranking, from: source)
            case .hash(let first): work += hashEntries(from: first, of: source)
            case .marks(let members):
                if let member = members.first { board.setHidden(true, member) }
                phase = members.isEmpty ? .complete : .marks(members.dropFirst())
                work += 4 * (1 + board.slices.count)
            case .complete: return
            }
        }
    }

    /// Appends sorted entries, which is many times faster than inserting them. Returns how many.
    private func copyTwig(of tree: UInt32, inRanking number: Int, from source: Board) -> Int {
        let old = number == 0 ? source.ranking : source.slices[number - 1]
        let new = number == 0 ? board.ranking : board.slices[number - 1]
        guard Int(tree) < old.forest.treeCount else {
            let isLast = number == min(source.slices.count, board.slices.count)
            phase = isLast ? .hash(from: 0) : .trees(ranking: number + 1, tree: 0)
            return 0
        }
        let first = Int(tree) < new.forest.treeCount ? new.forest.count(in: tree) : 0
        let count = min(old.forest.count(in: tree) - first, new.forest.bulkTwigEntries)
        guard count > 0 else {
            phase = .trees(ranking: number, tree: tree + 1)
            return 0
        }
        withUnsafeTemporaryAllocation(of: UInt64.self, capacity: count) { keys in
            withUnsafeTemporaryAllocation(of: UInt32.self, capacity: count) { slots in
                old.forest.copyEntries(at: first..<first + count, in: tree, keys: keys, slots: slots)
                for index in 0..<count {
                    if number == 0 { board.copyRow(slots[index], of: source) }
                    slots[index] = board.slotOfMember[Int(source.member(of: slots[index]))]
                }
                new.forest.append(
                    keys: UnsafeBufferPointer(rebasing: keys[..<count]),
                    slots: UnsafeBufferPointer(rebasing: slots[..<count]), to: tree)
            }
        }
        new.represent(first..<first + count, of: tree, in: board)
        return count
    }

    /// Returns how many. Without metadata, the source has the same hash.
    private func hashEntries(from first: UInt32, of source: Board) -> Int {
        if source.metadata.isEmpty {
            board.content = source.content
        } else if first < board.slotCount {
            let end = min(first + 256, board.slotCount)
            for slot in first..<end { board.content += board.hash(of: slot) }
            phase = .hash(from: end)
            return Int(end - first)
        }
        hidingVersion = source.members.hidingVersion
        phase = .marks(source.members.marks.keys.sorted()[...])
        return 0
    }
}

extension Board {
    /// Gives the next slot to an entry of another board, and copies its columns.
    fileprivate func copyRow(_ source: UInt32, of other: Board) {
        let (slot, member) = (slotCount, other.member(of: source))
        slotCount += 1
        memberOfSlot[Int(slot)] = member
        slotOfMember[Int(member)] = slot
        if rules.keepsTimes { updatedAt[Int(slot)] = other.updatedAt[Int(source)] }
        for column in 1..<max(rules.columns.count, 1) {
            further[furtherIndex(slot, column)] = other.further[other.furtherIndex(source, column)]
        }
    }
}
