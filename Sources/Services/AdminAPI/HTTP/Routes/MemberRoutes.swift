import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import UseCases

extension AdminRoute {
    static let members: [AdminRoute] = [
        AdminRoute(.get, "tenants/{tenant}/members", [.limit, .cursor, .all]) { exchange in
            try await exchange.administration.members(
                of: exchange.id("tenant"), withRemoved: exchange.withAll, after: exchange.after(),
                limit: exchange.limit, exchange.call)
        },
        AdminRoute(.post, "tenants/{tenant}/members") { exchange in
            let (email, role) = try exchange.read { body in
                (body.email("email"), body.choice("role", of: Member.Role.self, required: true))
            }
            let member = try await exchange.administration.addMember(
                email ?? "", as: role ?? .viewer, to: exchange.id("tenant"), exchange.call)
            return AdminAnswer.created(member.json, version: member.version, at: "members/\(member.id)")
        },
        AdminRoute(.get, "members/{member}") { exchange in
            try await exchange.administration.member(exchange.id("member"), exchange.call)
        },
        AdminRoute(.patch, "members/{member}") { exchange in
            let role = try exchange.read { $0.choice("role", of: Member.Role.self, required: true) }
            return try await exchange.administration.setRole(
                of: exchange.id("member"), to: role ?? .viewer, exchange.call)
        },
        .withoutFields(.delete, "members/{member}") { exchange in
            try await exchange.administration.removeMember(exchange.id("member"), exchange.call)
        },
    ]
}

extension ObjectReader {
    /// In lower case.
    func email(_ name: String) -> String? {
        guard let text = text(name, byteCount: 3...Member.emailByteCountMax, required: true)?.lowercased() else {
            return nil
        }
        if Member.isEmail(text) { return text }
        findings.add(field(name), .value, "An email address has the form name@example.com.")
        return nil
    }
}
