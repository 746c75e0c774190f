import AdminUseCases
import ControlPlane
import Leaderboards
import PageParts
import Tenancy

/// Shows who uses the most and what was refused, with the settings that keep one player from spoiling the game.
struct ProtectionPage: SimplePage {
    let state: PageState
    let traffic: TrafficReport
    let isUnprotected: Bool

    var address: String { "\(home)/protection" }

    init(_ context: RequestContext) async throws {
        state = context.state
        traffic = try await context.admin.traffic(of: context.project.id, context.call)
        isUnprotected = context.admin.isUnprotected(context.project)
    }

    func render() -> HTML {
        let count = traffic.refusals.reduce(0) { $0 + $1.count }
        let heading: HTML =
            count == 0
            ? "<strong>No requests</strong> were rejected recently."
            : "<strong>\(Words.count(count, "request or score", "requests or scores"))</strong> \(count == 1 ? "was" : "were") rejected recently."
        let gap: HTML = traffic.isComplete ? "" : " A node didn’t respond, so some traffic is missing."
        let saved: HTML = "Settings saved."
        return frame(
            "Protection", in: "Protection", heading: heading,
            remark:
                "These counts cover the last 30 to 60 minutes.\(gap) <a href=\"/docs/run/protection\">How to protect a game</a>",
            "\(suggestion)\(refusals)\(players)\(addresses)\(deniedAddresses)\(settings)",
            overlays: toast(for: ["save": saved, "share": saved, "deny": saved, "allow": saved]))
    }

    private var suggestion: HTML? {
        guard isUnprotected else { return nil }
        let action =
            mayChange ? button("Turn on fair shares", to: address, [("do", "share")], kind: "button first") : nil
        return landmark(
            "suggestion", "One player can use up your plan",
            "<div class=\"stack\"><p>Fair shares are off. Turn them on to limit a player who floods the game before others are affected.</p>\(action)</div>"
        )
    }

    private var refusals: HTML? {
        let rows: [HTML] = traffic.refusals.map { reason in
            """
            <tr><th scope="row">\(reason.detail) <small><code>\(reason.code)</code></small></th>\
            <td class="num">\(Words.number(reason.count))</td><td class="extra">\(ago(reason.lastAt))</td></tr>
            """
        }
        return rows.isEmpty
            ? nil
            : landmark("refused", "Rejected requests", dataTable(rows, "Reason", .number("Count"), .extra("Last seen")))
    }

    private var players: HTML {
        let rows: [HTML] = traffic.players.map { row(link(to: text(of: $0.name)), $0) }
        let hint: HTML =
            "<p class=\"small soft\">Open a player to block them. <a href=\"\(home)/blocked\">Blocked players</a></p>"
        return landmark("players", "Top players by usage", "\(table(rows, of: "Player"))\(hint)")
    }

    private var addresses: HTML? {
        guard mayChange else { return nil }
        let rows: [HTML] = traffic.addresses.map { heavy in
            let name = text(of: heavy.name)
            let action: HTML = project.settings.deniedAddresses.contains(name) ? "Denied" : control("Deny", name)
            return row("<code>\(name)</code>", heavy, "<td class=\"act\">\(action)</td>")
        }
        let hint: HTML =
            "<p class=\"small soft\">Many players can share one address, such as at a school or on a mobile network. Requests with secret keys aren’t listed.</p>"
        return landmark("addresses", "Top IP addresses by usage", "\(table(rows, of: "Address", .action))\(hint)")
    }

    private var deniedAddresses: HTML {
        let rows: [HTML] = project.settings.deniedAddresses.map { name in
            "<tr><th scope=\"row\"><code>\(name)</code></th><td class=\"act\">\(mayChange ? control("Allow", name) : nil)</td></tr>"
        }
        let list: HTML =
            rows.isEmpty ? "<p>No addresses are denied.</p>" : "<table class=\"list\"><tbody>\(rows)</tbody></table>"
        let mistake = mistake(if: form["do"] == "deny")
        let field = mistake.input(
            "address", "IP address or range", mistake.typed["address"],
            "required maxlength=\"50\" placeholder=\"203.0.113.0/24\" autocomplete=\"off\"",
            hint: "Blocks access to the API and public pages, even with a secret key.")
        let adding: HTML = """
            <form class="inline" method="post" action="\(address)">\(hiddenInputs([("do", "deny")]))\(field)
              <button class="button">Deny address</button></form>
            """
        return landmark("denied", "Denied IP addresses", "\(list)\(mayChange ? adding : nil)")
    }

    private func table(_ rows: [HTML], of subject: String, _ action: ColumnHeading? = nil) -> HTML {
        if rows.isEmpty { return "<p>No recent traffic.</p>" }
        return dataTable(
            rows, .plain(subject), .number("Requests"), .extraNumber("Scores"), .extraNumber("Uploaded"),
            .number("Rejected"), .extra("Last seen"),
            action)
    }

    private func row(_ label: HTML, _ row: TrafficReport.Row, _ action: HTML? = nil) -> HTML {
        """
        <tr><th scope="row">\(label)</th><td class="num">\(Words.number(row.counts.requests))</td>\
        <td class="num extra">\(Words.number(row.counts.scores))</td><td class="num extra">\(Words.size(row.counts.bytes))</td>\
        <td class="num">\(Words.number(row.counts.refused))</td>\
        <td class="extra">\(ago(row.lastAt))</td>\(action)</tr>
        """
    }

    private func ago(_ time: Timestamp) -> String { Words.ago(time, now).replacing(" ", with: "\u{A0}") }

    private func control(_ verb: String, _ name: String) -> HTML {
        button(
            "\(verb)<span class=\"unseen\"> \(name)</span>", to: address,
            [("do", verb.lowercased()), ("address", name)],
            kind: "quiet")
    }
}
