import Admission
import Foundation
import Testing

@testable import IdentityProviders

@Suite("Single sign-on profiles")
struct ProfileTests {
    @Test("At Google, an address in a listed domain needs a Workspace account")
    func hostedDomain() throws {
        #expect(try accepts("ann@example.com", hd: #""example.com""#, domains: ["example.com"]))
        #expect(try !accepts("ann@example.com", domains: ["example.com"]))
        #expect(try accepts("ann@gmail.com", domains: ["gmail.com"]))
        #expect(try accepts("ann@example.com", domains: []))
    }

    private func accepts(_ email: String, hd: String = "null", domains: [String]) throws -> Bool {
        let claims = #"{"sub":"1","email":"\#(email)","email_verified":true,"hd":\#(hd)}"#
        let profile = try JSONDecoder().decode(Profile.self, from: Data(claims.utf8))
        let issuer = try #require(WebAddress("https://accounts.google.com"))
        return (try? profile.identity(for: .init(issuer: issuer, id: "laurel", secret: nil, domains: domains))) != nil
    }
}
