import Leaderboards
import ShardModel

/// The bans, strikes and prizes of one copy of a leaderboard, which an older copy must honour when it takes its place.
///
/// Stored in tombstones, in the order of the properties.
struct Commitments: Sendable {
    struct Strike: Sendable {
        let id: IDHash
        let player: IDHash
        let receivedAt: Timestamp
    }

    /// A closed season with rewards.
    struct PaidSeason: Sendable {
        let name: SeasonName
        let end: Timestamp
        let content: ContentHash
        let rewardsChecksum: UInt64
        /// 0 if there are no claims.
        let claimsChecksum: UInt64
        let encodedResult: [UInt8]?
    }

    /// Seasons until `end` were dropped, and their claims with them.
    struct DroppedSeasons: Sendable {
        let window: String
        let end: Timestamp
    }

    let incarnation: UInt64
    /// Nil for the copy that is being served.
    var deletedAt: Timestamp?
    let clockOffsetMilliseconds: Int64
    /// Of banned players, followed by `Members.erasureTraces`.
    var banned: [IDHash]
    var strikes: [Strike] = []
    var seasons: [PaidSeason] = []
    var dropped: [DroppedSeasons] = []
    /// Nil in a tombstone. Otherwise the copy still exists, and its claims and strikes can be read.
    var bannedNames: [[UInt8]]?

    static let banMarks = HidingReason.leaderboard.rawValue | HidingReason.verdict.rawValue

    var isEmpty: Bool { banned.isEmpty && strikes.isEmpty && seasons.isEmpty && dropped.isEmpty }

    /// Whether this copy can be served after a later one without undoing anything.
    func covers(_ later: Commitments) -> Bool {
        guard Set(banned).isSuperset(of: later.banned),
            Set(strikes.map(\.id)).isSuperset(of: later.strikes.map(\.id))
        else { return false }
        let claims = Dictionary(later.seasons.map { ($0.name, $0.claimsChecksum) }) { first, _ in first }
        return seasons.allSatisfy { own in
            if let other = claims[own.name] { return other == 0 || other == own.claimsChecksum }
            return !later.dropped.contains { $0.window == own.name.window && own.end <= $0.end }
        }
    }
}
