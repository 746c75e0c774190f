import Foundation

extension Laurel {
    /// Creates an HS256 player token. Call it on your server: the secret must not ship in a game.
    ///
    /// - Parameters:
    ///   - leaderboards: restricts the token to these. A name may end in `*`.
    ///   - sign: returns the HMAC-SHA256 of a message under the key's secret. Foundation has no HMAC, so use
    ///     swift-crypto or CryptoKit: `Data(HMAC<SHA256>.authenticationCode(for: $0, using: key))`.
    public static func playerToken(
        user: String, project: String, keyID: String, lifetime: Duration = .seconds(3600),
        leaderboards: [String]? = nil, issuer: String? = nil, audience: String? = nil, sign: (Data) throws -> Data
    ) throws -> String {
        let expiry = Int64(Date.now.timeIntervalSince1970) + lifetime.components.seconds
        let header: JSON = ["alg": "HS256", "kid": .string(keyID)]
        var claims: JSON = ["sub": .string(user), "prj": .string(project), "exp": .number(.integer(expiry))]
        if let leaderboards { claims = claims.setting("lb", .array(leaderboards.map(JSON.string))) }
        claims = claims.setting("iss", issuer.map(JSON.string)).setting("aud", audience.map(JSON.string))
        let signed = try [header, claims].map { try base64URL(Data($0.text().utf8)) }.joined(separator: ".")
        return try signed + "." + base64URL(sign(Data(signed.utf8)))
    }
}

private func base64URL(_ data: Data) -> String {
    data.base64EncodedString().replacingOccurrences(of: "+", with: "-").replacingOccurrences(of: "/", with: "_")
        .replacingOccurrences(of: "=", with: "")
}
