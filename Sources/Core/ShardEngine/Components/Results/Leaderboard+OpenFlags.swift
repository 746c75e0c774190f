import Leaderboards
import RankTrees
import ShardModel

// The open reviews that affect a result.
extension Leaderboard {
    /// Counts those that were opened before the closing, about players with a row in the season, even erased ones.
    func countOpenReviews(of slot: SeasonSlot, atMost limit: Int = .max) -> Int {
        guard let board = slot.board else { return 0 }
        let last = slot.isClosed ? self[slot.note.closing]?.reviewCount ?? 0 : .max
        let hasErased = openReviews.keys.contains { $0.starts(with: Pseudonym.prefix) }
        let rows = hasErased ? board.candidates(among: members.withdrawn).filter { board.slot(of: $0) != nil } : []
        let erased = Set(rows.compactMap(members.pseudonym))
        var count = 0
        for (user, reviews) in openReviews {
            guard members.find(user).flatMap(board.slot) != nil || erased.contains(user) else { continue }
            count += reviews.count { $0.number <= last }
            if count >= limit { return limit }
        }
        return count
    }

    /// Whether a result that waited for reviews has one about a player again, which was reopened or follows a strike.
    func holdsClaim(of user: [UInt8], in slot: SeasonSlot) -> Bool {
        guard let reviews = openReviews[user], let result = self[slot.note.result], result.hold != nil,
            result.settlement?.cause != .moderator
        else { return false }
        let last = self[slot.note.closing]?.reviewCount ?? 0
        return reviews.contains { $0.number <= last }
    }

    /// When the first review that hides a member was opened. Nil unless only open reviews hide them.
    func hidingByOpenReviews(of member: UInt32) -> Milestone? {
        guard members.marks[member] == HidingReason.review.rawValue else { return nil }
        let first = openReviews[members.name(of: member)]?.filter(\.hides).min { $0.number < $1.number }
        return first.map { Milestone(reviewCount: $0.number, at: $0.at) }
    }
}
