internal import Admission

/// A JWT that a tenant gave to a player, not verified yet.
package struct PlayerToken: Sendable {
    let text: String
    let key: PlayerCache.Key
    let address: IPAddress?

    static let byteCountMax = 4096

    /// Keys have no dots, tokens have two.
    static func looksLikeOne(_ credential: UnsafeRawBufferPointer) -> Bool {
        credential.offset(of: UInt8(ascii: ".")) != nil
    }
}

extension PlayerToken: CustomStringConvertible {
    /// Leaves out the token, since descriptions end up in logs.
    package var description: String { "player token" }
}

/// The claims of a token. Times are seconds since 1970.
struct PlayerClaims: Hashable, Codable, Sendable {
    var sub: String?
    var exp: Double?
    var nbf: Double?
    var iat: Double?
    var iss: String?
    var aud: Audience?
    /// The project.
    var prj: String?
    /// The leaderboards that the token is limited to.
    var lb: [String]?
}

extension PlayerClaims: TokenClaims {
    var hasIssuer: Bool { iss != nil }
    var hasAudience: Bool { aud != nil }
    var leaderboardCount: Int { lb?.count ?? 0 }

    func user(withPrefix prefix: [UInt8]) -> [UInt8] { prefix + (sub ?? "").utf8 }
    func isIssued(by name: String) -> Bool { iss ?? "" == name }
    func isMeant(forAnyOf names: [String]) -> Bool { aud?.names.contains(where: names.contains) ?? false }
}

/// The audience of a token: one name, or a list, which may be empty.
package struct Audience: Hashable, Codable, Sendable {
    package var names: [String]

    init(_ names: [String]) { self.names = names }

    package init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        names = try (try? [container.decode(String.self)]) ?? container.decode([String].self)
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if names.count == 1 { try container.encode(names[0]) } else { try container.encode(names) }
    }
}
