internal import Admission
internal import ControlPlane

/// A JWT that a tenant gave to a player, not verified yet.
package struct PlayerToken: Sendable {
    let text: String
    let digest: KeyDigest
    /// The project that the request names separately.
    let project: String?
    let address: IPAddress?

    static let byteCountMax = 4096

    /// Keys have no dots, tokens have two.
    static func looksLikeOne(_ credential: String) -> Bool { credential.utf8.contains(UInt8(ascii: ".")) }
}

extension PlayerToken {
    /// The digest includes the named project, because a provider's token can be valid for several.
    init(_ text: String, of request: AccessRequest, _ pepper: KeyPepper) {
        let digest = pepper.digest(of: request.project.map { "\(text)\n\($0)" } ?? text)
        self.init(text: text, digest: digest, project: request.project, address: request.address)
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

/// The audience of a token: one name, or a list, which may be empty.
struct Audience: Hashable, Codable, Sendable {
    var names: [String]

    init(_ names: [String]) { self.names = names }

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let name = try? container.decode(String.self) {
            names = [name]
        } else {
            names = try container.decode([String].self)
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if names.count == 1 { try container.encode(names[0]) } else { try container.encode(names) }
    }
}
