package import AdminUseCases
package import ControlPlane
import Cryptography
import Foundation
package import NodeSettings

extension DataDirectory {
    /// The admin key, created at the first start.
    package func adminKey() throws -> (key: APIKey, isNew: Bool) {
        try derive("admin key", to: keyPath) { APIKey(random: $0).text }
        if let text = try Self.read(keyPath) {
            let text = text.trimmingCharacters(in: .whitespacesAndNewlines)
            if let key = APIKey(text) { return (key, false) }
            if text.hasPrefix("lb_live_") {
                throw StartError(
                    "\(keyPath) holds a key of an older Laurel, which is no longer valid. Move the file away and start again: "
                        + "a new key is created, and the leaderboards stay as they are")
            }
            throw StartError("\(keyPath) holds no valid key; remove the file to get a new one")
        }
        let key = APIKey(random: Self.randomBytes(APIKey.seedByteCount))
        try Self.write(key.text + "\n", to: keyPath, mode: 0o600)
        return (key, true)
    }

    /// The operator's token, created at the first start with the admin API.
    package func operatorToken() throws -> (token: OperatorToken, isNew: Bool) {
        try derive("operator token", to: operatorTokenPath) { OperatorToken(random: $0).text }
        if let text = try Self.read(operatorTokenPath) {
            guard let token = OperatorToken(text.trimmingCharacters(in: .whitespacesAndNewlines)) else {
                throw StartError("\(operatorTokenPath) holds no valid token; remove the file to get a new one")
            }
            return (token, false)
        }
        let token = OperatorToken(random: Self.randomBytes(APIKey.seedByteCount))
        try Self.write(token.text + "\n", to: operatorTokenPath, mode: 0o600)
        return (token, true)
    }

    /// Writes the secret that `keys-seed` stands for, if that is set. It doesn't count as new, so it's never printed.
    private func derive(_ purpose: String, to path: String, _ secret: ([UInt8]) -> String) throws {
        guard let bytes = keysSeed?.digest(of: purpose).bytes else { return }
        let text = secret(Array(bytes.prefix(APIKey.seedByteCount))) + "\n"
        if try Self.read(path) != text { try Self.write(text, to: path, mode: 0o600) }
    }

    /// The secret that the digests of keys depend on: from the settings, or from a file created at the first start.
    package func pepper(_ settings: Settings) throws -> KeyPepper { KeyPepper(bytes: try pepperBytes(settings)) }

    package func pepperBytes(_ settings: Settings) throws -> [UInt8] {
        if let bytes = settings.pepper { return bytes }
        let path = path + "/pepper"
        if let text = try Self.read(path) {
            // A digest has the same length and form.
            guard let bytes = KeyDigest(hexadecimal: text.trimmingCharacters(in: .whitespacesAndNewlines))?.bytes else {
                throw StartError(
                    "\(path) is not 64 hexadecimal digits. Restore the file: without its old content no key is valid")
            }
            return bytes
        }
        let bytes = Self.randomBytes(KeyPepper.byteCount)
        try Self.keep(pepper: bytes, at: self.path)
        return bytes
    }

    package static func keep(pepper: [UInt8], at path: String) throws {
        try Self.write(pepper.hexadecimal + "\n", to: path + "/pepper", mode: 0o600)
    }

    package static func hasPepper(at path: String) -> Bool { FileManager.default.fileExists(atPath: path + "/pepper") }

    package static func randomBytes(_ count: Int) -> [UInt8] { (0..<count).map { _ in UInt8.random(in: 0...255) } }
}
