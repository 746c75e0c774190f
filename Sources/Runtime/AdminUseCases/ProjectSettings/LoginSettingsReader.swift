import ControlPlane
import Formats
import NameRules
import UseCases

/// Reads the settings `issuers`, `steam`, `sessions` and `names`.
struct LoginSettingsReader {
    var tokens: PlayerTokenReader
    private var findings: Findings { tokens.findings }

    static let issuerCountMax = 10
    static let audienceCountMax = 10
    static let blockedWordCountMax = 2000

    /// Precondition: `settings` already has its `playerTokens`.
    func read(_ reader: ObjectReader, into settings: inout ProjectSettings) {
        for (path, value) in reader.elements("issuers", countMax: Self.issuerCountMax) ?? [] {
            let entry = issuer(ObjectReader(value, at: path, findings))
            if let problem = conflict(of: entry, with: settings) { findings.add(path, .value, problem) }
            settings.issuers = (settings.issuers ?? []) + [entry]
        }
        settings.steam = reader.object("steam").map(steam)
        settings.sessions = reader.object("sessions").map(sessions)
        settings.names = reader.object("names").map(names)
    }

    private func issuer(_ reader: ObjectReader) -> LoginIssuer {
        let isCustom = !reader.has("preset")
        let preset = reader.choice("preset", of: LoginIssuer.Preset.self, required: !isCustom)
        let name = word(reader, "name", byteCountMax: 32, required: isCustom) ?? preset?.rawValue ?? ""
        var issuer = LoginIssuer(name: name, audiences: audiences(reader, preset))
        if issuer.namespace == .guest || issuer.namespace == .steam {
            findings.add(reader.field("name"), .value, "The names guest and steam are reserved.")
        }
        issuer.preset = preset
        if preset?.needsDomain == true { issuer.domain = reader.text("domain", byteCount: 1...253, required: true) }
        if let domain = issuer.domain, !Origin.isHost(domain[...]) {
            findings.add(reader.field("domain"), .value, "Expected a host name in lower case, without https://.")
        }
        issuer.issuer = reader.text("issuer", byteCount: 1...512, required: isCustom)
        let found = tokens.keySources(reader, required: isCustom)
        (issuer.keys, issuer.keySetURL) = (found.keys, found.url)
        reader.end()
        return issuer
    }

    private func audiences(_ reader: ObjectReader, _ preset: LoginIssuer.Preset?) -> [String] {
        let countMax = preset?.hasOneAudience == true ? 1 : Self.audienceCountMax
        let audiences = reader.texts("audiences", countMax: countMax, required: true) { text in
            if preset == .unity, text.contains(":") { return "Expected the Unity project ID, without upid:." }
            return text.isEmpty ? "An audience can't be empty." : nil
        }
        if audiences?.isEmpty == true {
            findings.add(reader.field("audiences"), .missing, "At least one audience is required.")
        }
        return audiences ?? []
    }

    /// A token must lead to one user ID, and the players of `player_tokens` must keep theirs.
    private func conflict(of issuer: LoginIssuer, with settings: ProjectSettings) -> String? {
        let names = Set(issuer.acceptedIssuers)
        for other in settings.issuers ?? [] {
            if other.name == issuer.name { return "Another issuer is already named \(issuer.name)." }
            if !names.isDisjoint(with: other.acceptedIssuers),
                !Set(issuer.acceptedAudiences).isDisjoint(with: other.acceptedAudiences)
            {
                return "The issuer \(other.name) already accepts these tokens."
            }
        }
        guard let own = settings.playerTokens else { return nil }
        let sharesSet = own.keySetURL != nil && own.keySetURL == issuer.effectiveKeySetURL
        let sharesKey = !Set(own.keys.map(\.material)).isDisjoint(with: issuer.keys.map(\.material))
        let overlaps = own.issuer.map { names.contains($0) } ?? (sharesSet || sharesKey)
        return overlaps ? "player_tokens already accepts this issuer's tokens, and its players would get new IDs." : nil
    }

    private func steam(_ reader: ObjectReader) -> SteamSettings {
        var steam = SteamSettings(
            appID: reader.integer("app_id", in: 1...Int64(UInt32.max), required: true) ?? 0,
            webAPIKey: word(reader, "web_api_key", byteCountMax: 64, required: true) ?? "")
        steam.identity = word(reader, "identity", byteCountMax: 64) ?? steam.identity
        steam.url = tokens.url(reader, "url")
        if steam.url?.contains("?") == true { findings.add(reader.field("url"), .value, "It can't have a query.") }
        reader.end()
        return steam
    }

    private func sessions(_ reader: ObjectReader) -> SessionSettings {
        var sessions = SessionSettings()
        if reader.has("guests") { sessions.allowsGuests = reader.flag("guests") }
        if let seconds = reader.integer("token_seconds", in: 1...86_400) { sessions.tokenSeconds = Int(seconds) }
        sessions.guestRate = Rate.read(reader, "guest_rate")
        sessions.accountRate = Rate.read(reader, "account_rate")
        sessions.offlineSecondsMax = reader.integer("offline_seconds_max", in: 0...31_536_000).map { Int($0) }
        reader.end()
        return sessions
    }

    private func names(_ reader: ObjectReader) -> NameSettings {
        var names = NameSettings()
        names.isUnique = reader.flag("unique")
        names.blockedWords =
            reader.texts("blocked_words", countMax: Self.blockedWordCountMax, byteCountMax: 64, BlockedWords.problem)
            ?? []
        names.isFromMetadata = reader.flag("from_metadata")
        reader.end()
        return names
    }

    /// A text that needs no escaping in a URL.
    private func word(_ reader: ObjectReader, _ name: String, byteCountMax: Int, required: Bool = false) -> String? {
        guard let text = reader.text(name, byteCount: 1...byteCountMax, required: required) else { return nil }
        if text.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0)) }) { return text }
        findings.add(reader.field(name), .value, "Only the characters A-Z a-z 0-9 . _ - are allowed.")
        return nil
    }
}

extension SteamSettings {
    /// Keeps a member from having the stored key sent to a server of their own.
    func checkChange(from old: SteamSettings?, by patch: JSONValue, _ findings: Findings) {
        guard let old, url != nil, url != old.url, patch["steam"]?["web_api_key"] == nil else { return }
        findings.add("steam.web_api_key", .missing, "The key is required again when the URL changes.")
    }
}
