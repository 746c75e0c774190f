package import Leaderboards

/// When and why a season's rewards became payable.
package struct Settlement: Hashable, FieldCoded {
    /// Stored, so never reuse a number.
    package enum Cause: UInt8, Sendable, ByteCodedCase {
        case closing, reviews, moderator

        package var name: String {
            switch self {
            case .closing: "closing"
            case .reviews: "reviews"
            case .moderator: "moderator"
            }
        }
    }

    /// By the leaderboard's clock.
    package var at: Timestamp
    package var cause: Cause

    package init(at: Timestamp, cause: Cause) { (self.at, self.cause) = (at, cause) }

    package static let layout = Layout(Self.init, .time(\.at), .value(\.cause))
}

/// A season and its top places at the moment of its settlement.
package struct SettledSeason: Hashable, FieldCoded {
    package struct Winner: Hashable, FieldCoded {
        package var user: [UInt8]
        package var rank: Int
        package var score: Score
        package var cohort: Int?
        package var reward: String?

        package static let layout = Layout(
            Self.init, .bytes(\.user), .count(\.rank), .value(\.score), .optionalCount(\.cohort),
            .optionalText(\.reward))
    }

    package var window: String
    package var season: String
    package var settlement: Settlement
    package var playerCount: Int
    package var first: [Winner]
    /// Not part of the layout.
    package var scope = RewardScope.leaderboard

    package static let layout = Layout(
        { Self(window: $0, season: $1, settlement: $2, playerCount: $3, first: $4) },
        .text(\.window), .text(\.season), .value(\.settlement), .count(\.playerCount), .value(\.first))
}

extension SettledSeason {
    package init(
        window: String, season: String, _ settlement: Settlement, playerCount: Int, first: [SeasonResult.Place]
    ) {
        (self.window, self.season, self.settlement, self.playerCount) = (window, season, settlement, playerCount)
        self.first = first.map {
            Winner(user: $0.user, rank: $0.rank, score: $0.score, cohort: $0.cohort, reward: $0.reward?.name)
        }
    }
}

/// A claim that a moderator has replaced with a better one.
package struct ClaimUpgrade: Hashable, FieldCoded {
    package var claim: Claim
    package var replaced: Claim

    package init(_ claim: Claim, replacing replaced: Claim) { (self.claim, self.replaced) = (claim, replaced) }

    package static let layout = Layout(Self.init, .value(\.claim), .value(\.replaced))
}
