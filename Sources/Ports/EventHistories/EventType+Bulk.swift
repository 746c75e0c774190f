package import ShardModel

extension EventType {
    /// The types that can be as frequent as scores. All others are *rare*, and overtake a backlog of these.
    package static let bulk: Set<EventType> = [
        .scoreChanged, .scoreKept, .leaderChanged, .entryExpired, .levelScoreChanged, .levelLeaderChanged,
    ]

    package var isBulk: Bool { Self.bulk.contains(self) }
}

extension EventQuery {
    package var excludesScores: Bool { !types.isEmpty && !types.contains(where: \.isOutcome) }
}
