import Leaderboards
import RankTrees
import ShardModel

// The tie rule `member` orders equal scores by name, and the rows of erased members have none. Strikes and replays insert
// entries among them.
extension Board {
    /// Where a new entry goes: directly after the last entry that is known to precede it.
    func placeBesideErased(of slot: UInt32, key: UInt64, in target: Ranking) -> Ranking.Place {
        guard target === ranking else {
            return .after { self.ranking.forest.rank(of: $0)! < self.ranking.forest.rank(of: slot)! }
        }
        let equals = indices(of: key)
        let index = equals.partitioningIndex { index in
            let next = (index..<equals.upperBound).lazy.map(self.slot(at:)).first {
                !isErased($0) || compareFurther($0, slot) != 0
            }
            return next.map { !precedes($0, slot) } ?? true
        }
        return .index(index)
    }

    /// The index that gives a copied entry the same order relative to erased rows as in `model`. Nil if it is there.
    func indexBesideErased(of member: UInt32, asIn model: Board) -> Int? {
        guard hasNamelessTies, let slot = slot(of: member), let own = model.arrival(of: member) else { return nil }
        let index = ranking.forest.rank(of: slot)!
        var following = index + 1..<indices(of: ranking.forest.key(of: slot)!).upperBound
        if !isErased(slot) { following = following.prefix { isErased(self.slot(at: $0)) } }
        let end = following.partitioningIndex {
            let other = self.slot(at: $0)
            return compareFurther(other, slot) != 0 || model.arrival(of: self.member(of: other)) ?? .max >= own
        }
        return end - 1 == index ? nil : end - 1
    }

    private func isErased(_ slot: UInt32) -> Bool { members.withdrawn[member(of: slot)] != nil }
    private func slot(at index: Int) -> UInt32 { ranking.forest.entry(at: index, in: 0)!.slot }

    private func indices(of key: UInt64) -> Range<Int> {
        ranking.forest.count(below: key, in: 0)..<ranking.forest.count(upTo: key, in: 0)
    }

    /// Hides the row of an erased member, and removes its metadata.
    func keepPlace(at slot: UInt32) {
        setHidden(true, member(of: slot))
        hasNamelessTies = rules.tie == .member
        guard metadata[slot] != nil else { return }
        content -= hash(of: slot)
        touch(slot)
        setMetadata(nil, of: slot)
        content += hash(of: slot)
    }
}
