import Foundation
import TestSupport
import Testing

/// Who may sign in.
extension RealProcess.DashboardTests {
    @Test("Members are added, get other roles and are removed, as far as the visitor's role allows")
    func members() async throws {
        try await TemporaryDirectory.with { directory in
            let node = try AdminNode(directory)
            let (visitor, members) = (try signedIn(node), "/p/default/members")
            func signIn(from page: HTTPConnection.Response) throws -> Visitor {
                #expect(page.status == 201)
                let token = try #require(page.text.firstMatch(of: /<code>(lrl_member_[^<]+)</)).1
                let member = try Visitor(node)
                #expect(try member.ask("POST", "/sign-in", "token=\(token)").status == 303)
                return member
            }
            func id(_ name: String) throws -> String {
                let links = try visitor.ask("GET", members).text.matches(of: /"#remove-([^"]+)">Remove<[^>]+> ([^@]+)@/)
                let link = links.first { $0.2 == name }
                return String(try #require(link).1)
            }
            #expect(try visitor.ask("GET", "/p/default").text.contains(members))
            let early = try visitor.ask("POST", members, "do=add&email=mira@example.com&role=viewer")
            #expect(early.status == 409 && early.text.contains("must be an owner"))
            for wrong in [
                "+", "mira", "@b", "a@b@c", "a+b@c", "a%E2%80%AE@b", String(repeating: "w", count: 253) + "@b",
            ] {
                let page = try visitor.ask("POST", members, "do=add&role=owner&email=" + wrong)
                #expect(page.status == 422 && page.text.contains("aria-invalid"), "\(wrong)")
            }
            let jonas = try signIn(from: try visitor.ask("POST", members, "do=add&email=+Jonas@example.com&role=owner"))
            let mira = try signIn(from: try jonas.ask("POST", members, "do=add&email=mira@%3Cb%3E&role=viewer"))
            let (ofJonas, ofMira) = ("&member=" + (try id("jonas")), "&member=" + (try id("mira")))
            #expect(try jonas.ask("POST", members, "do=add&email=jonas@example.com&role=admin").status == 409)
            #expect(try jonas.ask("POST", members, "do=remove" + ofJonas).text.contains("is the only owner"))

            let seen = try mira.ask("GET", members).text
            #expect(seen.contains("jonas@example.com") && seen.contains("mira@&lt;b&gt;") && !seen.contains("@<b>"))
            #expect(!seen.contains("Add with a token") && !seen.contains("#remove-") && !seen.contains("lrl_member_"))
            #expect(try jonas.ask("POST", members, "do=role&role=developer" + ofMira).status == 303)
            for form in ["do=add&email=a@b&role=viewer", "do=role&role=admin" + ofMira, "do=token" + ofMira] {
                #expect(try mira.ask("POST", members, form).status == 403, "\(form)")
            }
            #expect(try jonas.ask("POST", members, "do=role&role=admin" + ofMira).status == 303)
            let managed = try mira.ask("GET", members).text
            #expect(managed.contains("Add with a token") && !managed.contains(#"value="owner""#))
            for form in ["do=role&role=owner" + ofMira, "do=token" + ofJonas, "do=remove" + ofJonas] {
                #expect(try mira.ask("POST", members, form).status == 403, "\(form)")
            }

            let again = try signIn(from: try jonas.ask("POST", members, "do=token" + ofMira))
            #expect(try jonas.ask("POST", members, "do=remove" + ofMira).status == 303)
            for removed in [mira, again] { #expect(try removed.ask("GET", members).status == 303) }
            #expect(try !jonas.ask("GET", members).text.contains("mira@"))
            #expect(try visitor.ask("GET", "/service").text.contains("removed the member"))
        }
    }
}
