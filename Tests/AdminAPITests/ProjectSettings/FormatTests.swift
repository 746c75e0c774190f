import Admission
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

@Suite struct FormatTests {
    @Test(
        "Origins are accepted in the form that browsers send",
        arguments: [
            "*", "https://play.example", "http://localhost:3000", "https://a-b.example:8443", "http://127.0.0.1:8080",
            "http://[::1]:8080", "https://[2001:db8::1]", "http://play.example:443", "http://game_web:3000",
            "null", "file://", "capacitor://localhost", "https://*.itch.zone", "http://localhost:*",
        ])
    func origins(text: String) { #expect(Origin.problem(with: text) == nil) }

    @Test(
        "Origins that no browser sends are refused",
        arguments: [
            "", "play.example", "https://", "https://play.example/", "https://play.example/a", "https://Play.example",
            "https://play.example:443", "http://play.example:80", "https://play.example:", "https://play.example:99999",
            "https://play.example:08443", "ftp://play.example", "https://*.example", "https://a..b",
            "https://-a.example",
            "https://u@play.example", "https://play.example?x", "file:///game.html", "https://play.example:*",
            "https://a*.itch.zone",
            "http://*.0.0.1", "https://[10.0.0.1]", "https://[::1",
        ])
    func noOrigins(text: String) { #expect(Origin.problem(with: text) != nil) }

    @Test("Only addresses of this machine are loopback")
    func loopback() {
        for host in ["127.0.0.1", "127.1.2.3", "localhost", "::1", "[::1]", "::ffff:127.0.0.1"] {
            #expect(IPAddress.isLoopback(host: host))
        }
        for host in [
            "0.0.0.0", "::", "10.0.0.1", "127.0.0.1.evil.example", "example.com", "127.", "127.0.0.0/8", "::2", "[::]",
        ] {
            #expect(!IPAddress.isLoopback(host: host), "\(host)")
        }
    }

    @Test("An operator's token has a checksum, and its description doesn't contain it")
    func token() {
        let token = OperatorToken(random: Array(0..<24))
        #expect(token.text.wholeMatch(of: /lrl_operator_[0-9A-Za-z]{38}/) != nil)
        #expect(OperatorToken(token.text)?.text == token.text)
        #expect(token.matches(token.text))
        #expect(!token.matches(token.text + " "))
        #expect(!"\(token)".contains(token.text.suffix(38)))
        var wrong = Array(token.text)
        wrong[20] = wrong[20] == "A" ? "B" : "A"
        #expect(OperatorToken(String(wrong)) == nil)
        #expect(OperatorToken("lrl_live_" + token.text.suffix(38)) == nil)
        #expect(OperatorToken("") == nil)
    }
}
