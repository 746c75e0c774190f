import Leaderboards
import ShardModel

/// The moderation of one player under one key.
struct PlayerCase: Hashable {
    enum Ban: UInt8 {
        case direct = 1
        /// The player was hidden in a source of this key's set, and the cause isn't known.
        case inherited
    }

    /// More causes become one ban, because a rebuild under a new temporary key adds one each time. Log replay relies on
    /// the number.
    static let inheritedCountMax = 64

    let user: [UInt8]
    var ban: Ban?
    /// The latest for each kind of rule.
    var reviews: [ScoreReview] = []
    var inherited: [HidingCause] = []

    var isBanned: Bool { ban != nil || user.isPlayer && inherited.contains(where: \.isBan) }
    var isEmpty: Bool { ban == nil && reviews.isEmpty && inherited.isEmpty }
    var isCounted: Bool { ban == .direct || !reviews.isEmpty }
    var inheritedCount: Int { inherited.count + (ban == .inherited ? 1 : 0) }
    var hides: Bool { hidesByItself || user.isPlayer && inherited.contains(where: \.hides) }

    private var hidesByItself: Bool { ban != nil || reviews.contains(where: \.hides) }

    /// Only what a moderator has hidden under this key.
    var pruned: PlayerCase {
        PlayerCase(
            user: user, ban: ban == .direct ? ban : nil, reviews: reviews.filter { $0.hides && $0.decision != nil })
    }

    /// For a player who erases their own reviews, here and at each origin.
    var withBansForReviews: PlayerCase {
        var player = PlayerCase(user: user, ban: hidesByItself ? .direct : nil)
        for cause in inherited where cause.hides { player.inherit(HidingCause(user: user, origin: cause.origin)) }
        return player
    }

    /// Including the reviews that don't hide.
    func ownCauses(under key: LeaderboardKey) -> [HidingCause] {
        let bans = ban.map { [HidingCause(user: user, origin: $0 == .direct ? key.id : "")] } ?? []
        return bans + reviews.map { HidingCause(user: user, origin: key.id, review: $0.id, hides: $0.hides) }
    }

    func causes(under key: LeaderboardKey) -> [HidingCause] { (ownCauses(under: key) + inherited).filter(\.hides) }

    /// Whether inheriting it would change nothing.
    func has(_ cause: HidingCause) -> Bool { cause.origin.isEmpty ? ban != nil : inherited.contains(cause) }

    mutating func inherit(_ cause: HidingCause) {
        if cause.origin.isEmpty { return ban = ban ?? .inherited }
        inherited = inherited.filter { !cause.isSame(as: $0) } + [cause]
        if inherited.count > Self.inheritedCountMax { inherited.removeAll { !$0.hides } }
        if inherited.count > Self.inheritedCountMax { (ban, inherited) = (ban ?? .inherited, []) }
    }

    func disinherited(keepingHiding: Bool) -> PlayerCase {
        PlayerCase(
            user: user, ban: keepingHiding || ban == .direct ? ban : nil, reviews: reviews,
            inherited: keepingHiding ? inherited.filter(\.hides) : [])
    }
}

/// The cases of one key, by player.
typealias PlayerCases = [[UInt8]: PlayerCase]

extension PlayerCases {
    var conceals: Bool { self[HidingCause.concealment.user] != nil }
}
