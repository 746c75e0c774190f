import ControlPlane
import HummingbirdCore
import Leaderboards
import PageParts

/// Can the operator sleep tonight?
extension Visit {
    private static let serviceRowCount = 20

    func servicePage() async throws -> HTML {
        guard desk.visitor.isOperator else { throw DashboardProblem(403, "Only an operator may see the service.") }
        let report = try await desk.service()
        let changes = try await desk.changes(before: query["before"].flatMap { Int64($0) }, limit: Self.serviceRowCount)
        let title: HTML =
            switch report.problems.count {
            case 0: "<strong>All is well.</strong>"
            case 1: "<strong>One thing</strong> needs you."
            case let count: "<strong>\(Words.first(count)) things</strong> need you."
            }
        let problems: [HTML] = report.problems.map { "<li class=\"todo\"><h3>\($0)</h3></li>" }
        let todo: HTML? =
            problems.isEmpty
            ? nil
            : "<section aria-labelledby=\"todo\"><h2 id=\"todo\">What needs you</h2><ul class=\"todos\">\(problems)</ul></section>"
        let figures: [HTML] = report.figures.map {
            "<tr><th scope=\"row\">\($0.name)</th><td class=\"num\">\($0.value)</td></tr>"
        }
        let tenants = try await tenants()
        let names = await names(of: changes.items.flatMap { [$0.note.actor, $0.note.target] })
        let audit: [HTML] = changes.items.map { change in
            let actor = names[change.note.actor] ?? change.note.actor
            // A node of a later version may have written an action that this one doesn't know.
            let words = AuditWords.ofAction[change.note.action] ?? change.note.action
            var name = names[change.note.target] ?? change.note.target
            if change.note.action == "player.forget" { name = String(name.prefix { $0 != "/" }) }
            let target: HTML? = name.isEmpty ? nil : " <bdi>\(name)</bdi>"
            return
                "<li><time datetime=\"\(change.at.description)\">\(Words.whenShort(change.at, now))</time> <span><strong>\(actor)</strong> \(words)\(target)</span></li>"
        }
        return frame(
            "Service", in: "Service",
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1></div></header>
            <div class="wide page">\(todo)\(nodes(report))\(readers(report))\(panels())
              <div class="half">
              <section aria-labelledby="node"><h2 id="node">This node</h2><table class="list"><thead class="unseen"><tr><th scope="col">What</th><th scope="col">Value</th></tr></thead><tbody>\(figures)</tbody></table></section>
              \(tenants)
              </div>
              <section aria-labelledby="audit"><h2 id="audit">Who changed what</h2><ol class="happened dated">\(audit)</ol>\(changes.link("Earlier changes", to: "/service?before="))</section>
            </div>
            """)
    }
}

extension Visit {
    /// With `after`, the rest of the list.
    private func tenants() async throws -> HTML {
        let tenants = try await desk.tenants(
            after: query["after"].flatMap { TenantID($0) }, limit: Self.serviceRowCount)
        var rows: [HTML] = []
        for tenant in tenants.items {
            let own = try await desk.projects(of: tenant.id, after: nil, limit: 10)
            var links: [HTML] = own.items.map { "<a href=\"/p/\($0.id.text)\">\($0.name)</a><br>" }
            if own.next != nil { links.append("<a href=\"/p?tenant=\(tenant.id.text)\">and more</a>") }
            let badge: HTML? =
                tenant.status == .active ? nil : " <span class=\"badge bad\">\(tenant.status.rawValue)</span>"
            rows.append(
                "<tr><th scope=\"row\">\(tenant.name)\(badge)</th><td>\(links)</td><td>\(tenant.plan.text)</td></tr>")
        }
        return """
            <section aria-labelledby="tenants"><h2 id="tenants">Tenants</h2><table class="list">
            <thead><tr><th scope="col">Tenant</th><th scope="col">Projects</th><th scope="col">Plan</th></tr></thead>
            <tbody>\(rows)</tbody></table>\(tenants.link("More tenants", to: "/service?after="))</section>
            """
    }

    private func nodes(_ report: ServiceReport) -> HTML? {
        if report.nodes.isEmpty { return nil }
        let shardCount = Double(report.nodes.reduce(0) { $0 + $1.ownedCount })
        let rows: [HTML] = report.nodes.map { node in
            let badge: HTML? = node.state == "alive" ? nil : " <span class=\"badge bad\">\(node.state)</span>"
            let action: HTML =
                node.isDrained
                ? button(
                    "Bring back", to: "/service", [("do", "resume"), ("node", String(node.number))], kind: "quiet")
                : "<a class=\"quiet\" href=\"#drain-\(String(node.number))\">Drain<span class=\"unseen\"> \(node.name)</span></a>"
            return """
                <tr><th scope="row"><strong>\(node.name)</strong>\(badge) <small>\(node.place)</small></th>\
                <td class="extra">\(Charts.share(Double(node.ownedCount), of: max(1, shardCount)))<small>owns \(node.ownedCount), follows \(node.followedCount)</small></td>\
                <td class="act">\(action)</td></tr>
                """
        }
        let dialogs: [HTML] = report.nodes.filter { !$0.isDrained }.map { node in
            """
            <dialog id="drain-\(String(node.number))" class="dialog" aria-labelledby="drain-\(String(node.number))-title">
              <form method="post" action="/service"><input type="hidden" name="do" value="drain"><input type="hidden" name="node" value="\(String(node.number))">
                <h2 id="drain-\(String(node.number))-title">Drain \(node.name)?</h2>
                <p>Its shards move to the other nodes, and players won’t notice. Then you can switch it off.</p>
                <p class="acts"><button class="button first">Drain it</button> <a class="button" href="#main" data-close>Not now</a></p></form>
            </dialog>
            """
        }
        return """
            <section aria-labelledby="nodes"><h2 id="nodes">Nodes</h2><table class="list">
            <thead><tr><th scope="col">Node</th><th scope="col" class="extra strip">Shards</th><th scope="col" class="act"><span class="unseen">Action</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>\(dialogs)</section>
            """
    }

    private func readers(_ report: ServiceReport) -> HTML? {
        if report.readers.isEmpty { return nil }
        let rows: [HTML] = report.readers.map {
            "<tr><th scope=\"row\">\($0.reader)</th><td>\($0.log)</td><td class=\"num\">\($0.waiting)</td></tr>"
        }
        return """
            <section aria-labelledby="readers"><h2 id="readers">The log and its readers</h2><table class="list">
            <thead><tr><th scope="col">Reader</th><th scope="col">Log</th><th scope="col" class="num">Still ahead</th></tr></thead><tbody>\(rows)</tbody></table></section>
            """
    }

    private func panels() -> HTML? {
        let addresses = dashboard.settings.panels
        if addresses.isEmpty { return nil }
        let frames: [HTML] = addresses.enumerated().map { index, address in
            "<iframe src=\"\(address)\" title=\"Panel \(index + 1) of Grafana\" loading=\"lazy\"></iframe>"
        }
        return
            "<section aria-labelledby=\"panels\"><h2 id=\"panels\">From Grafana</h2><div class=\"panels\">\(frames)</div></section>"
    }

    func changeNode() async throws -> Response {
        guard desk.visitor.isOperator, let node = form["node"].flatMap({ UInt64($0) }), let action = form["do"],
            ["drain", "resume"].contains(action)
        else { throw DashboardProblem.notFound }
        try await desk.setDrained(action == "drain", node: node)
        return dashboard.redirect(to: "/service")
    }
}
