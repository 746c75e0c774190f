import Leaderboards
import Tenancy

/// Sessions of users who sign in with a token, which is sealed in the cookie.
///
/// So a session needs no memory, is good on every node, and ends when the token does.
struct Sessions: Sendable {
    let seal: TokenSeal

    static let lifetime = Duration.seconds(12 * 3600)

    /// - Parameters:
    ///   - secrets: as for `TokenSeal`
    ///   - random: returns that many bytes from a secure generator
    init(secrets: [[UInt8]], random: @escaping @Sendable (Int) -> [UInt8]) {
        seal = TokenSeal(secrets: secrets, random: random)
    }

    func cookie(for token: String, at now: Timestamp) -> String {
        seal.seal(token, for: "session", until: now.advanced(by: Self.lifetime).milliseconds)
    }

    /// Nil if the cookie is too old, or not one of ours.
    func token(of cookie: String, at now: Timestamp) -> String? {
        seal.token(in: cookie, for: "session", at: now.milliseconds)
    }

    /// The last part of a link that signs somebody in once.
    func link(for token: String, lifetime: Duration, at now: Timestamp) -> String {
        seal.seal(token, for: "link", until: now.advanced(by: lifetime).milliseconds)
    }

    /// Doesn't use the link up. Nil if it is too old.
    func token(inLink link: String, at now: Timestamp) -> String? {
        seal.token(in: link, for: "link", at: now.milliseconds)
    }

    /// Nil if the link is too old, or was used before.
    func token(ofLink link: String, at now: Timestamp) -> String? {
        seal.tokenOnce(in: link, for: "link", at: now.milliseconds)
    }
}
