package import Leaderboards

/// A season's result: its state, and some of the winners of all its rankings.
package struct WinnerPage: Hashable, FieldCoded {
    package enum State: UInt8, Sendable, ByteCodedCase {
        /// The winners are a preview while it runs, and until it closes after its end.
        case running, ended
        case held, settled

        package var name: String {
            switch self {
            case .running: "running"
            case .ended: "ended"
            case .held: "held"
            case .settled: "settled"
            }
        }
    }

    /// Why a season that has ended isn't settled.
    package enum Wait: UInt8, Sendable, ByteCodedCase {
        case lateScores, verdicts, reviews, confirmation

        package var name: String {
            switch self {
            case .lateScores: "late_scores"
            case .verdicts: "verdicts"
            case .reviews: "reviews"
            case .confirmation: "confirmation"
            }
        }

        /// Completes "It is waiting for".
        package var words: String {
            switch self {
            case .lateScores: "late scores"
            case .verdicts: "verdicts on its winners' runs"
            case .reviews: "decisions on its open reviews"
            case .confirmation: "your confirmation"
            }
        }
    }

    /// One prize of one player.
    package struct Winner: Hashable, FieldCoded {
        package var user: [UInt8]
        /// What they have claimed, or else can claim. With a clan, its rank is the clan's.
        package var claim: Claim
        /// The score that decided the rank. Nil if they have claimed, and lost their place since.
        package var score: Score?
        package var cohort: Int?
        package var league: String?
        package var clan: [UInt8]?

        package init(user: [UInt8], claim: Claim) { (self.user, self.claim) = (user, claim) }

        package var ranking: RankingName {
            cohort.map { .value(dimension: Tournament.cohortDimension, String($0)) } ?? claim.reward.scope.name
        }

        package static let layout = Layout(Self.init, .bytes(\.user), .value(\.claim)).then(
            .optional(\.score), .optionalCount(\.cohort), .optionalText(\.league), .optionalBytes(\.clan))
    }

    /// Where a page begins.
    package struct Place: Hashable, FieldCoded {
        /// The number of the ranking. Levels come last, and go by their dimension and value instead.
        package var ranking = 0
        package var dimension = 0
        package var value = 0
        /// The cohort or clan within the ranking, and the row within that.
        package var section = 0
        package var row = 0
        /// Set behind the last ranking: the next claim to look at, by the rest of its note's key.
        package var claim: [UInt8]?

        package init(claim: [UInt8]? = nil) { self.claim = claim }

        package static let layout = Layout({ Self() }).then(
            .count(\.ranking, atMost: 1 << 10), .count(\.dimension, atMost: 1 << 10), .count(\.value, atMost: 1 << 31),
            .count(\.section, atMost: 1 << 31), .count(\.row, atMost: 1 << 31), .optionalBytes(\.claim))
    }

    /// Nil if the window has no such season, as before an event starts.
    package var season: String?
    package var state = State.running
    package var wait: Wait?
    package var settlement: Settlement?
    package var winners: [Winner] = []
    /// The prizes that are left out because they wait for a verdict.
    package var withheldCount = 0
    package var next: Place?

    package init() {}

    package static let layout = Layout(Self.init).then(
        .optionalText(\.season), .value(\.state), .optional(\.wait), .optional(\.settlement), .value(\.winners),
        .count(\.withheldCount), .optional(\.next))
}

/// What `result.settled` says about a season.
package struct SettledResult: Hashable, FieldCoded {
    /// With the first places of the main ranking, unless those are clans.
    package var season: SettledSeason
    /// Nil if each level has its own leader.
    package var mainRanking: RankingName?
    package var clans: [GroupPage.Group] = []
    package var winners: [WinnerPage.Winner] = []
    package var hasMoreWinners = false

    package init(season: SettledSeason) { self.season = season }

    package static let firstCountMax = 10
    package static let winnerCountMax = 50

    package static let layout = Layout(Self.init, .value(\.season)).then(
        .optional(\.mainRanking), .value(\.clans), .value(\.winners), .flag(\.hasMoreWinners))
}

/// The results of one leaderboard that wait for somebody.
package struct HeldResults: FieldCoded {
    package struct Season: Hashable, FieldCoded {
        package var window: String
        package var id: String
        package var wait: WinnerPage.Wait
        /// When it closed, in real time.
        package var since: Timestamp

        package init(window: String, id: String, wait: WinnerPage.Wait, since: Timestamp) {
            (self.window, self.id, self.wait, self.since) = (window, id, wait, since)
        }

        package static let layout = Layout(Self.init, .text(\.window), .text(\.id), .value(\.wait), .time(\.since))
    }

    package var leaderboard: LeaderboardKey
    /// The oldest first. Empty while the leaderboard is only on disk.
    package var seasons: [Season]

    package init(leaderboard: LeaderboardKey, seasons: [Season]) {
        (self.leaderboard, self.seasons) = (leaderboard, seasons)
    }

    package static let layout = Layout(Self.init, .value(\.leaderboard), .value(\.seasons))
}
