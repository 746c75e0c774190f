package import Leaderboards

extension BoardSelector {
    /// Meaningless for a dimension that describes players.
    package var rewardScope: RewardScope {
        if let clanDimension { return .clans(dimension: clanDimension) }
        return isStandings ? .standings : dimension.map { .level(dimension: $0, value: value ?? "") } ?? .leaderboard
    }

    package var rankingName: RankingName { rewardScope.name }

    /// The same season in a named ranking. Nil if the name needs the definition or a player to be resolved.
    package func selecting(named name: RankingName) -> BoardSelector? {
        switch name {
        case .main, .cohort: nil
        case .scores: selecting(.leaderboard)
        case .standings: standings
        case .clans(let dimension): clans(by: dimension ?? RankingName.clanDimension)
        case .value(let dimension, let value): selecting(.level(dimension: dimension, value: value))
        }
    }

    /// The same season in another ranking.
    package func selecting(_ scope: RewardScope) -> BoardSelector {
        switch scope {
        case .leaderboard: BoardSelector(window: window, season: season)
        case .level(let name, let value): BoardSelector(window: window, season: season, dimension: name, value: value)
        case .standings: BoardSelector(window: window, season: season).standings
        case .clans(let dimension): clans(by: dimension)
        }
    }
}

extension RewardScope {
    package var eventTypes: (settled: EventType, claimed: EventType, upgraded: EventType) {
        switch self {
        case .leaderboard, .clans: (.seasonSettled, .rewardClaimed, .rewardUpgraded)
        case .level: (.levelSettled, .levelRewardClaimed, .levelRewardUpgraded)
        case .standings: (.standingsSettled, .standingsRewardClaimed, .standingsRewardUpgraded)
        }
    }
}

/// u8 0 for the leaderboard, 2 for the standings, 1 followed by the level's dimension and value as runs, or 3 followed by
/// the clans' dimension.
extension RewardScope: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        switch self {
        case .leaderboard: writer.write(UInt8(0))
        case .level(let dimension, let value):
            writer.write(UInt8(1))
            writer.writeRun(dimension)
            writer.writeRun(value)
        case .standings: writer.write(UInt8(2))
        case .clans(let dimension):
            writer.write(UInt8(3))
            writer.writeRun(dimension)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 0: self = .leaderboard
        case 1: self = .level(dimension: try reader.readString(), value: try reader.readString())
        case 2: self = .standings
        case 3: self = .clans(dimension: try reader.readString())
        default: throw .invalid("scope of a reward")
        }
    }
}
