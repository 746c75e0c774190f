import Admission
import ControlPlane
import Cryptography
import Formats
import FoundationEssentials
import Tenancy
import UseCases

/// Reads the settings for players' tokens, and checks every key.
struct PlayerTokenReader {
    var findings: Findings
    var privateRanges: [AddressRange] = []

    static let keyCountMax = 20
    static let secretByteCountMin = 32

    func settings(_ reader: ObjectReader) -> PlayerTokenSettings {
        var settings = PlayerTokenSettings()
        settings.issuer = reader.text("issuer", byteCount: 1...512)
        settings.audience = reader.text("audience", byteCount: 1...512)
        settings.lifetimeSecondsMax =
            reader.integer("lifetime_seconds_max", in: 1...31_536_000).map { Int($0) } ?? settings.lifetimeSecondsMax
        settings.offlineSecondsMax = reader.integer("offline_seconds_max", in: 0...31_536_000).map { Int($0) }
        let found = keySources(reader, required: true)
        (settings.keys, settings.keySetURL) = (found.keys, found.url)
        reader.end()
        return settings
    }

    /// Reads `keys` and `key_set_url`.
    func keySources(_ reader: ObjectReader, required: Bool) -> (
        keys: [PlayerTokenSettings.VerificationKey], url: String?
    ) {
        let elements = reader.elements("keys", countMax: Self.keyCountMax)
        let keys = elements?.compactMap { key($0.value, at: $0.path) } ?? []
        let ids = keys.map(\.id)
        if Set(ids).count < ids.count {
            findings.add(reader.field("keys"), .value, "Two keys have the same id, or both have none.")
        }
        let hasAddress = reader.has("key_set_url")
        let needsAddress = required && (elements?.isEmpty ?? true)
        let address = url(reader, "key_set_url", required: needsAddress && hasAddress)
        if needsAddress, !hasAddress {
            findings.add(reader.path, .missing, "Either keys or key_set_url is required to verify tokens.")
        }
        return (keys, address)
    }

    private func key(_ value: JSONValue, at path: String) -> PlayerTokenSettings.VerificationKey? {
        let reader = ObjectReader(value, at: path, findings)
        let id = reader.text("id", byteCount: 1...255)
        let algorithm = reader.choice(
            "algorithm", of: PlayerTokenSettings.VerificationKey.Algorithm.self, required: true)
        let material = reader.text("material", byteCount: 1...4096, required: true)
        reader.end()
        guard let algorithm, let material else { return nil }
        let (isValid, rule) =
            switch algorithm {
            case .hs256:
                (
                    (Data(base64Encoded: material)?.count ?? 0) >= Self.secretByteCountMin,
                    "a secret of at least \(Self.secretByteCountMin) bytes in base64"
                )
            case .es256: (P256PublicKey(pem: material) != nil, "a public key of the curve P-256 in PEM")
            case .rs256: (RSAPublicKey(pem: material) != nil, "an RSA public key of 2048 to 4096 bits in PEM")
            }
        if isValid { return .init(id: id, algorithm: algorithm, material: material) }
        findings.add(reader.field("material"), .value, "For \(algorithm.rawValue) it must be \(rule).")
        return nil
    }

    /// On the internet only over TLS: anyone who can change the answer could make tokens for any player.
    func url(_ reader: ObjectReader, _ name: String, required: Bool = false) -> String? {
        guard let text = reader.text(name, byteCount: 1...2000, required: required) else { return nil }
        if let host = KeySetURL(text, privateRanges: privateRanges)?.host, Origin.isHost(host[...]) { return text }
        findings.add(
            reader.field(name), .value,
            "It must have the form https://host/path, with port 443 or 8443, and no user name or fragment.")
        return nil
    }
}
