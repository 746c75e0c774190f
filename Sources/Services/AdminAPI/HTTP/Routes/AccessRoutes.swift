import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import Leaderboards
import UseCases

extension AdminRoute {
    static let access: [AdminRoute] = [
        AdminRoute(.get, "me", for: .members) { exchange in
            var member: Member?
            if case .member(let id, _, _) = exchange.call.administrator {
                member = try await exchange.administration.member(id, exchange.call)
            }
            return AdminAnswer([
                "role": .string(member?.role.rawValue ?? "operator"), "member": .optional(member?.id.text),
                "email": .optional(member?.email), "tenant": .optional(member?.tenant.text),
            ])
        },
        AdminRoute(.get, "projects/{project}/access") { exchange in
            let token = try await exchange.administration.accessToken(for: exchange.id("project"), exchange.call)
            return AdminAnswer([
                "url": .string(exchange.administration.hooks.publicURL()), "token": .optional(token?.text),
                "expires_at": .time(token?.end),
            ])
        },
    ]
}
