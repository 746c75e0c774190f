package import Leaderboards

/// Settings of a project. Stored as one JSON document; missing members have their defaults.
package struct ProjectSettings: Hashable, Sendable {
    /// For the whole project. Can't exceed the plan's.
    package var rate: Rate?
    /// For each key without a rate of its own.
    package var keyRate: Rate?
    /// For each user of player tokens.
    package var userRate: Rate?
    /// For each address (with IPv6, each /64).
    package var addressRate: Rate?
    /// True: each player and address gets only a share of the project's limits, and secret keys keep a reserve.
    package var fairShares: Bool?
    /// Origins from which browsers may call. `*` allows all; empty, none.
    package var corsOrigins: [String] = []
    /// If not empty, only these may call. Addresses, or ranges such as `10.0.0.0/8`.
    package var allowedAddresses: [String] = []
    package var deniedAddresses: [String] = []
    package var filter = FilterSettings()
    package var playerTokens: PlayerTokenSettings?
    /// Nil rather than empty.
    package var issuers: [LoginIssuer]?
    package var steam: SteamSettings?
    package var sessions: SessionSettings?
    package var names: NameSettings?
    /// Leaderboards that accept scores only from the game's own servers, with a key, not with player tokens.
    package var authoritativeLeaderboards: [String] = []
    /// If set, submissions must be signed with this secret. See `SubmitSignature`.
    package var submitSecret: String?
    package var history = HistoryChoice.changes
    /// When `history` last changed, in milliseconds since 1970. Not for clients.
    package var historyChangedAt: Int64?
    /// True once any player has chosen to appear anonymously. Not for clients.
    package var usesAnonymity: Bool?
    /// True: scores are refused when the history is about to drop their events.
    package var hasHistoryBackpressure: Bool?
    /// The IANA name of the zone in which the days of analytics begin. Nil: UTC.
    package var timeZone: String?
    /// True: scores and reads are refused at the plan's limits, also if those are soft.
    package var stopsAtLimits: Bool?
    package var publicBoards: [PublicBoard] = []
    /// Changed by requests of their own, since they have secrets.
    package var endpoints: [WebhookEndpoint] = []

    package init() {}

    /// The settings of a new project. One that an earlier release created keeps the defaults.
    package static var initial: ProjectSettings {
        var settings = ProjectSettings()
        settings.fairShares = true
        return settings
    }

    package var hasFairShares: Bool { fairShares == true }

    package var pausesForHistory: Bool { hasHistoryBackpressure == true && history != .nothing }

    package var zone: TimeZoneRules { timeZone.flatMap { TimeZoneRules(id: $0) } ?? .utc }
}

extension Quota {
    /// Where a hard plan stops the devices of a project with fair shares. The rest is reserved for secret keys.
    package var deviceRequestsPerMonth: Int64? { requestsPerMonth.map { $0 - $0 / 20 } }
}

/// Settings of the request filter, which looks for attacks in text.
package struct FilterSettings: Hashable, Sendable {
    package var mode = Mode.detect
    /// Total score from which a request is blocked.
    package var threshold = 5
    /// Ids of disabled rules.
    package var disabledRules: [String] = []

    package enum Mode: String, Hashable, Sendable, Codable, CaseIterable {
        case off, detect, block
    }

    package init() {}
}

/// Which player tokens are accepted.
package struct PlayerTokenSettings: Hashable, Sendable {
    /// If set, tokens must have this issuer.
    package var issuer: String?
    package var audience: String?
    /// Limit for the remaining lifetime, from now until `exp`.
    package var lifetimeSecondsMax = 86_400
    /// How far back a token may date a score. Nil for the default.
    package var offlineSecondsMax: Int?
    /// A week, the longest grace period of a window.
    package static let offlineSecondsDefault = 604_800
    package var keys: [VerificationKey] = []
    /// URL of the tenant's published keys (JWKS), which are refreshed every few minutes.
    package var keySetURL: String?

    package init() {}

    package struct VerificationKey: Hashable, Sendable {
        /// The tokens' `kid`. Nil: for tokens without one.
        package var id: String?
        package var algorithm: Algorithm
        /// HS256: the secret in base64, at least 32 bytes. Otherwise the public key as PEM.
        package var material: String

        package init(id: String?, algorithm: Algorithm, material: String) {
            self.id = id
            self.algorithm = algorithm
            self.material = material
        }

        package enum Algorithm: String, Hashable, Sendable, Codable, CaseIterable {
            case hs256 = "HS256"
            case es256 = "ES256"
            case rs256 = "RS256"
        }
    }
}

// MARK: - Coding

// In this file, since the compiler otherwise doesn't synthesize `encode(to:)`. Missing members have their defaults, so
// that settings stored by older versions stay readable.

extension ProjectSettings: Codable {
    private enum CodingKeys: String, CodingKey {
        case rate, filter, history, issuers, steam, sessions, names
        case historyChangedAt = "history_changed_at"
        case hasHistoryBackpressure = "history_backpressure"
        case usesAnonymity = "uses_anonymity"
        case keyRate = "key_rate"
        case userRate = "user_rate"
        case addressRate = "address_rate"
        case fairShares = "fair_shares"
        case corsOrigins = "cors_origins"
        case allowedAddresses = "allowed_addresses"
        case deniedAddresses = "denied_addresses"
        case playerTokens = "player_tokens"
        case authoritativeLeaderboards = "authoritative_leaderboards"
        case submitSecret = "submit_secret"
        case publicBoards = "public_boards"
        case timeZone = "time_zone"
        case stopsAtLimits = "stop_at_limits"
        case endpoints
    }

    package init(from decoder: any Decoder) throws {
        self.init()
        let members = try decoder.container(keyedBy: CodingKeys.self)
        rate = try members.decodeIfPresent(Rate.self, forKey: .rate)
        keyRate = try members.decodeIfPresent(Rate.self, forKey: .keyRate)
        userRate = try members.decodeIfPresent(Rate.self, forKey: .userRate)
        addressRate = try members.decodeIfPresent(Rate.self, forKey: .addressRate)
        fairShares = try members.decodeIfPresent(Bool.self, forKey: .fairShares)
        corsOrigins = try members.decodeIfPresent([String].self, forKey: .corsOrigins) ?? []
        allowedAddresses = try members.decodeIfPresent([String].self, forKey: .allowedAddresses) ?? []
        deniedAddresses = try members.decodeIfPresent([String].self, forKey: .deniedAddresses) ?? []
        filter = try members.decodeIfPresent(FilterSettings.self, forKey: .filter) ?? FilterSettings()
        playerTokens = try members.decodeIfPresent(PlayerTokenSettings.self, forKey: .playerTokens)
        issuers = try members.decodeIfPresent([LoginIssuer].self, forKey: .issuers)
        steam = try members.decodeIfPresent(SteamSettings.self, forKey: .steam)
        sessions = try members.decodeIfPresent(SessionSettings.self, forKey: .sessions)
        names = try members.decodeIfPresent(NameSettings.self, forKey: .names)
        authoritativeLeaderboards =
            try members.decodeIfPresent([String].self, forKey: .authoritativeLeaderboards) ?? []
        submitSecret = try members.decodeIfPresent(String.self, forKey: .submitSecret)
        history = try members.decodeIfPresent(HistoryChoice.self, forKey: .history) ?? history
        historyChangedAt = try members.decodeIfPresent(Int64.self, forKey: .historyChangedAt)
        hasHistoryBackpressure = try members.decodeIfPresent(Bool.self, forKey: .hasHistoryBackpressure)
        usesAnonymity = try members.decodeIfPresent(Bool.self, forKey: .usesAnonymity)
        timeZone = try members.decodeIfPresent(String.self, forKey: .timeZone)
        stopsAtLimits = try members.decodeIfPresent(Bool.self, forKey: .stopsAtLimits)
        publicBoards = try members.decodeIfPresent([PublicBoard].self, forKey: .publicBoards) ?? []
        endpoints = try members.decodeIfPresent([WebhookEndpoint].self, forKey: .endpoints) ?? []
    }
}

extension FilterSettings: Codable {
    private enum CodingKeys: String, CodingKey {
        case mode, threshold
        case disabledRules = "disabled_rules"
    }

    package init(from decoder: any Decoder) throws {
        self.init()
        let members = try decoder.container(keyedBy: CodingKeys.self)
        mode = try members.decodeIfPresent(Mode.self, forKey: .mode) ?? mode
        threshold = try members.decodeIfPresent(Int.self, forKey: .threshold) ?? threshold
        disabledRules = try members.decodeIfPresent([String].self, forKey: .disabledRules) ?? []
    }
}

extension PlayerTokenSettings: Codable {
    private enum CodingKeys: String, CodingKey {
        case issuer, audience, keys
        case lifetimeSecondsMax = "lifetime_seconds_max"
        case offlineSecondsMax = "offline_seconds_max"
        case keySetURL = "key_set_url"
    }

    package init(from decoder: any Decoder) throws {
        self.init()
        let members = try decoder.container(keyedBy: CodingKeys.self)
        issuer = try members.decodeIfPresent(String.self, forKey: .issuer)
        audience = try members.decodeIfPresent(String.self, forKey: .audience)
        lifetimeSecondsMax = try members.decodeIfPresent(Int.self, forKey: .lifetimeSecondsMax) ?? lifetimeSecondsMax
        offlineSecondsMax = try members.decodeIfPresent(Int.self, forKey: .offlineSecondsMax)
        keys = try members.decodeIfPresent([VerificationKey].self, forKey: .keys) ?? []
        keySetURL = try members.decodeIfPresent(String.self, forKey: .keySetURL)
    }
}

/// An unknown algorithm would make the whole project unreadable for older nodes. So an RS256 key is stored as ES256 with
/// a flag, and they ignore it as invalid.
extension PlayerTokenSettings.VerificationKey: Codable {
    private enum CodingKeys: String, CodingKey {
        case id, algorithm, material, rsa
    }

    package init(from decoder: any Decoder) throws {
        let members = try decoder.container(keyedBy: CodingKeys.self)
        id = try members.decodeIfPresent(String.self, forKey: .id)
        algorithm = try members.contains(.rsa) ? .rs256 : members.decode(Algorithm.self, forKey: .algorithm)
        material = try members.decode(String.self, forKey: .material)
    }

    package func encode(to encoder: any Encoder) throws {
        var members = encoder.container(keyedBy: CodingKeys.self)
        try members.encodeIfPresent(id, forKey: .id)
        try members.encode(algorithm == .rs256 ? Algorithm.es256 : algorithm, forKey: .algorithm)
        try members.encode(material, forKey: .material)
        if algorithm == .rs256 { try members.encode(true, forKey: .rsa) }
    }
}
