import Admission
import ControlPlane
import Formats
import Leaderboards
import UseCases

/// Reads a project's settings, and reports the errors of all fields.
struct ProjectSettingsReader {
    /// The quota of the tenant's plan.
    var quota: Quota
    var findings: Findings
    /// The private addresses at which identity providers may be.
    var loginRanges: [AddressRange] = []

    static let originCountMax = 100
    static let addressCountMax = 1000
    static let leaderboardCountMax = 1000
    static let submitSecretByteCount = 32...256

    /// - Parameter patch: the requested change. Only changed fields must fit the plan, which may have shrunk since they
    ///   were set.
    func settings(_ document: JSONValue, patch: JSONValue) -> ProjectSettings {
        var settings = ProjectSettings()
        let reader = ObjectReader(document, findings)
        guard case .object = patch else {
            findings.add("", .type, "Expected an object, not \(patch.kind).")
            return settings
        }
        settings.rate = Rate.read(reader, "rate")
        if let rate = settings.rate, let allowed = quota.rate, patch["rate"] != nil, !rate.fits(allowed) {
            findings.add("rate", .planLimit, "The plan allows \(allowed.text).")
        }
        settings.keyRate = Rate.read(reader, "key_rate")
        settings.userRate = Rate.read(reader, "user_rate")
        settings.addressRate = Rate.read(reader, "address_rate")
        settings.fairShares = reader.flag("fair_shares") ? true : nil
        settings.corsOrigins =
            reader.texts("cors_origins", countMax: Self.originCountMax, Origin.problem) ?? []
        if settings.corsOrigins.contains("*"), settings.corsOrigins.count > 1 {
            findings.add("cors_origins", .value, "* allows every origin, so it must be the only one.")
        }
        settings.allowedAddresses =
            reader.texts("allowed_addresses", countMax: Self.addressCountMax, Self.addressProblem) ?? []
        settings.deniedAddresses =
            reader.texts("denied_addresses", countMax: Self.addressCountMax, Self.addressProblem) ?? []
        if let filter = reader.object("filter") { settings.filter = self.filter(filter) }
        let tokens = PlayerTokenReader(findings: findings, privateRanges: loginRanges)
        settings.playerTokens = reader.object("player_tokens").map(tokens.settings)
        LoginSettingsReader(tokens: tokens).read(reader, into: &settings)
        settings.authoritativeLeaderboards =
            reader.texts("authoritative_leaderboards", countMax: Self.leaderboardCountMax, LeaderboardPattern.problem)
            ?? []
        settings.submitSecret = submitSecret(reader)
        settings.history = reader.choice("history") ?? settings.history
        settings.hasHistoryBackpressure = reader.flag("history_backpressure") ? true : nil
        settings.timeZone = reader.text("time_zone", byteCount: 1...TimeZoneRules.idByteCountMax)
        if let name = settings.timeZone, TimeZoneRules(id: name) == nil {
            findings.add("time_zone", .value, "Expected UTC or a name of the IANA database, such as Europe/Oslo.")
        }
        settings.stopsAtLimits = reader.flag("stop_at_limits") ? true : nil
        settings.publicBoards = PublicBoard.read(reader, "public_boards")
        reader.end()
        return settings
    }

    private func filter(_ reader: ObjectReader) -> FilterSettings {
        var filter = FilterSettings()
        filter.mode = reader.choice("mode") ?? filter.mode
        let accepted = FilterPolicy.thresholdAccepted
        let thresholds = Int64(accepted.lowerBound)...Int64(accepted.upperBound)
        filter.threshold = reader.integer("threshold", in: thresholds).map { Int($0) } ?? filter.threshold
        filter.disabledRules =
            reader.texts("disabled_rules", countMax: FilterRule.allCases.count, byteCountMax: 64) {
                FilterRule(id: $0) == nil ? "There is no rule of this name." : nil
            } ?? []
        reader.end()
        return filter
    }

    private static func addressProblem(_ text: String) -> String? {
        do throws(AddressRangeProblem) {
            _ = try AddressRange(text)
            return nil
        } catch {
            return "It \(error)."
        }
    }

    private func submitSecret(_ reader: ObjectReader) -> String? {
        guard let secret = reader.text("submit_secret", byteCount: Self.submitSecretByteCount) else { return nil }
        if secret.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) { return secret }
        findings.add(
            "submit_secret", .value, "It may only have visible ASCII characters, such as hexadecimal digits or base64.")
        return nil
    }
}
