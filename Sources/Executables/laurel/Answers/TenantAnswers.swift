// Tenants and what belongs to them, as the admin API describes them.

struct Tenant: Decodable, Sendable {
    var id: String
    var name: String
    var plan: String
    var status: String
    var createdAt: String
    var version: Int64
}

struct Project: Decodable, Sendable {
    var id: String
    var tenant: String
    var name: String
    var environment: String
    var status: String
    var createdAt: String
    var version: Int64
}

struct Member: Decodable, Sendable {
    var id: String
    var tenant: String
    var email: String
    var role: String
    var status: String
    var createdAt: String
    var version: Int64
}

struct MemberToken: Decodable, Sendable {
    var id: String
    var member: String
    var name: String
    var hint: String
    var status: String
    var createdAt: String
    var expiresAt: String?
    var revokedAt: String?
    var replacedBy: String?
    var version: Int64
    /// The token itself, only when it is new.
    var token: String?
}

struct Key: Decodable, Sendable {
    var id: String
    var project: String
    var name: String
    var hint: String
    var status: String
    var scopes: [String]
    /// Nil: all.
    var leaderboards: [String]?
    var rate: Rate?
    var createdAt: String
    var expiresAt: String?
    var revokedAt: String?
    var replacedBy: String?
    var lastUsedAt: String?
    var version: Int64
    /// The key itself, only when it is new.
    var key: String?
}

/// A rate limit: the number of requests, the period in seconds, and the burst size.
struct Rate: Decodable, Sendable, Cell {
    var requests: Int64
    var seconds: Int64
    var burst: Int64

    var cell: String { "\(requests)/\(seconds)s:\(burst)" }
}

struct Plan: Decodable, Sendable {
    var id: String
    var name: String
    var quota: Quota
    var version: Int64
}

/// The limits of a plan. Nil: unlimited.
struct Quota: Decodable, Sendable {
    var requestsPerMonth: Int64?
    var leaderboards: Int64?
    var entries: Int64?
    var storedBytes: Int64?
    var streams: Int64?
    var projects: Int64?
    var keys: Int64?
    var rate: Rate?
    var soft: Bool?

    /// All limits but the rate, with the names of their metrics.
    static let limits: [(name: String, limit: @Sendable (Quota) -> Int64?)] = [
        ("requests_per_month", \.requestsPerMonth), ("leaderboards", \.leaderboards), ("entries", \.entries),
        ("stored_bytes", \.storedBytes), ("streams", \.streams), ("projects", \.projects), ("keys", \.keys),
    ]
}

/// The rates of a project's settings.
struct ProjectRates: Decodable, Sendable {
    var rate: Rate?
    var keyRate: Rate?
    var userRate: Rate?
    var addressRate: Rate?

    var all: [(name: String, rate: Rate?)] {
        [("rate", rate), ("key_rate", keyRate), ("user_rate", userRate), ("address_rate", addressRate)]
    }
}

struct ProjectLimits: Decodable, Sendable {
    var plan: String
    var quota: Quota
    var rates: ProjectRates
    /// By metric.
    var use: [String: Int64]
}

struct ProjectSettings: Decodable, Sendable {
    var settings: Answer<ProjectRates>
    /// Names of secrets that are set.
    var hidden: [String]
    var version: Int64
}

struct RequestFilter: Decodable, Sendable {
    var project: String
    var mode: String
    var threshold: Int64
    var rules: [Answer<Rule>]

    struct Rule: Decodable, Sendable {
        var id: String
        var title: String
        var score: Int64
        var enabled: Bool
        var reported: Int64
        var refused: Int64
    }
}

struct ProjectUsage: Decodable, Sendable {
    var days: [Day]
    /// By metric.
    var total: [String: Int64]
    var now: [String: Int64]

    struct Day: Decodable, Sendable {
        var day: String
        var metrics: [String: Int64]
    }
}

struct AuditEntry: Decodable, Sendable {
    var at: String
    var actor: String
    var action: String
    var target: String
    var tenant: String?
    var detail: String
}

struct Anomaly: Decodable, Sendable {
    var at: String
    var project: String
    var key: String?
    var leaderboard: String?
    var kind: String
    var explanation: String
}
