import ControlPlane
import Formats

extension PlayerTokenSettings {
    func document(withSecrets: Bool) -> JSONValue {
        settingsObject([
            "issuer": .optional(issuer), "audience": .optional(audience),
            "lifetime_seconds_max": .integer(lifetimeSecondsMax), "keys": keys.document(withSecrets: withSecrets),
            "offline_seconds_max": .optional(offlineSecondsMax.map { Int64($0) }), "key_set_url": .optional(keySetURL),
        ])
    }
}

extension LoginIssuer {
    func document(withSecrets: Bool) -> JSONValue {
        settingsObject([
            "name": .string(name), "preset": .optional(preset?.rawValue), "domain": .optional(domain),
            "issuer": .optional(issuer), "audiences": .strings(audiences),
            "keys": keys.isEmpty ? .null : keys.document(withSecrets: withSecrets), "key_set_url": .optional(keySetURL),
        ])
    }
}

extension SteamSettings {
    func document(withSecrets: Bool) -> JSONValue {
        settingsObject([
            "app_id": .integer(appID), "web_api_key": withSecrets ? .string(webAPIKey) : .null,
            "identity": .string(identity), "url": .optional(url),
        ])
    }
}

extension SessionSettings {
    var json: JSONValue {
        settingsObject([
            "guests": .boolean(allowsGuests), "token_seconds": .integer(tokenSeconds),
            "guest_rate": guestRate?.json ?? .null, "account_rate": accountRate?.json ?? .null,
            "offline_seconds_max": .optional(offlineSecondsMax.map { Int64($0) }),
        ])
    }
}

extension NameSettings {
    var json: JSONValue {
        [
            "unique": .boolean(isUnique), "blocked_words": .strings(blockedWords),
            "from_metadata": .boolean(isFromMetadata),
        ]
    }
}

extension [PlayerTokenSettings.VerificationKey] {
    func document(withSecrets: Bool) -> JSONValue {
        .array(
            map { key in
                let material: String? = withSecrets || key.algorithm != .hs256 ? key.material : nil
                return settingsObject([
                    "id": .optional(key.id), "algorithm": .string(key.algorithm.rawValue),
                    "material": .optional(material),
                ])
            })
    }

    func secretPaths(below path: String) -> [String] {
        indices.filter { self[$0].algorithm == .hs256 }.map { "\(path).keys[\($0)].material" }
    }

    /// Adds the known material to a key of a patch that has none.
    func completing(_ element: JSONValue) -> JSONValue {
        guard case .object(let members) = element, element["material"] == nil,
            let key = first(where: {
                JSONValue.optional($0.id) == (element["id"] ?? .null)
                    && JSONValue.string($0.algorithm.rawValue) == element["algorithm"]
            })
        else { return element }
        return .object(members + [JSONValue.Member("material", .string(key.material))])
    }
}

/// Omits null members, which a merge patch can't set.
func settingsObject(_ members: KeyValuePairs<String, JSONValue?>) -> JSONValue {
    .object(members.map { JSONValue.Member($0.key, $0.value ?? .null) }.filter { $0.value != .null })
}
