import Admission
import ControlPlane
import Cryptography
import FoundationEssentials
import JSON

/// Reads the settings for players' tokens, and checks every key.
struct PlayerTokenReader {
    var findings: Findings

    static let keyCountMax = 20
    static let secretByteCountMin = 32

    func settings(_ reader: ObjectReader) -> PlayerTokenSettings {
        var settings = PlayerTokenSettings()
        settings.issuer = reader.text("issuer", byteCount: 1...512)
        settings.audience = reader.text("audience", byteCount: 1...512)
        settings.lifetimeSecondsMax =
            reader.integer("lifetime_seconds_max", in: 1...31_536_000).map { Int($0) } ?? settings.lifetimeSecondsMax
        settings.offlineSecondsMax = reader.integer("offline_seconds_max", in: 0...31_536_000).map { Int($0) }
        let elements = reader.elements("keys", countMax: Self.keyCountMax)
        settings.keys = elements?.compactMap { key($0.value, at: $0.path) } ?? []
        let ids = settings.keys.map(\.id)
        if Set(ids).count < ids.count {
            findings.add(reader.field("keys"), .value, "Two keys have the same id, or both have none.")
        }
        let hasAddress = reader.has("key_set_url")
        settings.keySetURL = keySetURL(reader)
        if elements?.isEmpty ?? true, !hasAddress {
            findings.add(reader.path, .missing, "Either keys or key_set_url is required to verify tokens.")
        }
        reader.end()
        return settings
    }

    private func key(_ value: JSONValue, at path: String) -> PlayerTokenSettings.VerificationKey? {
        let reader = ObjectReader(value, at: path, findings)
        let id = reader.text("id", byteCount: 1...255)
        let algorithm = reader.choice(
            "algorithm", of: PlayerTokenSettings.VerificationKey.Algorithm.self, required: true)
        let material = reader.text("material", byteCount: 1...4096, required: true)
        reader.end()
        guard let algorithm, let material else { return nil }
        switch algorithm {
        case .hs256:
            guard let secret = Data(base64Encoded: material), secret.count >= Self.secretByteCountMin else {
                findings.add(
                    reader.field("material"), .value,
                    "For HS256 it must be a secret of at least \(Self.secretByteCountMin) bytes in base64.")
                return nil
            }
        case .es256:
            guard P256PublicKey(pem: material) != nil else {
                findings.add(
                    reader.field("material"), .value, "For ES256 it must be a public key of the curve P-256 in PEM.")
                return nil
            }
        }
        return .init(id: id, algorithm: algorithm, material: material)
    }

    /// Only over TLS: anyone who can change the answer could make tokens for any player.
    private func keySetURL(_ reader: ObjectReader) -> String? {
        guard let text = reader.text("key_set_url", byteCount: 1...2000) else { return nil }
        if isKeySetURL(text) { return text }
        findings.add(
            reader.field("key_set_url"), .value,
            "It must have the form https://host/path, with port 443 or 8443, and no user name or fragment.")
        return nil
    }

    private func isKeySetURL(_ text: String) -> Bool {
        guard let address = WebAddress(text) else { return false }
        return address.isSecure && [443, 8443].contains(address.port) && Origin.isHost(address.host[...])
    }
}
