import ShardModel

/// Operation 39, sets the review rules.
struct ReviewRulesOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .reviewRules }

    let leaderboard: UInt32
    let rules: [ReviewRule]

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { $0[ReviewNote.rules] = rules.encoded }
        leaderboard.indexRules()
    }

    func didApply(to leaderboard: Leaderboard, in shard: Shard) { shard.reviews.listAsReviewed(leaderboard.key) }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.rules))
}

/// Operation 40, changes a review. Operation 41 hides or shows its player.
struct ReviewOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .review }

    /// Stored, so never reuse a number.
    enum Change: UInt8 {
        /// Like `store`, with an event.
        case open = 0
        case store = 1
        case remove = 2
    }

    let leaderboard: UInt32
    let change: Change
    let review: ScoreReview

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { notes in
            if let old = notes.review(review.id) { notes.set(old, isStored: false) }
            if change != .remove { notes.set(review, isStored: true) }
        }
        let members = leaderboard.members
        members.hidingVersion &+= 1
        if members.states.reviewIndex == nil { leaderboard.indexRules() }
        members.states.reviewIndex?.update(review.user, members.notes.reviews(of: review.user))
    }

    func didApply(to leaderboard: Leaderboard, in shard: Shard) { shard.reviews.listAsReviewed(leaderboard.key) }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .enumCase(\.change), .value(\.review))
}
