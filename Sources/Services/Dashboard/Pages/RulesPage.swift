import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import ShardModel
import UseCases

/// Previews and changes a leaderboard's rules, or deletes it.
struct RulesPage: DashboardPage {
    let state: PageState
    let definition: LeaderboardDefinition
    let typed: Form
    var wanted: BoardRules
    /// Why the typed rules are invalid.
    var problem: AdminProblem?

    static func load(_ context: RequestContext) async throws -> any View {
        let definition = try await context.leaderboard().definition
        let isRefused = context.state.refusal != nil && context.form["do"] == "change"
        let typed = isRefused ? context.form : context.query
        var page = Self(state: context.state, definition: definition, typed: typed, wanted: BoardRules(of: definition))
        if isRefused || context.query["see"] != nil {
            do throws(AdminProblem) { page.wanted = try BoardRules(typed, for: definition) } catch {
                page.problem = error
            }
        }
        return page
    }

    private var clearing: HTML {
        "<section><h2>Clear leaderboard</h2><p><a href=\"\(boardPath)/clear\">Clear all scores, or restore cleared ones</a></p></section>"
    }

    private var moreRules: HTML {
        "<section><h2>More rules</h2><p><a href=\"\(boardPath)/definition\">Edit seasons, the tournament and rewards</a></p></section>"
    }

    func render() -> HTML {
        let current = BoardRules(of: definition)
        let refused = mistake(if: form["do"] == "change")
        let complaint: HTML? = refused.message ?? problem.map { "<p class=\"error\" role=\"alert\">\($0.detail)</p>" }
        let changes = current.changes(to: wanted)
        // After a mistake, the fields keep what was typed.
        let filled: [(String, String)] = wanted.fields.map {
            ($0.name, problem == nil ? $0.value : typed[$0.name] ?? "")
        }
        let values = Dictionary(uniqueKeysWithValues: filled)
        func input(_ name: String, _ label: HTML, _ hint: HTML) -> HTML {
            Mistake.absent.input(name, label, values[name], definition.scoreAttributes, hint: hint)
        }
        /// Nil if the leaderboard has no such rule.
        func menu(_ field: String, _ label: String, _ choices: [(String, String)]) -> HTML? {
            values[field].map { select(field, label, choices, chosen: $0) }
        }
        let direction: String = definition.prefersLowerScores ? "Lower" : "Higher"
        let example: String = definition.formatter().unitsPerSecond == nil ? "" : " Use the format 1:05.000."
        let bestHint: HTML = "\(direction) scores are rejected.\(example)"
        let worstHint: HTML = "Leave empty for no limit. Existing scores aren’t affected."
        let minimums = wanted.minimums.map {
            input($0.field, "Minimum score for \($0.subject)", "Leave empty for no minimum.")
        }
        let closing = menu("closing", "A season closes", BoardRules.closings.map { ($0.name, $0.words) })
        let hold = menu("hold", "Rewards can be claimed", BoardRules.claimHolds.map { ($0.name, $0.words) })
        let title: HTML =
            changes.isEmpty
            ? "Edit the <strong>rules</strong> for \(thisBoard)"
            : "<strong>\(Words.first(changes.count)) \(changes.count == 1 ? "thing" : "things")</strong> would change on \(thisBoard)."
        let removal: HTML =
            "<section><h2>Delete leaderboard</h2><p><a class=\"button danger\" href=\"#delete\">Delete \(id)…</a></p></section>"
        return frame(
            "Rules for \(thisBoardText)", in: "Leaderboards", trail: boardTrail, heading: title,
            remark:
                "The ranking order is fixed: \(definition.inShort). To change it, <a href=\"\(boardPath)/replay\">re-rank the leaderboard</a>.",
            isSplit: true,
            """
            <section aria-labelledby="rules"><h2 id="rules" class="unseen">Rules</h2>
                <form class="stack" action="\(boardPath)/rules"><input type="hidden" name="see" value="1">\(complaint)
                  \(input("lowest", "The lowest possible score", definition.prefersLowerScores ? bestHint : worstHint))
                  \(input("highest", "The highest possible score", definition.prefersLowerScores ? worstHint : bestHint))
                  \(input("idle", "Remove inactive players after", "Days without a score. Leave empty to keep everyone."))
                  \(input("seasons", "Past seasons to keep", "Leave empty to keep all seasons."))
                  \(minimums)\(closing)\(hold)
                  <p class="acts"><button class="button\(changes.isEmpty ? " first" : "")">Preview changes</button></p></form></section>
              <div class="beside">\(proposal(changes, wanted, definition.version))
                \(definition.isPlainSet ? nil : moreRules)\(definition.isPlainSet ? nil : clearing)
                \(mayChange ? removal : nil)</div>
            """, overlays: mayChange ? deletion(id) : nil)
    }

    var response: Response { .page(render(), status: problem?.code.status ?? 200) }

    private func proposal(_ changes: [String], _ wanted: BoardRules, _ version: UInt32) -> HTML? {
        if changes.isEmpty { return nil }
        let items: [HTML] = changes.map { "<li>\($0)</li>" }
        let fields = wanted.fields.map { ($0.name, $0.value) } + [("do", "change"), ("version", String(version))]
        return """
            <section><h2>Changes</h2><ul class="stack">\(items)</ul>\
            <p class="acts">\(mayChange ? button("Save changes", to: boardPath, fields, kind: "button first") : nil)</p></section>
            """
    }

    /// The fragment in the form's address opens the dialog again after a refusal.
    private func deletion(_ id: String) -> HTML {
        let field = mistake(if: form["do"] == "delete").confirmation("Type its name to confirm")
        return dialog(
            id: "delete", [("do", "delete")], to: "\(boardPath)#delete", "Delete \(id)?",
            "<p>This deletes all its scores and past seasons. Until it is purged, you can restore it from “Recently deleted” in the project menu. A Redis sorted set can’t be restored.</p>\(field)",
            "Delete", cancel: "Cancel")
    }

    // MARK: Changing

    static func submit(_ context: RequestContext) async throws -> Response {
        guard context.form["do"] == "delete" else { return try await changeRules(context) }
        guard context.form["sure"] == context.id else {
            throw AdminProblem(.invalidFields, "The name that you typed isn’t \(context.id), so nothing was deleted.")
        }
        try await context.actions.delete(context.id, by: context.principal)
        return .redirect(to: "\(context.home)/leaderboards")
    }

    private static func changeRules(_ context: RequestContext) async throws -> Response {
        let definition = try await context.leaderboard().definition
        let old = BoardRules(of: definition)
        let new = try BoardRules(context.form, for: definition)
        // Undoing takes any version; what somebody has looked at must still be what changes.
        let version = ClientNumber.opaque(context.form["version"], as: UInt32.self) ?? definition.version
        try await context.actions.change(
            context.id, from: definition, to: new.applied(to: definition), ifVersion: version, by: context.principal)
        let was = old.fields.map { "\($0.name)=\(Form.encoded($0.value))" }.joined(separator: "&")
        return .redirect(to: "\(context.boardPath)?done=change&\(was)")
    }
}
