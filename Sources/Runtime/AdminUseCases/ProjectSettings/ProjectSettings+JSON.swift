package import ControlPlane
package import Formats
import Leaderboards

extension ProjectSettings {
    /// All settings including secrets, only for merging with a patch.
    var json: JSONValue { document(withSecrets: true) }

    /// All settings without secrets.
    package var shown: JSONValue { document(withSecrets: false) }

    /// The paths of the secrets that are set.
    package var hidden: [String] {
        var paths = playerTokens?.keys.secretPaths(below: "player_tokens") ?? []
        for (index, issuer) in (issuers ?? []).enumerated() {
            paths += issuer.keys.secretPaths(below: "issuers[\(index)]")
        }
        if steam != nil { paths.append("steam.web_api_key") }
        return paths + (submitSecret == nil ? [] : ["submit_secret"])
    }

    private func document(withSecrets: Bool) -> JSONValue {
        settingsObject([
            "rate": rate?.json, "key_rate": keyRate?.json, "user_rate": userRate?.json,
            "address_rate": addressRate?.json, "fair_shares": fairShares.map(JSONValue.boolean),
            "cors_origins": .strings(corsOrigins),
            "allowed_addresses": .strings(allowedAddresses), "denied_addresses": .strings(deniedAddresses),
            "filter": [
                "mode": .string(filter.mode.rawValue), "threshold": .integer(filter.threshold),
                "disabled_rules": .strings(filter.disabledRules),
            ],
            "player_tokens": playerTokens?.document(withSecrets: withSecrets),
            "issuers": issuers.map { JSONValue.array($0.map { $0.document(withSecrets: withSecrets) }) },
            "steam": steam?.document(withSecrets: withSecrets), "sessions": sessions?.json, "names": names?.json,
            "authoritative_leaderboards": .strings(authoritativeLeaderboards), "history": .string(history.rawValue),
            "history_backpressure": hasHistoryBackpressure.map(JSONValue.boolean), "time_zone": .optional(timeZone),
            "stop_at_limits": stopsAtLimits.map(JSONValue.boolean), "public_boards": .array(publicBoards.map(\.json)),
            "submit_secret": withSecrets ? .optional(submitSecret) : nil,
        ])
    }

    /// Adds known secrets to the keys that a patch names without them, so that a client can send back what it was
    /// shown.
    func completing(_ patch: JSONValue) -> JSONValue {
        let ownKeys = playerTokens?.keys ?? []
        let completed = patch.replacing("player_tokens") { $0.replacingElements(of: "keys", ownKeys.completing) }
        return completed.replacingElements(of: "issuers") { element in
            let name = element["name"] ?? element["preset"]
            guard let known = issuers?.first(where: { JSONValue.string($0.name) == name }) else { return element }
            return element.replacingElements(of: "keys", known.keys.completing)
        }
    }

    /// The fields that differ, for the audit log, with their values unless they are secret or long.
    func differences(from old: ProjectSettings) -> String {
        let (new, before) = (json, old.json)
        guard case .object(let members) = new, case .object(let olds) = before else { return "" }
        let names = members.map(\.name) + olds.map(\.name).filter { new[$0] == nil }
        return names.filter { new[$0] != before[$0] }.map { name in
            if ["submit_secret", "player_tokens", "issuers", "steam", "names"].contains(name) {
                return "\(name) \(new[name] == nil ? "removed" : before[name] == nil ? "set" : "changed")"
            }
            return "\(name): \(before[name] ?? .null) → \(new[name] ?? .null)"
        }.joined(separator: "; ")
    }
}

extension JSONValue {
    fileprivate func replacingElements(of name: String, _ change: (JSONValue) -> JSONValue) -> JSONValue {
        guard case .array(let elements)? = self[name] else { return self }
        let changed = JSONValue.array(elements.map(change))
        return replacing(name) { _ in changed }
    }

    fileprivate func replacing(_ name: String, _ change: (JSONValue) -> JSONValue) -> JSONValue {
        guard case .object(var members) = self, let index = members.firstIndex(where: { $0.name == name }) else {
            return self
        }
        members[index].value = change(members[index].value)
        return .object(members)
    }
}
