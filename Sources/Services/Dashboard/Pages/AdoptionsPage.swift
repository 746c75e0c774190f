import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Lists the patterns of adopted sorted sets. Its form adds one, or changes the one in `pattern`.
struct AdoptionsPage: DashboardPage {
    let state: PageState
    let adoptions: [SetAdoption]

    static func load(_ context: RequestContext) async throws -> any View {
        Self(state: context.state, adoptions: try await context.service.adoptions(of: context.project.id.text))
    }

    func render() -> HTML {
        let title: HTML =
            adoptions.isEmpty
            ? "No <strong>adopted sorted sets</strong>" : "Adopted <strong>sorted sets</strong>"
        let table: HTML = """
            <section>\(dataTable(adoptions.map(row), "Pattern", "Review rules", .action))</section>
            """
        return frame(
            "Adopted sorted sets", in: "Leaderboards", heading: title,
            remark:
                "An adopted set has events, bans, rules and analytics, and your Redis code stays the same. <a href=\"/docs/migrate/adopt\">How it works</a>",
            isSplit: true, "\(adoptions.isEmpty ? nil : table)\(mayChange ? adoptionForm : nil)", overlays: released)
    }

    private func row(_ adoption: SetAdoption) -> HTML {
        let label: HTML = "Release<span class=\"unseen\"> \(adoption.pattern)</span>"
        let fields = [("do", "release"), ("pattern", adoption.pattern)]
        let action: HTML? = mayChange ? button(label, to: "\(home)/adoptions", fields, kind: "quiet") : nil
        return """
            <tr><th scope="row"><a href="\(home)/adoptions?pattern=\(Form.encoded(adoption.pattern))"><bdi>\(adoption.pattern)</bdi></a> \
            <small>\(adoption.order == .ascending ? "lower" : "higher") is better</small></th>\
            <td>\(list(adoption.rules, on: adoption.definition))</td><td class="act">\(action)</td></tr>
            """
    }

    private var adoptionForm: HTML {
        let name = query["done"] == nil ? query["pattern"] ?? "" : ""
        let shown = adoptions.first { $0.pattern == name } ?? adoptions.adoption(of: name)
        let values = state.refusal == nil ? Form(queryString((shown ?? SetAdoption(pattern: name)).fields)) : form
        let mistake = mistake(if: SetAdoption(pattern: values.trimmed("pattern") ?? "").problem != nil)
        let mark: HTML? = values["lower"] == nil ? nil : " checked"
        return """
            <section aria-labelledby="adopt"><h2 id="adopt">\(shown == nil ? "Adopt sorted sets" : "Change the adoption")</h2>
              <form class="stack" method="post" action="\(home)/adoptions"><input type="hidden" name="do" value="adopt">
                \(mistake.input("pattern", "Key or pattern", values["pattern"], "required autocomplete=\"off\"", hint: "For example, lb:*. It also covers keys that are created later."))
                <div class="choices"><label><input type="checkbox" name="lower"\(mark)> Lower scores are better</label></div>
                <p>The rules are optional, and check new scores only.</p>\(ruleFields(values, SetAdoption(pattern: "").definition, beyond: "better than"))
                <p class="acts"><button class="button first">\(shown == nil ? "Adopt" : "Save")</button></p></form></section>
            """
    }

    private var released: HTML? {
        guard mayChange, query["done"] == "release", let old = try? SetAdoption(query) else { return nil }
        return toast(
            "Released <bdi>\(old.pattern)</bdi>.",
            undo: button("Undo", to: "\(home)/adoptions", [("do", "adopt")] + old.fields))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let address = "\(context.home)/adoptions"
        guard context.form["do"] == "release" else {
            try await context.actions.adopt(SetAdoption(context.form), by: context.principal)
            return .redirect(to: address)
        }
        let all = try await context.service.adoptions(of: context.project.id.text)
        guard let old = all.first(where: { $0.pattern == context.form["pattern"] }) else {
            return .redirect(to: address)
        }
        try await context.actions.release(pattern: old.pattern, by: context.principal)
        return .redirect(to: "\(address)?done=release&\(queryString(old.fields))")
    }
}

extension SetAdoption {
    /// For describing the rules.
    var definition: LeaderboardDefinition { LeaderboardDefinition(columns: [column]) }

    fileprivate init(_ form: Form) throws {
        let bare = SetAdoption(pattern: form.trimmed("pattern") ?? "")
        if let problem = bare.problem { throw AdminProblem(.invalidFields, problem) }
        let rules = try ReviewRule.all(in: form, on: bare.definition)
        self.init(pattern: bare.pattern, order: form["lower"] == nil ? .descending : .ascending, rules: rules)
    }

    fileprivate var fields: [(String, String)] {
        let lower: [(String, String)] = order == .ascending ? [("lower", "on")] : []
        return [("pattern", pattern)] + lower + rules.flatMap { $0.fields(on: definition) }
    }
}
