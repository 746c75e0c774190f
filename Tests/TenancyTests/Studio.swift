import AccessSupport
import Admission
import ControlPlane
import Foundation
import Leaderboards
import SigningSupport

@testable import Tenancy

/// A project `games`, which accepts tokens for a secret and for a public key, and another project `others`.
struct Studio {
    let place: AccessPlace
    let secretSigner = TokenSigner(secret: secret, id: "secret")
    let publicSigner: TokenSigner
    let publicPEM: String

    static let secret = Data((0..<32).map { UInt8($0) })

    init(_ place: AccessPlace = AccessPlace(), keySetURL: String? = nil) async throws {
        self.place = place
        let key = P256PrivateKey()
        publicPEM = key.publicPEM
        publicSigner = TokenSigner(key, id: "public")

        var tokens = PlayerTokenSettings()
        tokens.issuer = "studio"
        tokens.audience = "laurel"
        tokens.keySetURL = keySetURL
        tokens.keys = [
            .init(id: "secret", algorithm: .hs256, material: Self.secret.base64EncodedString()),
            .init(id: "public", algorithm: .es256, material: publicPEM),
        ]
        var settings = ProjectSettings()
        settings.playerTokens = tokens
        settings.authoritativeLeaderboards = ["ranked"]
        try await place.addProject("games", settings)
        try await place.addProject("others")
    }

    func claims(_ change: (inout PlayerClaims) -> Void = { _ in }) -> PlayerClaims {
        var claims = PlayerClaims()
        claims.sub = "ann"
        claims.exp = Double(place.clock.seconds + 3600)
        claims.iss = "studio"
        claims.aud = Audience(["laurel", "elsewhere"])
        claims.prj = "games"
        change(&claims)
        return claims
    }

    /// Nil if a token has access to read.
    func denial(
        _ token: String, project: String? = nil, leaderboard: String? = nil, address: String? = nil
    ) async -> Denial? {
        let request = AccessRequest(
            credential: token, project: project, address: address.flatMap { IPAddress($0) }, scope: .read,
            leaderboard: leaderboard)
        switch await place.gatekeeper.admit(request) {
        case .admitted: return nil
        case .denied(let denial): return denial
        case .unverified, .deferred: return .invalidSignature("unverified")
        }
    }
}
