import AccessSupport
import Admission
import ControlPlane
import Foundation
import Leaderboards
import SigningSupport
import Testing

@testable import Tenancy

@Suite struct PlayerTokenTests {
    @Test("Players can read everything and submit only their own scores", arguments: [true, false])
    func player(hasPublicKey: Bool) async throws {
        let studio = try await Studio()
        let token = try (hasPublicKey ? studio.publicSigner : studio.secretSigner).sign(studio.claims())
        let place = studio.place
        guard case .admitted(let caller, _) = await place.gatekeeper.admit(.init(credential: token, scope: .write))
        else {
            Issue.record("not let in")
            return
        }
        #expect(caller.project.text == "games")
        #expect(caller.user == "ann")
        #expect(caller.denial(ofScoreOn: "race".utf8, for: "ann".utf8) == nil)
        #expect(caller.denial(ofScoreOn: "race".utf8, for: "bob".utf8) == .foreignUser)
        #expect(caller.denial(ofScoreOn: "ranked".utf8, for: "ann".utf8) == .authoritativeLeaderboard)
        #expect(place.gatekeeper.denial(token) == nil)
        #expect(place.gatekeeper.denial(token, .admin) == .missingScope(.admin))
    }

    @Test("A token can be limited to leaderboards")
    func leaderboards() async throws {
        let studio = try await Studio()
        let token = try studio.secretSigner.sign(studio.claims { $0.lb = ["race"] })
        #expect(await studio.denial(token, leaderboard: "race") == nil)
        #expect(await studio.denial(token, leaderboard: "chess") == .foreignLeaderboard)
    }

    @Test("The token or the request names the project, and both must agree")
    func project() async throws {
        let studio = try await Studio()
        let without = try studio.secretSigner.sign(studio.claims { $0.prj = nil })
        let with = try studio.secretSigner.sign(studio.claims())
        #expect(await studio.denial(without) == .unnamedProject)
        #expect(await studio.denial(without, project: "games") == nil)
        #expect(await studio.denial(without) == .unnamedProject)
        #expect(await studio.denial(with, project: "games") == nil)
        #expect(await studio.denial(with, project: "others") == .invalidCredential)
        #expect(await studio.denial(without, project: "nowhere") == .invalidCredential)
    }

    @Test(
        "Invalid claims are refused",
        arguments: [
            "no user", "long user", "no end", "over", "too far", "not yet", "from the future", "another issuer",
            "no issuer", "another audience",
        ])
    func claims(wrong: String) async throws {
        let studio = try await Studio()
        let now = Double(studio.place.clock.seconds)
        let token = try studio.secretSigner.sign(
            studio.claims { claims in
                switch wrong {
                case "no user": claims.sub = nil
                case "long user": claims.sub = String(repeating: "a", count: 256)
                case "no end": claims.exp = nil
                case "over": claims.exp = now
                case "too far": claims.exp = now + 86_400 + 61
                case "not yet": claims.nbf = now + 61
                case "from the future": claims.iat = now + 61
                case "another issuer": claims.iss = "someone"
                case "no issuer": claims.iss = nil
                default: claims.aud = Audience(["another"])
                }
            })
        #expect(await studio.denial(token) == .invalidCredential)
    }

    @Test(
        "Without a configured audience, tokens for the project, for this server or without one are accepted",
        arguments: [
            (nil, true), (["games"], true), (["laurel"], true), (["billing.example", "games"], true),
            (["https://scores.example"], true), (["https://scores.example/"], true), (["billing.example"], false),
            (["others"], false), ([], false),
        ] as [([String]?, Bool)])
    func audience(names: [String]?, isTaken: Bool) async throws {
        var configuration = Gatekeeper.Configuration()
        configuration.players.publicURL = "https://scores.example"
        let studio = try await Studio(AccessPlace(configuration: configuration))
        try await studio.place.changeSettings(of: "games") { $0.playerTokens?.audience = nil }
        let token = try studio.secretSigner.sign(studio.claims { $0.aud = names.map { Audience($0) } })
        #expect(await studio.denial(token) == (isTaken ? nil : .invalidCredential))
    }

    @Test("Clocks may differ by a minute, but a token ends at its exact second")
    func leeway() async throws {
        let studio = try await Studio()
        let now = Double(studio.place.clock.seconds)
        let token = try studio.secretSigner.sign(
            studio.claims {
                $0.nbf = now + 60
                $0.iat = now + 60
                $0.exp = now + 90
            })
        #expect(await studio.denial(token) == nil)
        studio.place.clock.advance(bySeconds: 89.999)
        #expect(await studio.denial(token) == nil)
        studio.place.clock.advance(bySeconds: 0.001)
        #expect(await studio.denial(token) == .invalidCredential)
    }

    @Test("A token without a signature, or with one made with a public key, is refused")
    func confusion() async throws {
        let studio = try await Studio()
        let claims = studio.claims()
        let payload = try JSONEncoder().encode(claims)
        func part(_ bytes: some Collection<UInt8>) -> String {
            Data(bytes).base64EncodedString().replacing("+", with: "-").replacing("/", with: "_").replacing(
                "=", with: "")
        }
        for header in [#"{"alg":"none"}"#, #"{"alg":"None","kid":"public"}"#, #"{"kid":"secret"}"#, "{}"] {
            for signature in ["", part([0, 1, 2])] {
                let token = "\(part(header.utf8)).\(part(payload)).\(signature)"
                #expect(await studio.denial(token) == .invalidCredential)
            }
        }
        // HS256 with the public key as the secret, for each key id.
        for kid in ["public", "secret"] {
            let token = try TokenSigner(secret: studio.publicPEM.utf8).sign(claims, id: kid)
            #expect(await studio.denial(token) == .invalidCredential)
        }
        // A valid signature with the wrong key id, or with another algorithm in the header.
        let wrongKey = try studio.secretSigner.sign(claims, id: "public")
        let unknownKey = try studio.secretSigner.sign(claims, id: "other")
        for token in [wrongKey, unknownKey] { #expect(await studio.denial(token) == .invalidCredential) }
        // A critical extension.
        let critical = try studio.secretSigner.sign(claims, extensions: ["b64"])
        #expect(await studio.denial(critical) == .invalidCredential)
    }

    @Test("A changed, truncated or too long token is refused")
    func malformed() async throws {
        let studio = try await Studio()
        let token = try studio.secretSigner.sign(studio.claims())
        for wrong in [
            token + "A", String(token.dropLast(3)), token + ".", "a.b.c", "..",
            token + String(repeating: "A", count: 5000),
        ] {
            #expect(await studio.denial(wrong) == .invalidCredential)
        }
    }

    @Test("A verified token becomes invalid when its key is removed or the tenant suspended")
    func afterChanges() async throws {
        let studio = try await Studio()
        let token = try studio.secretSigner.sign(studio.claims())
        #expect(await studio.denial(token) == nil)
        try await studio.place.setStatus(.suspended, of: "games")
        #expect(await studio.denial(token) == .tenantSuspended)
        try await studio.place.setStatus(.active, of: "games")
        #expect(await studio.denial(token) == nil)
        try await studio.place.changeSettings(of: "games") { $0.playerTokens?.keys.removeAll { $0.id == "secret" } }
        #expect(await studio.denial(token) == .invalidCredential)
    }

    @Test("A verified token is recognized by its digest, and each user has their own limit")
    func users() async throws {
        let studio = try await Studio()
        try await studio.place.changeSettings(of: "games") { $0.userRate = Rate(requests: 1, seconds: 1, burst: 2) }
        let ann = try studio.secretSigner.sign(studio.claims())
        let again = try studio.secretSigner.sign(studio.claims { $0.iat = Double(studio.place.clock.seconds) })
        let bob = try studio.secretSigner.sign(studio.claims { $0.sub = "bob" })
        #expect(await studio.denial(ann) == nil)
        #expect(studio.place.gatekeeper.denial(ann) == nil)
        guard case .rateLimited(let figures) = await studio.denial(again) else {
            Issue.record("the user has two tokens and twice the rate")
            return
        }
        #expect(figures.subject == .user)
        #expect(await studio.denial(bob) == nil)
    }

    @Test("An address with too many invalid tokens has to wait")
    func wrongTokens() async throws {
        let studio = try await Studio()
        try await studio.place.changeSettings(of: "games") { $0.addressRate = Rate(requests: 1, seconds: 1, burst: 2) }
        let wrong = try studio.secretSigner.sign(studio.claims()) + "AAAA"
        #expect(await studio.denial(wrong, address: "10.0.0.1") == .invalidCredential)
        #expect(await studio.denial(wrong, address: "10.0.0.1") == .invalidCredential)
        guard case .rateLimited = await studio.denial(wrong, address: "10.0.0.1") else {
            Issue.record("not limited")
            return
        }
        #expect(await studio.denial(wrong, address: "10.0.0.2") == .invalidCredential)
    }

    @Test("The number of remembered tokens is limited, and recently used ones stay")
    func cache() async throws {
        var cache = PlayerCache(capacity: 8)
        let project = try #require(try await Studio().place.directory.project(ProjectID("games")!))
        let caller = Caller(project.playerRights, user: [1], leaderboards: nil, expiresAt: nil)
        let player = PlayerAccess(caller: caller, expiresAt: .distantFuture, basis: .init(version: 1))
        let digests = (0..<100).map { PlayerCache.Key(digest: AccessPlace.pepper.digest(of: "\($0)"), project: nil) }
        for digest in digests {
            cache.insert(player, digest)
            #expect(cache[digests[0]] != nil)
            #expect(cache.count <= 8)
        }
        #expect(cache[digests[50]] == nil)
        #expect(cache[digests[99]] != nil)
    }
}
