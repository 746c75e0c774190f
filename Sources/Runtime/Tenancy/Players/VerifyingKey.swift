internal import ControlPlane
internal import Cryptography
internal import Foundation
internal import Synchronization

/// A key that verifies tokens with one algorithm.
enum VerifyingKey: Sendable {
    indirect case secret(HMAC)
    case publicKey(P256PublicKey)
    case rsa(RSAPublicKey)

    static let secretByteCountMin = 32

    /// Nil if the material isn't a key for the algorithm.
    init?(_ key: PlayerTokenSettings.VerificationKey) {
        switch key.algorithm {
        case .hs256:
            guard let secret = Data(base64Encoded: key.material), secret.count >= Self.secretByteCountMin else {
                return nil
            }
            self = .secret(HMAC(key: secret))
        case .es256:
            guard let key = P256PublicKey(pem: key.material) else { return nil }
            self = .publicKey(key)
        case .rs256:
            guard let key = RSAPublicKey(pem: key.material) else { return nil }
            self = .rsa(key)
        }
    }

    /// Nil for a kind of key that isn't supported, and for one that isn't for signatures.
    init?(_ key: PublishedKey) {
        func number(_ text: String?) -> [UInt8] { Array(text.flatMap { Data(base64URL: $0.utf8) } ?? Data()) }
        guard key.isForSignatures else { return nil }
        if key.kty == "RSA", key.alg ?? "RS256" == "RS256",
            let publicKey = RSAPublicKey(modulus: number(key.n), exponent: number(key.e))
        {
            self = .rsa(publicKey)
        } else if key.kty == "EC", key.crv == "P-256", key.alg ?? "ES256" == "ES256",
            let publicKey = P256PublicKey(x: number(key.x), y: number(key.y))
        {
            self = .publicKey(publicKey)
        } else {
            return nil
        }
    }

    /// Whether this key signed the token, with the algorithm that the token names.
    func verifies(_ parsed: PlayerTokens.ParsedToken) -> Bool { verifies(parsed.signed, with: parsed.algorithm) }

    func verifies(_ token: SignedToken, with algorithm: PlayerTokens.Algorithm) -> Bool {
        switch (self, algorithm) {
        case (.secret(let secret), .hs256):
            return token.signed.withUnsafeBytes { secret.code(appending: $0) }.verifies(token.signature)
        case (.publicKey(let key), .es256): return key.verifies(token.signature, of: token.signed)
        case (.rsa(let key), .rs256): return key.verifies(token.signature, of: token.signed)
        default: return false
        }
    }
}

/// A key of a project's settings.
final class ConfiguredKey: Sendable {
    let setting: PlayerTokenSettings.VerificationKey
    /// Nil unless it is a valid HS256 key.
    let secret: HMAC?
    private let parsed = Mutex<VerifyingKey??>(nil)

    init(_ setting: PlayerTokenSettings.VerificationKey) {
        self.setting = setting
        secret = if setting.algorithm == .hs256, case .secret(let keyed) = VerifyingKey(setting) { keyed } else { nil }
    }

    /// Parsed at the first use, because public keys take too long for the directory's lock.
    var key: VerifyingKey? {
        parsed.withLock { parsed in
            if case .none = parsed { parsed = .some(VerifyingKey(setting)) }
            return parsed!
        }
    }
}

/// An entry of a published key set (RFC 7517).
struct PublishedKey: Decodable, Sendable {
    var kty: String
    var kid: String?
    var alg: String?
    var use: String?
    var operations: [String]?
    var crv: String?
    var x: String?
    var y: String?
    var n: String?
    var e: String?

    /// If the entry says what it is for (sections 4.2 and 4.3).
    var isForSignatures: Bool {
        use ?? "sig" == "sig" && operations.map { !Set($0).isDisjoint(with: ["verify", "sign"]) } ?? true
    }

    private enum CodingKeys: String, CodingKey {
        case kty, kid, alg, use, crv, x, y, n, e
        case operations = "key_ops"
    }
}
