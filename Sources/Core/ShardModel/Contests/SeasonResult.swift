package import Leaderboards

/// The result of a season: its state, the rules that apply to it, and some of its places.
package struct SeasonResult: Hashable, FieldCoded {
    package enum State: UInt8, Sendable, ByteCodedCase {
        /// The places are a preview.
        case open
        case held, settled
    }

    package struct Place: Hashable, FieldCoded {
        package var user: [UInt8]
        /// In the cohort, if there is one.
        package var rank: Int
        package var score: Score
        package var cohort: Int?
        package var league: String?
        package var nextLeague: String?
        /// What the place earns now, which can differ from `claim` after a moderator's action.
        package var reward: Reward?
        package var claim: Claim?
        /// Whether `reward` is better than the claimed one.
        package var isUpgradable = false

        package init(user: [UInt8], rank: Int, score: Score) {
            (self.user, self.rank, self.score) = (user, rank, score)
        }

        package static let layout = Layout(Self.init, .bytes(\.user), .count(\.rank), .value(\.score)).then(
            .optionalCount(\.cohort), .optionalText(\.league), .optionalText(\.nextLeague), .optional(\.reward),
            .optional(\.claim), .flag(\.isUpgradable))
    }

    /// Nil if the window has no such season, as before an event starts.
    package var season: String?
    package var state = State.open
    /// Nil unless a result was stored.
    package var closedAt: Timestamp?
    package var settlement: Settlement?
    package var hold: ClaimHold?
    package var rewards: [Reward] = []
    package var leagues: Leagues?
    /// Includes the places that are kept for erased and hidden players.
    package var playerCount = 0
    package var openReviewCount = 0
    /// All seasons of the window whose claims are held.
    package var heldSeasons: [String] = []
    package var places: [Place] = []
    /// The claims of players who were hidden afterwards. Only on the first page.
    package var hiddenClaims: [RewardPage.Winner] = []
    /// The offset of the next page.
    package var next: Int?

    package init() {}

    package static let layout = Layout(Self.init).then(
        .optionalText(\.season), .value(\.state), .optionalTime(\.closedAt), .optional(\.settlement), .optional(\.hold),
        .value(\.rewards), .optional(\.leagues), .count(\.playerCount), .count(\.openReviewCount),
        .texts(\.heldSeasons), .value(\.places), .value(\.hiddenClaims), .optionalCount(\.next))
}

extension ClaimHold: ByteCodedCase {}

/// An enumeration that is stored as one byte.
package protocol ByteCodedCase: ByteCoded, RawRepresentable where RawValue == UInt8 {}

extension ByteCodedCase {
    package func write(to writer: inout ByteWriter) { writer.write(rawValue) }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard let value = Self(rawValue: try reader.read()) else { throw .invalid("\(Self.self)") }
        self = value
    }
}
