package import ControlPlane
package import Leaderboards

/// Why a request is denied.
package enum Denial: Error, Hashable, Sendable {
    /// The request has no key and no token.
    case missingCredential
    /// The key or token is unknown, revoked, expired, or from a deleted project. Clients don't learn which.
    case invalidCredential
    /// Neither a player's token nor the request names a project.
    case unnamedProject
    case tenantSuspended
    case addressDenied
    /// With nil for a permanent block.
    case playerBlocked(until: Timestamp?)
    case missingScope(Scopes)
    case foreignLeaderboard
    /// A player's token is for scores of its own user only.
    case foreignUser
    /// The leaderboard accepts scores from the game's servers only.
    case authoritativeLeaderboard
    case rateLimited(RateFigures)
    /// The plan's requests of the month are used up.
    case monthIsUsedUp(limit: Int64)
    /// The signature is missing, malformed, too old or wrong.
    case invalidSignature(String)
    /// The signature was used before.
    case replayedSignature
    /// The key is unknown, but may be new: the database has been unavailable for too long.
    case unavailable
}

/// The state of the limit that refuses a request, or else that it came closest to.
package struct RateFigures: Hashable, Sendable {
    /// The subject of the limit.
    package var subject: Subject
    package var limit: Rate
    package var remaining: Int
    /// The time until the burst is full again.
    package var untilFullNanoseconds: UInt64
    /// The time until the same request would be allowed; nil if it is allowed, or never will be.
    package var retryAfterNanoseconds: UInt64?

    package enum Subject: String, Hashable, Sendable, CaseIterable {
        case project, key, user, address
    }

    /// Rounded up, since a client that is a little early is refused again.
    package var retryAfterSeconds: Int? { retryAfterNanoseconds.map { Int(($0 + 999_999_999) / 1_000_000_000) } }
}
