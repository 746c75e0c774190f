/// The cryptography of passwords and one-time codes.
///
/// Asynchronous calls don't block their caller's thread, and throw `ControlError.unavailable` if too many are waiting.
package protocol CredentialHasher: Sendable {
    /// Returns a PHC string, which includes the salt and the parameters.
    func hash(_ password: String, salt: [UInt8]) async throws -> String
    func verify(_ password: String, against hash: String) async throws -> Bool
    /// An estimate that accounts for common passwords, words and keyboard patterns.
    func entropyBits(of password: String) async throws -> Double
    /// The only algorithm that all authenticator apps support.
    func hmacSHA1(of message: [UInt8], key: [UInt8]) -> [UInt8]
}
