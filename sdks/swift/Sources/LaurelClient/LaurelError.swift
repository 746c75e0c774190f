import Foundation

/// What is wrong with one field of a request.
public struct FieldError: Sendable, Hashable {
    public let field: String
    public let code: String
    public let message: String

    init(_ json: JSON) {
        field = json["field"].string ?? ""
        code = json["code"].string ?? ""
        message = json["message"].string ?? ""
    }
}

public struct LaurelError: Error, Hashable, LocalizedError, CustomStringConvertible {
    /// One of docs/reference/errors.md, or `network`, `timeout`, `no_token`, `not_signed_in`, `bad_answer`, `queue_full`.
    public let code: String
    public let detail: String
    /// Often empty.
    public let errors: [FieldError]
    /// 0 without an answer.
    public let status: Int
    public let requestID: String?
    public let retryAfter: Duration?
    /// Of a submission or claim: with this key it can be sent again.
    public internal(set) var idempotencyKey: String?
    /// A failed token renewal says nothing about the request that needed the token.
    var isFromRenewal = false

    init(_ code: String, _ detail: String, _ head: Head? = nil, errors: [FieldError] = []) {
        self.code = code
        self.errors = errors
        self.detail = detail
        status = head?.status ?? 0
        requestID = head?.requestID
        retryAfter = head?.retryAfter
    }

    /// Reads a problem document, or one element of a batch's results.
    init(problem json: JSON, _ head: Head? = nil) {
        self.init(
            json["code"].string ?? "bad_answer", json["detail"].string ?? "",
            head ?? Head(status: json["status"].int ?? 0, type: "", requestID: nil, retryAfter: nil),
            errors: (json["errors"].array ?? []).map { FieldError($0) })
    }

    public var description: String { "\(code): \(detail)" }
    public var errorDescription: String? { description }

    static func badAnswer(_ head: Head? = nil) -> Self { Self("bad_answer", "The answer isn't from Laurel.", head) }

    static let notSignedIn = Self("not_signed_in", "Sign in first. That needs a client with a publishable key.")

    var isPassing: Bool { [0, 429, 502, 503, 504].contains(status) }
    var isOffline: Bool { isPassing || code == "bad_answer" }

    /// Whether a queued score has to wait for something that needn't stop the others.
    var isHold: Bool { ["plan_limit", "shard_corrupted", "unknown_leaderboard"].contains(code) && !isFromRenewal }

    /// Whether the score might be accepted without its attachment.
    var isAboutSize: Bool {
        !isFromRenewal && (status == 413 || code == "limit_reached" || (code == "plan_limit" && retryAfter == nil))
    }

    /// Whether it settles a queued score.
    var isFinal: Bool {
        !isFromRenewal && 400..<500 ~= status && status != 401 && status != 429 && !Self.waiting.contains(code)
    }

    /// Refusals that aren't about the score.
    private static let waiting: Set = [
        "address_denied", "bad_answer", "missing_scope", "not_found", "plan_limit", "player_blocked", "slow_body",
        "tenant_suspended",
    ]
}

func backoff(_ delay: Duration, _ count: Int, atMost longest: Duration, after error: (any Error)?) -> Duration {
    ((error as? LaurelError)?.retryAfter ?? .zero) + min(longest, delay * (1 << min(count, 30)))
        * Double.random(in: 0...1)
}
