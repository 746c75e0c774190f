package import AdminUseCases
package import ControlPlane
import Cryptography
import Foundation
package import NodeSettings

extension DataDirectory {
    /// The admin key, created at the first start.
    package func adminKey() throws -> (key: APIKey, isNew: Bool) {
        let (text, isNew) = try secret("admin key", at: keyPath) { APIKey(random: $0).text }
        if let key = APIKey(text) { return (key, isNew) }
        if text.hasPrefix("lb_live_") {
            throw StartError(
                "\(keyPath) holds a key of an older Laurel, which is no longer valid. Move the file away and start again: "
                    + "a new key is created, and the leaderboards stay as they are")
        }
        throw StartError("\(keyPath) holds no valid key; remove the file to get a new one")
    }

    /// The operator's token, created at the first start with the admin API.
    package func operatorToken() throws -> (token: OperatorToken, isNew: Bool) {
        let (text, isNew) = try secret("operator token", at: operatorTokenPath) { OperatorToken(random: $0).text }
        if let token = OperatorToken(text) { return (token, isNew) }
        throw StartError("\(operatorTokenPath) holds no valid token; remove the file to get a new one")
    }

    /// Reads or creates a secret. One that `keys-seed` stands for doesn't count as new, so it's never printed.
    private func secret(_ purpose: String, at path: String, _ make: ([UInt8]) -> String) throws -> (String, Bool) {
        let stored = try Self.read(path)
        let derived = keysSeed.map { Array($0.digest(of: purpose).bytes.prefix(APIKey.seedByteCount)) }
        if let stored, derived == nil { return (stored.trimmingCharacters(in: .whitespacesAndNewlines), false) }
        let text = make(derived ?? Self.randomBytes(APIKey.seedByteCount))
        if stored != text + "\n" { try Self.write(text + "\n", to: path, mode: 0o600) }
        return (text, derived == nil)
    }

    /// The secret that the digests of keys depend on: from the settings, or from a file created at the first start.
    package func pepper(_ settings: Settings) throws -> KeyPepper {
        let own = try peppers(settings)
        return KeyPepper(bytes: own[0], accepted: settings.acceptedPeppers, retired: Array(own.dropFirst()))
    }

    /// The current pepper, followed by the retired ones.
    package func peppers(_ settings: Settings) throws -> [[UInt8]] {
        let own = try settings.pepper.map { [$0] } ?? storedPeppers()
        return settings.retiredPeppers.isEmpty ? own : [own[0]] + settings.retiredPeppers
    }

    /// The file has one on each line.
    private func storedPeppers() throws -> [[UInt8]] {
        let path = path + "/pepper"
        if let text = try Self.read(path) {
            // A digest has the same length and form.
            let lines = text.split(whereSeparator: \.isWhitespace)
            let peppers = lines.compactMap { KeyDigest(hexadecimal: String($0))?.bytes }
            guard peppers.count == max(lines.count, 1) else {
                throw StartError(
                    "\(path) is not 64 hexadecimal digits. Restore the file: without its old content no key is valid")
            }
            return peppers
        }
        let bytes = Self.randomBytes(KeyPepper.byteCount)
        try Self.keep(pepper: bytes, at: self.path)
        return [bytes]
    }

    /// - Parameter pepper: the bytes of the current one, followed by those of the retired ones
    package static func keep(pepper: [UInt8], at path: String) throws {
        let lines = stride(from: 0, to: pepper.count, by: KeyPepper.byteCount).map {
            Array(pepper[$0...].prefix(KeyPepper.byteCount)).hexadecimal + "\n"
        }
        try Self.write(lines.joined(), to: path + "/pepper", mode: 0o600)
    }

    package static func hasPepper(at path: String) -> Bool { FileManager.default.fileExists(atPath: path + "/pepper") }

    package static func randomBytes(_ count: Int) -> [UInt8] { (0..<count).map { _ in UInt8.random(in: 0...255) } }
}
