import ShardModel

// The open reviews that affect a result.
extension Leaderboard {
    /// Counts those that were opened before the closing, about players with a row in the season, even erased ones.
    func countOpenReviews(of slot: SeasonSlot, atMost limit: Int = .max) -> Int {
        guard let board = slot.board else { return 0 }
        let last = slot.isClosed ? reviewCount(atClosingOf: slot) : .max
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
        let last = reviewCount(atClosingOf: slot)
        return reviews.contains { $0.number <= last }
    }
}
