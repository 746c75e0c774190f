import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import Tenancy

/// The gatekeeper's denials, as clients see them.
extension Problem {
    init(_ denial: Denial) {
        switch denial {
        case .missingCredential: self.init(.missingAPIKey, "Send the key as X-Api-Key, or as Authorization: Bearer.")
        case .invalidCredential: self.init(.invalidAPIKey, "The key is unknown, revoked or expired.")
        case .unnamedProject:
            self.init(.invalidAPIKey, "The token has no prj claim. Send the project's ID in the Laurel-Project header.")
        case .tenantSuspended: self.init(.tenantSuspended, "Its data is kept. The service's operator can tell you why.")
        case .addressDenied: self.init(.addressDenied, "The project's settings list the addresses that may use it.")
        case .playerBlocked(let until):
            self.init(
                .playerBlocked, "A moderator has blocked the player \(until.map { "until \($0)" } ?? "permanently").")
        case .missingScope(let scope):
            self.init(.missingScope, "The request needs the scope \(scope.names.joined(separator: " and ")).")
        case .foreignLeaderboard: self.init(.foreignLeaderboard, "The key or token is for other leaderboards only.")
        case .authoritativeLeaderboard:
            self.init(.foreignLeaderboard, "Only the game's servers may submit scores to it, not players.")
        case .foreignUser: self.init(.foreignUser, "A player's token only acts for that player.")
        case .rateLimited(let figures): self.init(figures)
        case .monthIsUsedUp(let limit):
            self.init(
                .planLimit, "The plan allows \(limit) requests a month for each project, and none is left for you.")
        case .invalidSignature(let reason): self.init(.signatureInvalid, reason)
        case .replayedSignature:
            self.init(
                .signatureReplayed,
                "A request with this time and nonce was received before. Sign every request separately.")
        case .unavailable:
            self.init(.unavailable, "The key can't be checked at the moment.", retryAfter: 1)
        }
        if code.status == 401 { headers[.wwwAuthenticate] = "Bearer" }
    }

    static var scoresPaused: Problem {
        Problem(
            .historyBehind, "The project has history_backpressure on, so scores are refused until it catches up.",
            retryAfter: HistoryBackpressure.retryAfterSeconds)
    }

    init(invalidCredential detail: String) {
        self.init(Denial.invalidCredential)
        self.detail = detail
    }

    /// Whether the limit of the client's address has refused the request.
    var isAboutAddress: Bool { code == .rateLimited && detail.hasPrefix(Self.limit(of: .address)) }

    private static func limit(of subject: RateFigures.Subject) -> String { "The limit of the \(subject.rawValue)" }

    private init(_ figures: RateFigures) {
        let limit = figures.limit
        self.init(
            .rateLimited,
            "\(Self.limit(of: figures.subject)) is \(limit.requests) requests in \(limit.seconds) s, "
                + "\(limit.burst) at once.",
            retryAfter: figures.retryAfterSeconds)
        headers.append(figures)
        if let wait = figures.retryAfterNanoseconds {
            counts = [Count("retry_after_milliseconds", Int((wait + 999_999) / 1_000_000))]
        }
    }
}
