import AccessSupport
import ControlPlane
import HTTPTypes
import Logging
import LoggingSupport
import Tenancy
import Testing

@testable import HTTPGateway

@Suite struct SecrecyTests {
    @Test("No log, answer or description contains a key, token, signature or secret of a project")
    func secrets() async throws {
        let kept = KeptLog(.trace)
        let logger = kept.logger
        let access = AccessPlace(logger: logger)
        var settings = ProjectSettings()
        settings.submitSecret = "the-secret-of-submits"
        settings.allowedAddresses = []
        settings.deniedAddresses = ["nonsense"]
        try await access.addProject("default", settings)
        let good = try await access.addKey(1, of: "default").text
        let token = try await PlayerTokens.make(for: "ann", in: access)
        let gateway = Gateway(configuration: HTTPConfiguration(), access: access, logger: logger)
        var seen = ""
        for credential in [good, AccessPlace.key(2).text, good + "x", token, token + "x", "a.b.c"] {
            let answers = try await gateway.run { client in
                var text = ""
                for path in ["/v1/leaderboards", "/v1/leaderboards/race/top"] {
                    let answer = try await client.get(path, headers: [.authorization: "Bearer \(credential)"])
                    text += "\(answer.headers) " + answer.body
                }
                let submit = try await client.post(
                    "/v1/scores/update", "{}",
                    headers: [
                        .authorization: "Bearer \(credential)", .contentType: "application/json",
                        .laurelSignature: "t=1,n=the-nonce,v1=\(String(repeating: "ab", count: 32))",
                    ])
                return text + "\(submit.headers) " + submit.body
            }
            seen += answers
        }
        let verdict = access.gatekeeper.judge(.init(credential: token + "y", scope: .read))
        seen += "\(AccessPlace.key(1)) \(AccessPlace.pepper) \(verdict)"
        seen += kept.text
        // Wrong credentials begin like right ones and end in `x`.
        for secret in [good, AccessPlace.key(2).text, token, "the-secret-of-submits", "the-nonce", "abababab"] {
            #expect(!seen.contains(secret))
        }
        #expect(seen.contains("'nonsense' isn't an IP address"), "the log is looked at")
    }
}
