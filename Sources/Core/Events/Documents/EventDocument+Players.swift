package import ShardModel

extension EventType {
    /// Whether players may read their own events of this type.
    package var isForPlayers: Bool {
        switch self {
        case .scoreChanged, .scoreKept, .entryRemoved, .entryExpired, .rewardClaimed, .groupChanged: true
        case .rewardUpgraded: true
        case .levelRewardClaimed, .levelRewardUpgraded, .standingsRewardClaimed, .standingsRewardUpgraded: true
        case .levelSettled, .standingsSettled, .resultSettled: false
        case .scoreStruck, .scoreRestored, .seasonSettled, .reviewOpened: false
        // A hidden player never becomes the leader, and would notice that the event is missing.
        case .leaderChanged, .levelLeaderChanged: false
        case .levelScoreChanged: true
        case .entryHidden, .entryShown, .userHidden, .userShown, .userErased, .seasonOpened, .seasonClosed,
            .seasonRemoved, .leaderboardCreated, .leaderboardChanged, .leaderboardReplaced, .leaderboardDeleted:
            false
        }
    }
}

extension EventDocument {
    /// The event as it would be if its user weren't hidden.
    ///
    /// Edits the text, because writing it again could change how numbers look. The flag comes before any nested object,
    /// such as metadata with a member of the same name.
    package var withoutHiddenFlag: EventDocument {
        guard let flag = details.prefix(while: { $0 != "{" }).firstRange(of: #","hidden":true"#) else { return self }
        var event = self
        event.details.removeSubrange(flag)
        return event
    }
}
