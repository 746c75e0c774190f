import Leaderboards
import RankTrees
import ShardModel

/// The entries of hidden members, a second time: in trees with the same numbers and in the same order as in the whole
/// ranking.
///
/// So entries are hidden and shown without moving, every count of visible ones is a difference of two counts, and
/// a member who is shown again has the same place as if they had never been hidden.
final class HiddenEntries {
    var forest: RankForest

    init(limits: RankForest.Limits) { forest = RankForest(limits: limits) }
}

// Places and counts without hidden entries. As fast as those of the forest while nobody is hidden.
extension Ranking {
    @inline(__always)
    func isHidden(_ slot: UInt32) -> Bool { hidden == nil ? false : hidden!.forest.contains(slot) }

    func count(in tree: UInt32) -> Int {
        hidden == nil ? forest.count(in: tree) : forest.count(in: tree) - hidden!.forest.count(in: tree)
    }

    func count(below key: UInt64, in tree: UInt32) -> Int {
        let ofAll = forest.count(below: key, in: tree)
        return hidden == nil ? ofAll : ofAll - hidden!.forest.count(below: key, in: tree)
    }

    func count(upTo key: UInt64, in tree: UInt32) -> Int {
        let ofAll = forest.count(upTo: key, in: tree)
        return hidden == nil ? ofAll : ofAll - hidden!.forest.count(upTo: key, in: tree)
    }

    /// Number of visible entries before a slot's, which may be hidden itself. Nil without an entry.
    func index(of slot: UInt32) -> Int? {
        guard let place = forest.rank(of: slot) else { return nil }
        guard let hidden, let tree = forest.tree(of: slot), hidden.forest.count(in: tree) > 0 else { return place }
        if let before = hidden.forest.rank(of: slot) { return place - before }
        return place
            - hidden.forest.count(
                before: forest.key(of: slot)!, in: tree, orderedBy: { forest.rank(of: $0)! < place })
    }

    func entry(at index: Int, in tree: UInt32) -> RankForest.Entry? {
        forest.entry(at: hidden == nil ? index : place(ofVisible: index, in: tree), in: tree)
    }

    /// Calls `body` for the visible entries at `indices` in order, until it returns false.
    func forEach(in tree: UInt32, at indices: Range<Int>, _ body: (RankForest.Entry) -> Bool) {
        guard hidden != nil else { return forest.forEach(in: tree, at: indices, body) }
        let indices = indices.clamped(to: 0..<count(in: tree))
        guard !indices.isEmpty else { return }
        let first = place(ofVisible: indices.lowerBound, in: tree)
        var rest = indices.count
        forest.forEach(in: tree, at: first..<forest.count(in: tree)) { entry in
            if isHidden(entry.slot) { return true }
            rest -= 1
            return body(entry) && rest > 0
        }
    }

    /// The same in descending order, from the highest index down.
    func forEachDescending(in tree: UInt32, at indices: Range<Int>, _ body: (RankForest.Entry) -> Bool) {
        guard hidden != nil else { return forest.forEachDescending(in: tree, at: indices, body) }
        let indices = indices.clamped(to: 0..<count(in: tree))
        guard !indices.isEmpty else { return }
        let last = place(ofVisible: indices.upperBound - 1, in: tree)
        var rest = indices.count
        forest.forEachDescending(in: tree, at: 0..<last + 1) { entry in
            if isHidden(entry.slot) { return true }
            rest -= 1
            return body(entry) && rest > 0
        }
    }

    /// The place in the forest of the visible entry with an index.
    private func place(ofVisible index: Int, in tree: UInt32) -> Int {
        guard let hidden else { return index }
        // Without those before it, the n-th hidden entry has `rank - n` visible ones in front.
        let hiddenBefore = (0..<hidden.forest.count(in: tree)).partitioningIndex {
            forest.rank(of: hidden.forest.entry(at: $0, in: tree)!.slot)! - $0 > index
        }
        return index + hiddenBefore
    }
}
