import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Lists a project's deleted leaderboards, and brings them back or purges them.
struct DeletedPage: DashboardPage {
    let state: PageState
    let listing: AdminPage<DeletedLeaderboard>

    private static let countMax = 100

    static func load(_ context: RequestContext) async throws -> any View {
        let found = try await context.service.deletedLeaderboards(
            of: context.project.id.text, after: context.query["after"], limit: countMax + 1)
        return Self(state: context.state, listing: AdminPage(found, limit: countMax) { $0.cursor })
    }

    func render() -> HTML {
        let rows: [HTML] = listing.items.enumerated().map { index, deleted in
            let fields = [("do", "undelete"), ("board", deleted.key.id), ("at", deleted.deletedAt.description)]
            let label: HTML = "Undelete<span class=\"unseen\"> \(deleted.key.id)</span>"
            let undelete: HTML = button(label, to: "\(home)/deleted", fields, kind: "quiet")
            let both: HTML = "\(undelete) <a class=\"quiet\" href=\"#purge-\(index)\">Purge…</a>"
            let action: HTML? = mayChange ? both : nil
            return deletedRow(
                deleted.key.id, Words.count(deleted.entryCount, "player"), deleted.deletedAt, deleted.expiresAt, action)
        }
        let title: HTML =
            rows.isEmpty
            ? "No recently <strong>deleted leaderboards</strong>"
            : "Recently <strong>deleted leaderboards</strong>"
        let more = listing.link("More", to: "\(home)/deleted?after=")
        let dialogs: [HTML] = mayChange ? listing.items.enumerated().map { purgeDialog($1, index: $0) } : []
        return frame(
            "Deleted leaderboards", in: "Leaderboards", heading: title,
            remark:
                "Restoring a leaderboard brings back its scores and seasons, but not its public page. See also <a href=\"/deleted-projects\">deleted games</a>.",
            "\(deletedTable("Leaderboard", rows))\(more)", overlays: "\(dialogs)")
    }

    private func purgeDialog(_ deleted: DeletedLeaderboard, index: Int) -> HTML {
        let fields = [("do", "purge-copy"), ("board", deleted.key.id), ("at", deleted.deletedAt.description)]
        return dialog(
            id: "purge-\(index)", fields, to: "\(home)/deleted", "Purge this copy of \(deleted.key.id)?",
            "<p>It has \(Words.count(deleted.entryCount, "player")). You can’t undo this.</p>", "Purge copy")
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        guard let id = context.form["board"], let time = context.form["at"].flatMap({ Timestamp(rfc3339: $0) }) else {
            throw AdminProblem.notFound
        }
        if context.form["do"] == "purge-copy" {
            try await context.actions.purge(id, deletedAt: time, by: context.principal)
            return .redirect(to: "\(context.home)/deleted#")
        }
        do {
            try await context.actions.undelete(id, deletedAt: time, by: context.principal)
        } catch ServiceError.refused(.leaderboardExists) {
            if let cleared = try? await context.service.answer(ClearedCopiesQuestion(context.key(id))).value,
                cleared.contains(where: { $0.deletedAt == time })
            {
                let page = "\(context.home)/leaderboards/\(Form.encoded(id))/clear"
                return .redirect(to: "\(page)#restore-\(time.milliseconds)")
            }
            throw AdminProblem(.notPossible, "Another leaderboard or a Redis key has taken this name. Delete it first.")
        }
        return .redirect(to: "\(context.home)/leaderboards/\(Form.encoded(id))")
    }
}

extension View {
    func deletedRow(_ name: String, _ detail: String, _ deletedAt: Timestamp, _ expiresAt: Timestamp, _ action: HTML?)
        -> HTML
    {
        """
        <tr><th scope="row"><bdi>\(name)</bdi> <small>\(detail)</small></th><td>\(Words.ago(deletedAt, now))</td>\
        <td class="extra">\(Words.span(Words.seconds(from: now, to: expiresAt)))</td><td class="act">\(action)</td></tr>
        """
    }

    func deletedTable(_ kind: String, _ rows: [HTML]) -> HTML? {
        if rows.isEmpty { return nil }
        return """
            <section>\(dataTable(rows, .plain(kind), "Deleted", .extra("Purged in"), .action))</section>
            """
    }
}
