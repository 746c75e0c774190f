package import Leaderboards

/// The reward of one player in one ranking of a season. Stored when it is claimed, and then never changed.
package struct Claim: Hashable, FieldCoded {
    package var reward: Reward
    /// In their cohort, if there is one.
    package var rank: Int
    /// Nil while it isn't claimed.
    package var claimedAt: Timestamp?
    /// By which a retry is told from a second claim.
    package var requestKey: [UInt8]?

    package init(reward: Reward, rank: Int, claimedAt: Timestamp? = nil, requestKey: [UInt8]? = nil) {
        (self.reward, self.rank, self.claimedAt, self.requestKey) = (reward, rank, claimedAt, requestKey)
    }

    package static let layout = Layout(
        Self.init, .value(\.reward), .count(\.rank), .optionalTime(\.claimedAt), .optionalBytes(\.requestKey))
}

/// Winners of a season, in the order of its ranking.
package struct RewardPage: Hashable, FieldCoded {
    package struct Winner: Hashable, FieldCoded {
        package var user: [UInt8]
        package var claim: Claim

        package init(user: [UInt8], claim: Claim) { (self.user, self.claim) = (user, claim) }

        package static let layout = Layout(Self.init, .bytes(\.user), .value(\.claim))
    }

    package var season: String?
    /// If not, these are the winners if the season ended now.
    package var isFinal = false
    package var winners: [Winner] = []
    /// The place in the ranking from which there may be more.
    package var next: Int?

    package init() {}

    package static let layout = Layout(Self.init).then(
        .optionalText(\.season), .flag(\.isFinal), .value(\.winners), .optionalCount(\.next))
}
