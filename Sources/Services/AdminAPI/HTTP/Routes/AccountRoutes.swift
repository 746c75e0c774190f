import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import UseCases

extension AdminRoute {
    static let invitations: [AdminRoute] = [
        AdminRoute(.get, "tenants/{tenant}/invitations", [.limit, .cursor]) { exchange in
            let tenant: TenantID = try exchange.id("tenant")
            return try await exchange.page(exchange.accounts.invitations(of: tenant, exchange.call), \.invitationJSON)
        },
        AdminRoute(.post, "tenants/{tenant}/invitations") { exchange in
            let (email, role) = try exchange.read { body in
                (body.email("email"), body.choice("role", of: Member.Role.self, required: true))
            }
            return try await exchange.accounts.invite(
                email ?? "", as: role ?? .viewer, to: exchange.id("tenant"), exchange.call)
        },
        AdminRoute(.get, "invitations", [.limit, .cursor]) { exchange in
            try await exchange.page(exchange.accounts.invitations(of: nil, exchange.call), \.invitationJSON)
        },
        AdminRoute(.post, "invitations") { exchange in
            let (email, studio, plan) = try exchange.read { body in
                (body.email("email"), body.name("studio", required: true), body.id("plan") ?? Plan.free.id)
            }
            return try await exchange.accounts.inviteCustomer(
                email ?? "", studio: studio ?? "", plan: plan, exchange.call)
        },
        .withoutFields(.delete, "invitations/{invitation}") { exchange in
            AdminAnswer(
                try await exchange.accounts.revokeInvitation(exchange.id("invitation"), exchange.call).invitationJSON)
        },
    ]

    static let accounts: [AdminRoute] = [
        AdminRoute(.get, "members/{member}/account") { exchange in
            let account = try await exchange.accounts.account(of: exchange.member, exchange.call)
            return AdminAnswer([
                "exists": .boolean(account != nil), "verified": .boolean(account?.isVerified == true),
                "password": .boolean(account?.hasPassword == true),
                "second_factor": .boolean(account?.hasSecondFactor == true),
            ])
        },
        .withoutFields(.post, "members/{member}/recover", for: .operator) { exchange in
            let link = try await exchange.accounts.recover(exchange.member, exchange.call)
            return AdminAnswer([
                "email": .string(link.ticket.email), "url": .optional(link.url),
                "expires_at": .time(link.ticket.expiresAt),
            ])
        },
        AdminRoute(.get, "members/{member}/sessions", [.limit, .cursor]) { exchange in
            try await exchange.page(exchange.accounts.sessions(of: exchange.member, exchange.call), \.sessionJSON)
        },
        AdminRoute(.delete, "members/{member}/sessions") { try await $0.endSessions(only: nil) },
        AdminRoute(.delete, "members/{member}/sessions/{session}") {
            try await $0.endSessions(only: $0.id("session") as TicketID)
        },
    ]
}

extension Exchange {
    fileprivate var accounts: Accounts { get throws { try administration.accounts } }
    fileprivate var member: MemberID { get throws { try id("member") } }

    fileprivate func page(_ tickets: [Ticket], _ json: (Ticket) -> JSONValue) throws -> AdminAnswer {
        let last: TicketID? = try after()
        let rest = tickets.filter { $0.id.text > last?.text ?? "" }.sorted { $0.id.text < $1.id.text }
        let items = Array(rest.prefix(try limit))
        return .page(AdminPage(items: items, next: rest.count > items.count ? items.last?.id.text : nil), json)
    }

    fileprivate func endSessions(only session: TicketID?) async throws -> AdminAnswer {
        try read { _ in () }
        let count = try await accounts.endSessions(of: member, only: session, call)
        return AdminAnswer(["ended": .integer(count)])
    }
}

extension IssuedLink: AdminResult {
    /// The only response that contains the link.
    var answer: AdminAnswer {
        var answer = AdminAnswer(
            ticket.invitationJSON.merged(with: ["mailed": .boolean(url == nil), "url": .optional(url)]))
        answer.status = .created
        return answer
    }
}

extension Ticket {
    fileprivate var invitationJSON: JSONValue {
        [
            "id": .string(id.text), "email": .string(email), "tenant": .optional(tenant?.text),
            "studio": .optional(studio), "role": .string((role ?? .owner).rawValue), "created_at": .time(createdAt),
            "expires_at": .time(expiresAt), "plan": .optional(plan?.text),
        ]
    }

    fileprivate var sessionJSON: JSONValue {
        [
            "id": .string(id.text), "address": .string(address), "user_agent": .string(userAgent),
            "created_at": .time(createdAt), "last_used_at": .time(usedAt), "expires_at": .time(expiresAt),
        ]
    }
}
