internal import CLibcrypto
internal import CPasswords
internal import ControlPlane
internal import Dispatch

/// Argon2id with OWASP's parameters: 19 MiB, two passes and one lane.
///
/// Passwords are processed one at a time on a separate thread, so a flood of sign-ins takes at most one core.
package final class Argon2Hasher: CredentialHasher {
    private let queue = DispatchQueue(label: "passwords")

    package init() {}

    package func hash(_ password: String, salt: [UInt8]) async throws -> String {
        try await run {
            var encoded = [CChar](repeating: 0, count: 256)
            try Self.check(
                unsafe argon2id_hash_encoded(
                    2, 19 << 10, 1, Array(password.utf8), password.utf8.count, salt, salt.count, 32, &encoded, 256))
            return String(decoding: encoded.prefix { $0 != 0 }.map { UInt8($0) }, as: UTF8.self)
        }
    }

    package func verify(_ password: String, against hash: String) async throws -> Bool {
        try await run {
            let status = unsafe argon2id_verify(hash, Array(password.utf8), password.utf8.count)
            if status == ARGON2_VERIFY_MISMATCH.rawValue { return false }
            try Self.check(status)
            return true
        }
    }

    package func entropyBits(of password: String) async throws -> Double {
        // The estimator's cost grows steeply with the length.
        try await run {
            unsafe ZxcvbnMatch(password.utf8.prefix(48).map { CChar(truncatingIfNeeded: $0) } + [0], nil, nil)
        }
    }

    package func hmacSHA1(of message: [UInt8], key: [UInt8]) -> [UInt8] {
        var code = [UInt8](repeating: 0, count: 20)
        let isDone =
            unsafe EVP_Q_mac(nil, "HMAC", nil, "SHA1", nil, key, key.count, message, message.count, &code, 20, nil)
            != nil
        precondition(isDone, "libcrypto can't compute HMAC-SHA1")
        return code
    }

    private func run<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            queue.async { continuation.resume(with: Result { try work() }) }
        }
    }

    private static func check(_ status: Int32) throws {
        guard status != ARGON2_OK.rawValue else { return }
        let reason = unsafe String(cString: argon2_error_message(status))
        throw ControlError.failed("Argon2: \(reason)")
    }
}
