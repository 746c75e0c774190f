package import Leaderboards

/// What a tenant may use. Nil means unlimited.
package struct Plan: Hashable, Sendable {
    package var id: PlanID
    package var name: String
    package var quota: Quota
    package var version: Int64 = 0

    package init(id: PlanID, name: String, quota: Quota) {
        self.id = id
        self.name = name
        self.quota = quota
    }

    /// The plan of the tenant that a node creates at its first start.
    package static let unlimited = Plan(id: PlanID(unchecked: "unlimited"), name: "Unlimited", quota: Quota())
    package static let free = Plan(
        id: PlanID(unchecked: "free"), name: "Free",
        quota: Quota(
            requestsPerMonth: 1_000_000, leaderboards: 10, entries: 100_000, storedBytes: 100 << 20, streams: 10,
            projects: 2, keys: 10, rate: Rate(requests: 50, seconds: 1, burst: 100)))
    package static let studio = Plan(
        id: PlanID(unchecked: "studio"), name: "Studio",
        quota: Quota(
            requestsPerMonth: 100_000_000, leaderboards: 1000, entries: 10_000_000, storedBytes: 10 << 30,
            streams: 1000, projects: 20, keys: 200, rate: Rate(requests: 2000, seconds: 1, burst: 4000)))
}

/// The limits of a plan. They apply to each project, unless noted otherwise.
package struct Quota: Hashable, Sendable, Codable {
    package var requestsPerMonth: Int64?
    package var leaderboards: Int64?
    package var entries: Int64?
    package var storedBytes: Int64?
    /// Open streaming connections.
    package var streams: Int64?
    /// For the whole tenant.
    package var projects: Int64?
    package var keys: Int64?
    /// For the project. Keys, users and addresses may have lower limits.
    package var rate: Rate?
    /// True: beyond the limits of requests, entries and stored bytes the game goes on, and only new leaderboards and keys
    /// are refused.
    package var isSoft: Bool?
    /// Overrides the default of `historyLimit`.
    package var historyBytes: Int64?
    /// Set by `GracePeriod` for one project, and never stored.
    package var graceEnd: Timestamp?

    private enum CodingKeys: String, CodingKey {
        case leaderboards, entries, streams, projects, keys, rate
        case requestsPerMonth = "requests_per_month"
        case storedBytes = "stored_bytes"
        case isSoft = "soft"
        case historyBytes = "history_bytes"
    }

    package init(
        requestsPerMonth: Int64? = nil, leaderboards: Int64? = nil, entries: Int64? = nil, storedBytes: Int64? = nil,
        streams: Int64? = nil, projects: Int64? = nil, keys: Int64? = nil, rate: Rate? = nil
    ) {
        self.requestsPerMonth = requestsPerMonth
        self.leaderboards = leaderboards
        self.entries = entries
        self.storedBytes = storedBytes
        self.streams = streams
        self.projects = projects
        self.keys = keys
        self.rate = rate
    }
}

extension Quota {
    /// The bytes beyond which a project's oldest history is dropped.
    package var historyLimit: Int64? {
        historyBytes ?? (isSoft == true ? nil : storedBytes.map { max($0, 4 << 20) })
    }

    /// For the whole tenant.
    package var auditEntryLimit: Int64? { historyLimit.map { max($0 / 4096, 1000) } }

    /// Whether it has a limit that playing uses up.
    package var limitsPlaying: Bool { requestsPerMonth != nil || entries != nil || storedBytes != nil }

    /// Whether the scores and reads of a project go on beyond its limits.
    package func letsPlay(_ project: Project) -> Bool { isSoft == true && project.settings.stopsAtLimits != true }
}

/// A rate limit: `requests` per `seconds` in the long run, and up to `burst` at once.
package struct Rate: Hashable, Sendable, Codable {
    /// 1 to 10,000,000.
    package var requests: Int
    /// 1 to 86,400.
    package var seconds: Int
    /// 1 to 10,000,000.
    package var burst: Int

    package init(requests: Int, seconds: Int, burst: Int) {
        self.requests = requests
        self.seconds = seconds
        self.burst = burst
    }

    package var isValid: Bool {
        1...10_000_000 ~= requests && 1...86_400 ~= seconds && 1...10_000_000 ~= burst
    }
}
