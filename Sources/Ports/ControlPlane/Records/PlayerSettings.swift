/// How Steam's session tickets are verified.
package struct SteamSettings: Hashable, Sendable, Codable {
    package var appID: Int64
    /// The publisher's key, a secret.
    package var webAPIKey: String
    /// What the game passes to `GetAuthTicketForWebApi`.
    package var identity = "laurel"
    /// Overrides `defaultURL`.
    package var url: String?

    package static let defaultURL = "https://partner.steam-api.com/ISteamUserAuth/AuthenticateUserTicket/v1/"

    package init(appID: Int64, webAPIKey: String) {
        self.appID = appID
        self.webAPIKey = webAPIKey
    }

    private enum CodingKeys: String, CodingKey {
        case identity, url
        case appID = "app_id"
        case webAPIKey = "web_api_key"
    }
}

/// The sessions that Laurel issues to players.
package struct SessionSettings: Hashable, Sendable, Codable {
    package var allowsGuests = true
    package var tokenSeconds = 3600
    /// New guests for each address. Nil for the default.
    package var guestRate: Rate?
    /// Account operations for each address. Nil for the default.
    package var accountRate: Rate?
    /// The maximum offline age for sessions and issuers' tokens. Nil for that of `playerTokens`.
    package var offlineSecondsMax: Int?

    package init() {}

    private enum CodingKeys: String, CodingKey {
        case allowsGuests = "guests"
        case tokenSeconds = "token_seconds"
        case guestRate = "guest_rate"
        case accountRate = "account_rate"
        case offlineSecondsMax = "offline_seconds_max"
    }
}

/// The rules for players' names.
package struct NameSettings: Hashable, Sendable, Codable {
    package var isUnique = false
    package var blockedWords: [String] = []
    /// Whether a score's `metadata.name` is a public name.
    package var isFromMetadata = false

    package init() {}

    private enum CodingKeys: String, CodingKey {
        case isUnique = "unique"
        case blockedWords = "blocked_words"
        case isFromMetadata = "from_metadata"
    }
}
