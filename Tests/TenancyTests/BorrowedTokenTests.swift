import AccessSupport
import ControlPlane
import Cryptography
import Foundation
import Leaderboards
import ShardModel
import SigningSupport
import Testing

@testable import Tenancy

/// Tokens that `judge` verifies in place, and what a connection remembers.
@Suite struct BorrowedTokenTests {
    /// The usual JSON value of each member, then odd ones. An empty one leaves the member out.
    private typealias Choices = KeyValuePairs<String, [String]>

    private static let header: Choices = [
        "alg": [#""HS256""#, "", #""none""#, #""hs256""#, #""ES256""#, #""HS\u003256""#, "null", #"["HS256"]"#],
        "kid": [#""secret""#, "", #""public""#, #""secre\u0074""#, #""secrets""#, #""""#, "7", "null"],
        "crit": ["", "[]", "null"],
    ]
    private static let claims: Choices = [
        "sub": [
            #""ann""#, "", #""""#, #""_guest:a""#, #""\u005flogin:a""#, #""_a""#, #""é\u00e9\n""#, #""\ud83c""#,
            #""a\u0000""#,
            "\"\u{FEFF}a\"", "5", "null", "\"\(String(repeating: "a", count: 255))\"",
            "\"\(String(repeating: "a", count: 256))\"",
        ],
        "exp": [
            "1800003600", "", "1800000000", "1800000000.5", "18000036e2", "1800086461", "1e999", "-1", "01800003600",
            #""1800003600""#,
        ],
        "nbf": ["", "1800000060", "1800000061", "0", "1e-999", "null", "true"],
        "iat": ["1800000000", "", "1800000061", "9223372036854775808"],
        "iss": [#""studio""#, "", #""a/é""#, #""a\/é""#, "\"a/e\u{301}\"", #""Studio""#, "null", "[]"],
        "aud": [
            #""laurel""#, "", "[]", #"[ "a" , "laurel" ]"#, #"["laurel",1]"#, #"["laurel",]"#, #"["a,\"laurel"]"#,
            #""games""#,
        ],
        "prj": [#""games""#, "", #""others""#, #""game\u0073""#, #""""#, "null"],
        "lb": [
            "", "[]", #"["race","c*","race",""]"#, #"["\u002a"]"#, #""race""#, "null", "\((0...100).map(String.init))",
        ],
        "x": [
            "", #"{"sub":"bob","a":[1e999,null]}"#, #""\ud83c""#, "tru",
            String(repeating: "[", count: 600) + String(repeating: "]", count: 600),
        ],
    ]

    private struct OddTokens {
        var state: UInt64

        mutating func number(below limit: Int) -> Int {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int(state >> 33) % limit
        }

        mutating func pick<Value>(_ values: [Value], oneIn odds: Int) -> Value {
            values[number(below: odds) == 0 ? number(below: values.count) : 0]
        }

        mutating func part(_ choices: Choices) -> String {
            var members: [String] = []
            for (name, values) in choices {
                let escaped = "\\u00" + String(name.utf8.first!, radix: 16) + name.dropFirst()
                for odds in pick([[7], [7, 1]], oneIn: 20) {
                    let (value, name) = (pick(values, oneIn: odds), pick([name, escaped], oneIn: 40))
                    if !value.isEmpty { members.insert("\"\(name)\": \(value)", at: number(below: members.count + 1)) }
                }
            }
            let (start, end) = (pick(["{", " {", "\u{FEFF}{"], oneIn: 30), pick(["}", "}\n", ",}", "}{}"], oneIn: 30))
            return encode(Array((start + members.joined(separator: ",") + end).utf8))
        }

        mutating func encode(_ bytes: [UInt8]) -> String {
            pick([base64URL(bytes), base64(bytes), base64URL(bytes) + "A", base64URL(bytes) + "."], oneIn: 30)
        }

        mutating func next() -> String {
            let signed = part(header) + "." + part(claims)
            let secret = pick([Studio.secret, Data()], oneIn: 20)
            return signed + "." + encode(HMAC.code(of: signed.utf8, key: secret).bytes)
        }
    }

    @Test("The general check accepts each token that is admitted in place, with the same rights")
    func differential() async throws {
        let place = try await Studio().place
        var login = LoginIssuer(name: "login", audiences: ["laurel"])
        login.issuer = "a/é"
        login.keys = [.init(id: nil, algorithm: .hs256, material: Studio.secret.base64EncodedString())]
        try await place.changeSettings(of: "games") { $0.issuers = [login] }
        var (tokens, admittedCount) = (OddTokens(state: 56), 0)
        let known = KnownKey()
        for _ in 0..<5000 {
            let (token, named) = (tokens.next(), tokens.pick([nil, "games", "others"], oneIn: 5))
            let request = AccessRequest(credential: token, project: named, scope: .read, known: known)
            guard case .admitted(let caller, _) = place.gatekeeper.judge(request) else { continue }
            admittedCount += 1
            // This one always decodes with Foundation.
            let general = try #require(try? place.gatekeeper.presentCaller(of: request).get(), "\(token)")
            #expect(caller.userName == general.userName && caller.expiresAt == general.expiresAt, "\(token)")
            #expect(caller.project == general.project)
            #expect(caller.leaderboardPatterns?.description == general.leaderboardPatterns?.description, "\(token)")
        }
        #expect((500...3000).contains(admittedCount))
    }

    @Test("A token with padding is left to the general check, which accepts it")
    func padded() async throws {
        let studio = try await Studio()
        let token = try studio.secretSigner.sign(studio.claims()) + "="
        #expect(!isAdmitted(token, studio.place, KnownKey()))
        #expect(await studio.denial(token) == nil)
    }

    @Test("No credential with a changed or missing byte is admitted, even right after the original")
    func forged() async throws {
        let studio = try await Studio()
        let known = KnownKey()
        for credential in try await credentials(studio) {
            let bytes = Array(credential.utf8)
            for index in bytes.indices {
                var changed = bytes
                changed[index] ^= 1
                for wrong in [changed[...], bytes[..<index]] {
                    #expect(isAdmitted(credential, studio.place, known))
                    #expect(!isAdmitted(String(decoding: wrong, as: UTF8.self), studio.place, known))
                }
            }
        }
    }

    @Test("A connection's credential ends at once", arguments: ["expired", "revoked", "suspended", "address"])
    func ended(reason: String) async throws {
        let studio = try await Studio()
        let place = studio.place
        let connections = try await credentials(studio).map { ($0, KnownKey()) }
        for (credential, known) in connections { #expect(isAdmitted(credential, place, known)) }
        switch reason {
        case "expired": place.clock.advance(bySeconds: 3600)
        case "suspended": try await place.setStatus(.suspended, of: "games")
        case "address": try await place.changeSettings(of: "games") { $0.allowedAddresses = ["10.0.0.1"] }
        default:
            try await place.revokeKey(1)
            try await place.changeSettings(of: "games") { $0.playerTokens?.keys = [] }
        }
        for (credential, known) in connections { #expect(!isAdmitted(credential, place, known)) }
    }

    @Test("A session can't write once the roster reports an erasure, even if it was admitted before")
    func erased() async throws {
        let studio = try await Studio()
        let gatekeeper = studio.place.gatekeeper
        let token = try await credentials(studio)[3]
        let caller = try gatekeeper.presentCaller(of: AccessRequest(credential: token, scope: .write)).get()
        var state = AccountState(user: Array("_guest:a".utf8))
        #expect(gatekeeper.resolved(caller, isReading: false) == nil)
        #expect(gatekeeper.resolved(caller, by: state) === caller)
        #expect(gatekeeper.resolved(caller, isReading: false) === caller)
        state.generation = 1
        #expect(gatekeeper.resolved(caller, by: state) == nil)
        #expect(gatekeeper.resolved(caller, isReading: false) == nil)
        #expect(!isAdmitted(token, studio.place, KnownKey()))
    }

    /// One of each kind, valid for an hour. The gatekeeper has seen only the ES256 token.
    private func credentials(_ studio: Studio) async throws -> [String] {
        let place = studio.place
        let key = try await place.addKey(1, of: "games", expiresAt: place.clock.now.advanced(by: .seconds(3600))).text
        let asymmetric = try studio.publicSigner.sign(studio.claims())
        #expect(await studio.denial(asymmetric) == nil)
        return [
            key, asymmetric, try studio.secretSigner.sign(studio.claims()),
            place.gatekeeper.sessionToken(for: "_guest:a", generation: 0, publishableKey: key, seconds: 3600),
        ]
    }

    private func isAdmitted(_ credential: String, _ place: AccessPlace, _ known: KnownKey) -> Bool {
        let request = AccessRequest(credential: credential, scope: .read, known: known)
        return if case .admitted = place.gatekeeper.judge(request) { true } else { false }
    }
}
