import ControlPlane
import HTTPConventions
import HummingbirdCore
import PageParts
import UseCases

/// Manages the members of a tenant, their roles and their tokens.
struct MembersPage: DashboardPage {
    let state: PageState
    let after: MemberID?
    let listing: AdminPage<Member>
    /// A token that was just created, and is shown only once.
    var fresh: (email: String, token: String)?

    private static let memberCountMax = 100
    private static let tokenName = "dashboard"

    /// The members of the project's tenant. With `after`, the rest of the list.
    static func load(_ context: RequestContext) async throws -> any View { try await read(context) }

    private static func read(_ context: RequestContext) async throws -> Self {
        let after = context.query["after"].flatMap { MemberID($0) }
        let listing = try await AdminPage<Member>.filled(to: memberCountMax, after: after, id: \.id) {
            try await context.admin.members(of: context.project.tenant, after: $0, limit: $1, context.call)
        }
        return Self(state: context.state, after: after, listing: listing)
    }

    func render() -> HTML {
        let members = listing.items
        let roles = Member.Role.allCases.filter { may($0 == .owner ? .own : .manage) }
        let count = Words.first(members.count) + (after == nil ? "" : " more")
        let title: HTML =
            members.isEmpty && after == nil
            ? "<bdi>\(project.name)</bdi> has <strong>no members</strong> yet."
            : "<strong>\(count) \(members.count > 1 ? "members" : "member")</strong> can work on <bdi>\(project.name)</bdi>\(listing.next == nil ? "" : ", and others follow")."
        let rows: [HTML] = members.map { member in
            let badge: HTML? = member.email == state.email ? " <span class=\"badge\">you</span>" : nil
            return """
                <tr><th scope="row"><strong><bdi>\(member.email)</bdi></strong>\(badge)</th>\
                <td>\(member.role.rawValue)</td><td class="extra">\(member.role.words)</td>\
                <td class="act">\(roles.contains(member.role) ? actions(on: member) : nil)</td></tr>
                """
        }
        let table: HTML? =
            members.isEmpty
            ? nil
            : """
            <section aria-labelledby="members"><h2 id="members" class="unseen">Members</h2>
            <table class="list"><thead><tr><th scope="col">Member</th><th scope="col">Role</th><th scope="col" class="extra">Can</th><th scope="col" class="act"><span class="unseen">Actions</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>\(listing.link("More members", to: "\(home)/members?after="))</section>
            """
        let adding: HTML =
            roles.isEmpty
            ? "<p>An owner or an admin can add members and change their roles.</p>"
            : newMember(members.isEmpty && after == nil ? [.owner] : roles)
        let dialogs: [HTML] = members.filter { roles.contains($0.role) }.map { self.dialogs($0, roles) }
        return frame(
            "Members", in: nil,
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1>
            <p class="also">A member has the same role in all projects of the tenant \(project.tenant.text).</p></div></header>
            <div class="wide page">\(fresh.map { shown($0.token, of: $0.email) })\(table)\(adding)</div>
            \(dialogs)
            \(memberChanged())
            """)
    }

    private func actions(on member: Member) -> HTML {
        let id = member.id.text
        return """
            <a class="quiet" href="#role-\(id)">Change role<span class="unseen"> of \(member.email)</span></a> \
            <a class="quiet" href="#token-\(id)">New token<span class="unseen"> for \(member.email)</span></a> \
            <a class="quiet" href="#remove-\(id)">Remove<span class="unseen"> \(member.email)</span></a>
            """
    }

    /// - Parameter roles: those that can be given, the highest first
    private func newMember(_ roles: [Member.Role]) -> HTML {
        let mistake = mistake(if: form["do"] == "add")
        let chosen = roles.first { $0.rawValue == mistake.typed["role"] } ?? roles.last
        let first: HTML? = roles == [.owner] ? " The first member is an owner." : nil
        return """
            <section aria-labelledby="new"><h2 id="new">New member</h2>
              <form class="stack" method="post" action="\(home)/members"><input type="hidden" name="do" value="add">
                <div class="input\(mistake.mark)"><label for="email">E-mail address</label>
                <input id="email" name="email" inputmode="email" required maxlength="\(Member.emailByteCountMax)" value="\(mistake.typed["email"] ?? "")" autocomplete="off" spellcheck="false"\(mistake.state(hint: "email-hint"))>\(mistake.message)
                <p class="hint" id="email-hint">Laurel sends no e-mail. You get a token to pass on, with which they sign in.\(first)</p></div>
                \(choice(among: roles, chosen))
                <p class="acts"><button class="button first">Add the member</button></p></form></section>
            """
    }

    private func choice(among roles: [Member.Role], _ chosen: Member.Role?) -> HTML {
        let choices: [HTML] = roles.map { role in
            "<label><input type=\"radio\" name=\"role\" value=\"\(role.rawValue)\"\(role == chosen ? " checked" : "" as HTML)> \(role.rawValue): can \(role.words)</label>"
        }
        return "<fieldset class=\"choices\"><legend>Role</legend>\(choices)</fieldset>"
    }

    private func shown(_ token: String, of email: String) -> HTML {
        """
        <section class="case" role="status" aria-labelledby="fresh"><h2 id="fresh">The token of <bdi>\(email)</bdi></h2>
        <p class="reason">Copy it now, and pass it on with the address of this page. It’s shown only this once.</p><div class="code"><pre class="shown" tabindex="0"><code>\(token)</code></pre></div></section>
        """
    }

    private func dialogs(_ member: Member, _ roles: [Member.Role]) -> HTML {
        let (field, address) = (("member", member.id.text), "\(home)/members")
        let name: HTML = "<bdi>\(member.email)</bdi>"
        let isOwn = member.email == state.email
        let warning: HTML? = isOwn ? "<p>This is you. You can’t take back a role that you give up.</p>" : nil
        let role = dialog(
            "role", on: field, to: address, "What may \(name) do?", "\(choice(among: roles, member.role))\(warning)",
            "Change the role")
        let token = dialog(
            "token", on: field, to: address, "Make a token for \(name)?",
            "<p>Their other tokens stay valid. To end them all, remove the member and add them again.</p>",
            "Make a token")
        let removal = dialog(
            "remove", on: field, to: address, "Remove \(name)?",
            "<p>\(isOwn ? "This is you. You are" : "They are") signed out at once, and all \(isOwn ? "your" : "their") tokens end. Keys stay valid.</p>",
            "Remove the member", kind: "danger first")
        return "\(role)\(token)\(removal)"
    }

    // MARK: Changing

    static func submit(_ context: RequestContext) async throws -> Response {
        if context.form["do"] == "add" {
            let (email, role) = (try email(in: context.form), try role(in: context.form))
            let member = try await context.admin.addMember(email, as: role, to: context.project.tenant, context.call)
            return try await pageWithToken(context, for: member)
        }
        guard let id = context.form["member"].flatMap({ MemberID($0) }) else { throw AdminProblem.notFound }
        let member = try await context.admin.member(id, context.call)
        guard member.tenant == context.project.tenant else { throw AdminProblem.notFound }
        switch context.form["do"] {
        case "token": return try await pageWithToken(context, for: member)
        case "role":
            _ = try await context.admin.setRole(of: id, to: role(in: context.form), context.call)
            return .redirect(to: "\(context.home)/members?done=role")
        case "remove":
            _ = try await context.admin.removeMember(id, context.call)
            return .redirect(to: "\(context.home)/members?done=remove")
        default: throw AdminProblem.notFound
        }
    }

    /// The answer itself has the token, since nothing may keep it to show it behind a redirect.
    private static func pageWithToken(_ context: RequestContext, for member: Member) async throws -> Response {
        let token = try await context.admin.createToken(NewToken(name: tokenName), for: member.id, context.call).token
        var page = try await read(context)
        page.fresh = (member.email, token.text)
        return .page(page.render(), status: 201)
    }

    /// In lower case.
    private static func email(in form: Form) throws -> String {
        let email = form.trimmed("email")?.lowercased() ?? ""
        guard Member.isEmail(email) else {
            throw AdminProblem(.invalidFields, "An e-mail address has the form name@example.com.")
        }
        return email
    }

    private static func role(in form: Form) throws -> Member.Role {
        guard let role = Member.Role(rawValue: form["role"] ?? "") else {
            throw AdminProblem(.invalidFields, "Choose one of the roles.")
        }
        return role
    }

    private func memberChanged() -> HTML? {
        switch query["done"] {
        case "role": toast("The new role holds from now on.")
        case "remove": toast("The member is removed, and can’t sign in any more.")
        default: nil
        }
    }
}

extension Member.Role {
    /// What follows "can".
    fileprivate var words: String {
        switch self {
        case .owner: "do everything"
        case .admin: "do everything but change owners or delete the tenant"
        case .developer: "change leaderboards, hide players and decide on scores"
        case .viewer: "look"
        }
    }
}
