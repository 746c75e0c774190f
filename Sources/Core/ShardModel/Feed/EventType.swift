/// The type of an event. The letter is part of an event's id, so never reuse one.
package enum EventType: Character, CaseIterable, Sendable {
    /// An entry changed, in the all-time ranking or in a season.
    case scoreChanged = "c"
    /// A score that changed no entry.
    case scoreKept = "k"
    /// A member came to the first place of a ranking.
    case leaderChanged = "l"
    /// A score changed an entry on a level. The score itself is in a `scoreChanged` or `scoreKept`.
    case levelScoreChanged = "C"
    case levelLeaderChanged = "L"
    case entryRemoved = "r"
    /// A member sent no score for long.
    case entryExpired = "i"
    /// A member was hidden, or shown again.
    case entryHidden = "h"
    case entryShown = "s"
    /// The same in all leaderboards of the project.
    case userHidden = "b"
    case userShown = "p"
    case userErased = "x"
    case seasonOpened = "o"
    case seasonClosed = "e"
    /// The rewards of a closed season became payable.
    case seasonSettled = "f"
    /// The same once for all its rankings, with their winners.
    case resultSettled = "R"
    /// A season that isn't kept any longer.
    case seasonRemoved = "g"
    case leaderboardCreated = "n"
    case leaderboardChanged = "u"
    /// All scores were ranked again by other rules.
    case leaderboardReplaced = "a"
    case leaderboardDeleted = "d"
    case rewardClaimed = "w"
    case rewardUpgraded = "j"
    /// Settlements, claims and upgrades on a level, and in the overall standings.
    case levelSettled = "F"
    case levelRewardClaimed = "W"
    case levelRewardUpgraded = "J"
    case standingsSettled = "G"
    case standingsRewardClaimed = "X"
    case standingsRewardUpgraded = "K"
    /// A user joined or left a group without a score.
    case groupChanged = "m"
    /// A score broke a review rule.
    case reviewOpened = "v"
    /// A moderator took a score out of all rankings, or put it back.
    case scoreStruck = "t"
    case scoreRestored = "z"

    package var name: String {
        switch self {
        case .scoreChanged: "score.changed"
        case .scoreKept: "score.kept"
        case .scoreStruck: "score.struck"
        case .scoreRestored: "score.restored"
        case .leaderChanged: "leader.changed"
        case .levelScoreChanged: "level.score_changed"
        case .levelLeaderChanged: "level.leader_changed"
        case .entryRemoved: "entry.removed"
        case .entryExpired: "entry.expired"
        case .entryHidden: "entry.hidden"
        case .entryShown: "entry.shown"
        case .userHidden: "user.hidden"
        case .userShown: "user.shown"
        case .userErased: "user.erased"
        case .seasonOpened: "season.opened"
        case .seasonClosed: "season.closed"
        case .seasonSettled: "season.settled"
        case .resultSettled: "result.settled"
        case .seasonRemoved: "season.removed"
        case .leaderboardCreated: "leaderboard.created"
        case .leaderboardChanged: "leaderboard.changed"
        case .leaderboardReplaced: "leaderboard.replaced"
        case .leaderboardDeleted: "leaderboard.deleted"
        case .rewardClaimed: "reward.claimed"
        case .rewardUpgraded: "reward.upgraded"
        case .levelSettled: "level.settled"
        case .levelRewardClaimed: "level.reward_claimed"
        case .levelRewardUpgraded: "level.reward_upgraded"
        case .standingsSettled: "standings.settled"
        case .standingsRewardClaimed: "standings.reward_claimed"
        case .standingsRewardUpgraded: "standings.reward_upgraded"
        case .groupChanged: "group.changed"
        case .reviewOpened: "review.opened"
        }
    }

    /// The types in event lists. Reviews go only to webhooks, because reading them needs the `admin` scope.
    package static let listed = allCases.filter { $0 != .reviewOpened }

    /// Those in a list that names no types. Its readers have each season's end already, in the older events.
    package static let listedByDefault = listed.filter { $0 != .resultSettled }

    /// Subscribers get the types that came after 0.2.0 only if they ask for them. These have capital letters.
    package var isOptIn: Bool { rawValue < "a" }

    /// Whether it is about a level or the standings.
    package var isOnLevels: Bool { isOptIn && self != .resultSettled }

    package var isLead: Bool { self == .leaderChanged || self == .levelLeaderChanged }

    /// Whether it has the outcome of a score. There are far more of these than of all others.
    package var isOutcome: Bool { isScore || self == .levelScoreChanged }

    /// Each submission has at most one of these.
    package var isScore: Bool { self == .scoreChanged || self == .scoreKept }

    package init?(name: some StringProtocol) {
        guard let type = Self.listed.first(where: { $0.name == name }) else { return nil }
        self = type
    }
}
