import ControlPlane
import EventDocuments
import Feeds
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// Which scores are too good to be true?
extension Visit {
    private static let checkedBoardCountMax = 200

    var reviewRulesAddress: String { "\(home)/review/rules" }

    func reviewRulesAddress(of id: String) -> String { "\(reviewRulesAddress)/\(Form.encoded(id))" }

    /// The rules of each leaderboard. With `after`, the rest of the list.
    func reviewRulesPage() async throws -> HTML {
        let all = try await reviewStore().reviewRules(of: project?.id.text ?? "")
        let listing = try await leaderboards(after: query["after"], limit: Self.checkedBoardCountMax)
        let rows: [HTML] = listing.items.map { board in
            if board.definition.isPlainSet {
                return """
                    <tr><th scope="row">\(board.key.id)</th><td><p class="soft">\(ReviewRule.notForPlainSets)</p></td></tr>
                    """
            }
            return """
                <tr><th scope="row"><a href="\(reviewRulesAddress(of: board.key.id))">\(board.key.id)</a></th>\
                <td>\(list(all[board.key] ?? [], on: board.definition))</td></tr>
                """
        }
        let table: HTML =
            rows.isEmpty
            ? "<p>There is no leaderboard to check. <a href=\"\(home)/leaderboards\">Make one first</a>.</p>"
            : """
            <table class="list"><thead><tr><th scope="col">Board</th><th scope="col">What comes to Review</th></tr></thead>
            <tbody>\(rows)</tbody></table>
            """
        return frame(
            "Rules of reviews", in: "Review",
            """
            <header class="field"><div class="wide"><p class="when"><a href="\(home)/review">Review</a></p>
            <h1 class="say">Which scores are <strong>too good</strong> to be true?</h1>
            <p class="also">Each leaderboard has its own rules.\(mayChange ? " Choose one to set them." : "")</p></div></header>
            <div class="wide page"><section>\(table)\(listing.link("More leaderboards", to: "\(reviewRulesAddress)?after="))</section></div>
            """)
    }

    func reviewRulesPage(_ id: String) async throws -> HTML {
        let definition = try await checkedDefinition(of: id)
        let rules = try await reviewStore().reviewRules(of: key(id).project)[key(id)] ?? []
        let main: HTML =
            mayChange
            ? rulesForm(rules, of: id, definition)
            : "<section>\(list(rules, on: definition))<p>Your role doesn’t let you change the rules.</p></section>"
        return frame(
            "Rules of reviews on \(id)", in: "Review",
            """
            <header class="field"><div class="wide">
              <p class="when"><a href="\(home)/review">Review</a> / <a href="\(reviewRulesAddress)">Rules</a></p>
              <h1 class="say"><strong>\(Words.first(rules.count)) \(rules.count > 1 ? "rules" : "rule")</strong> \(rules.count > 1 ? "check" : "checks") the scores of \(link(toBoard: id)).</h1>
              <p class="also">What a rule finds waits on Review for a decision. Here, a \(definition.prefersLowerScores ? "lower" : "higher") score counts as better.</p></div>
            </header>
            <div class="wide page split">\(main)</div>
            \(reviewRulesChanged(on: id))
            """)
    }

    private func list(_ rules: [ReviewRule], on definition: LeaderboardDefinition) -> HTML {
        if rules.isEmpty { return "<p class=\"soft\">No score is checked.</p>" }
        let sentences: [HTML] = rules.map { "<p>\($0.sentence(on: definition))</p>" }
        return "\(sentences)"
    }

    private func rulesForm(_ rules: [ReviewRule], of id: String, _ definition: LeaderboardDefinition) -> HTML {
        let values = refusal == nil ? Form(encoded(rules)) : form
        var wrongName: String?
        do throws(WrongField) { _ = try ReviewRule.all(in: values) } catch { wrongName = error.name }
        func input(_ name: String, _ label: HTML, _ hint: HTML) -> HTML {
            let mistake = mistake(if: name == wrongName)
            return """
                <div class="input\(mistake.mark)"><label for="\(name)">\(label)</label><input id="\(name)" name="\(name)" inputmode="decimal" value="\(values[name] ?? "")" autocomplete="off"\(mistake.state(hint: "\(name)-hint"))>\(mistake.message)<p class="hint" id="\(name)-hint">\(hint)</p></div>
                """
        }
        func rule(_ kind: ReviewRule.Kind, _ title: HTML, _ label: HTML, _ hint: HTML, more: HTML? = nil) -> HTML {
            let mark: HTML? = values[kind.hidingField] == nil ? nil : " checked"
            return """
                <h3>\(title)</h3>\(input(kind.rawValue, label, hint))\(more)
                <div class="choices"><label><input type="checkbox" name="\(kind.hidingField)"\(mark)> Hide such a player until somebody has decided<span class="unseen"> (\(title))</span></label></div>
                """
        }
        let seconds = input(ReviewRule.secondsField, "Within this many seconds", "Empty: 60.")
        let fields = [
            rule(
                .beyond, "Too good", "A score \(definition.prefersLowerScores ? "below" : "above")",
                "The best score that you believe."),
            rule(.jump, "A sudden jump", "Times better than the player’s previous score", "Such as 10."),
            rule(.pace, "Too often", "The most scores that a player can send", "Such as 20.", more: seconds),
            rule(
                .outlier, "Far ahead", "Times better than it takes to be in the top 10%",
                "Such as 3. It counts from \(ScoreJudge.entryCountMin) entries on."),
        ]
        return """
            <section aria-labelledby="rules"><h2 id="rules">What comes to Review</h2>
              <form class="stack" method="post" action="\(reviewRulesAddress(of: id))">
                <p>Leave a field empty to do without its rule. Rules check new scores only.</p>\(fields)
                <p class="acts"><button class="button first">Set the rules</button></p></form></section>
            """
    }

    // MARK: Changing

    func changeReviewRules(of id: String) async throws -> Response {
        guard let project else { throw DashboardProblem.notFound }
        let store = try reviewStore()
        _ = try await checkedDefinition(of: id)
        let rules: [ReviewRule]
        do throws(WrongField) { rules = try ReviewRule.all(in: form) } catch {
            throw DashboardProblem(422, error.words)
        }
        let old = try await store.reviewRules(of: key(id).project)[key(id)] ?? []
        try await store.setReviewRules(rules, of: key(id))
        try await desk.note("review.rules", id, in: project)
        return dashboard.redirect(to: "\(reviewRulesAddress(of: id))?done=change&\(encoded(old))")
    }

    /// Says so, and has the rules as they were.
    private func reviewRulesChanged(on id: String) -> HTML? {
        guard mayChange, query["done"] == "change", let old = try? ReviewRule.all(in: query) else { return nil }
        return toast(
            "The new rules hold on \(id).", undo: button("Undo", to: reviewRulesAddress(of: id), old.flatMap(\.fields)))
    }

    private func encoded(_ rules: [ReviewRule]) -> String {
        rules.flatMap(\.fields).map { "\($0.0)=\(Form.encoded($0.1))" }.joined(separator: "&")
    }

    private func checkedDefinition(of id: String) async throws -> LeaderboardDefinition {
        let definition = try await service.describe(key(id)).value.definition
        if definition.isPlainSet { throw DashboardProblem(404, ReviewRule.notForPlainSets) }
        return definition
    }

    private func reviewStore() throws -> any ReviewStore {
        guard let history = dashboard.history else { throw DashboardProblem(404, Self.withoutHistory) }
        return history
    }
}
