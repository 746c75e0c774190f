import Leaderboards
import RankTrees

// Leaderboards whose first column has integers. A double is exact only up to 2^53, so these functions replace those
// that take doubles.
extension SortedSet {
    package var hasIntegers: Bool { leaderboard.rules.first.type == .integer }

    /// A member's score; nil without an entry. Precondition: `hasIntegers`.
    package func integer(of member: UnsafeRawBufferPointer) -> Int64? {
        guard let number = leaderboard.members.table.find(member), let slot = leaderboard.allTime.slot(of: number),
            let key = leaderboard.allTime.ranking.forest.key(of: slot)
        else { return nil }
        return Int64(bitPattern: leaderboard.rules.first.bits(ofKey: key))
    }

    /// The exact score of a member, if it's an integer that `score` may not hold.
    package func longInteger(_ score: Double, of member: UnsafeRawBufferPointer) -> Int64? {
        score.magnitude >= 0x1p53 && hasIntegers ? integer(of: member) : nil
    }

    /// Number of entries with a score below this one, or up to it if `inclusive`. Precondition: `hasIntegers`.
    package func count(below score: Int64, inclusive: Bool) -> Int {
        let column = leaderboard.rules.first
        let isReversed = column.order == .descending
        let key = column.key(ofBits: UInt64(bitPattern: score))
        let ofKey =
            inclusive == isReversed
            ? leaderboard.allTime.ranking.count(below: key, in: 0)
            : leaderboard.allTime.ranking.count(upTo: key, in: 0)
        return isReversed ? count - ofKey : ofKey
    }
}
