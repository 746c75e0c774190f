package import Leaderboards

extension BoardSelector {
    /// Meaningless for a dimension that describes players.
    package var rewardScope: RewardScope {
        isStandings ? .standings : dimension.map { .level(dimension: $0, value: value ?? "") } ?? .leaderboard
    }

    /// The same season in another ranking.
    package func selecting(_ scope: RewardScope) -> BoardSelector {
        switch scope {
        case .leaderboard: BoardSelector(window: window, season: season)
        case .level(let name, let value): BoardSelector(window: window, season: season, dimension: name, value: value)
        case .standings: BoardSelector(window: window, season: season).standings
        }
    }
}

extension RewardScope {
    package var eventTypes: (settled: EventType, claimed: EventType, upgraded: EventType) {
        switch self {
        case .leaderboard: (.seasonSettled, .rewardClaimed, .rewardUpgraded)
        case .level: (.levelSettled, .levelRewardClaimed, .levelRewardUpgraded)
        case .standings: (.standingsSettled, .standingsRewardClaimed, .standingsRewardUpgraded)
        }
    }
}

/// u8 0 for the leaderboard, 2 for the standings, or 1 followed by the level's dimension and value as runs.
extension RewardScope: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        guard case .level(let dimension, let value) = self else {
            return writer.write(UInt8(self == .standings ? 2 : 0))
        }
        writer.write(UInt8(1))
        writer.writeRun(dimension)
        writer.writeRun(value)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: self = .leaderboard
        case 1: self = .level(dimension: try reader.readString(), value: try reader.readString())
        case 2: self = .standings
        default: throw .invalid("scope of a reward")
        }
    }
}
