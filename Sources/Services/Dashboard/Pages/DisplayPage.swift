import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import ShardModel
import UseCases

/// Sets a leaderboard's title, and the format and unit of each column.
struct DisplayPage: DashboardPage {
    let state: PageState
    let summary: BoardSummary

    static func load(_ context: RequestContext) async throws -> any View {
        let description = try await context.leaderboard()
        guard !description.definition.isPlainSet,
            let summary = try await context.summary(description, at: description.definition.readable(BoardSelector()))
        else { throw AdminProblem.notFound }
        return Self(state: context.state, summary: summary)
    }

    func render() -> HTML {
        let (definition, mistake) = (summary.definition, mistake())
        let best = summary.leader.map { definition.text(of: $0.score) }
        let heading: HTML =
            best.map { "The best score on \(thisBoard) is shown as <strong>\($0)</strong>." }
            ?? "Display settings for <strong>\(thisBoard)</strong>"
        let fields = displayFields(of: mistake.isMade ? definition.displayed(as: form) : definition)
        let main: HTML =
            mayChange
            ? """
            <form class="stack" method="post" action="\(boardPath)/display">\(mistake.message)\(fields)
              <p class="acts"><button class="button first">Save</button></p></form>
            """
            : "<p>You don’t have permission to change this.</p>"
        return frame(
            "Title and format of \(thisBoardText)", in: "Leaderboards", trail: boardTrail, heading: heading,
            remark:
                "This only changes what people see. Your game keeps sending the same numbers to <code>\(id)</code>.",
            isSplit: true, main, overlays: toast(for: ["save": "Saved."]))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let current = try await context.leaderboard().definition
        try context.form.checkFormats()
        try await context.actions.change(
            context.id, from: current, to: current.displayed(as: context.form), by: context.principal)
        return .redirect(to: "\(context.boardPath)/display?done=save")
    }
}

private let formatChoices = [
    ("", "numbers: 83,456"), ("duration_ms", "milliseconds: 83456 is 1:23.456"),
    ("duration_s", "seconds: 83.456 is 1:23.456"),
]

extension View {
    /// The inputs that `displayed(as:)` reads.
    func displayFields(of definition: LeaderboardDefinition) -> HTML {
        func input(_ name: String, _ label: String, _ value: String?, _ hint: String) -> HTML {
            Mistake.absent.input(name, "\(label)", value, "dir=\"auto\" autocomplete=\"off\"", hint: "\(hint)")
        }
        var fields = [
            input("title", "Title", definition.title, "Optional. Shown on pages and in chat messages.")
        ]
        for (index, column) in definition.columns.enumerated() {
            let suffix = definition.columns.count > 1 ? " of \(column.name)" : ""
            let notation = definition.notations[index]
            fields.append(
                select("format-\(index)", "Format" + suffix, formatChoices, chosen: notation?.format?.rawValue ?? ""))
            fields.append(input("unit-\(index)", "Unit" + suffix, notation?.unit, "Optional, such as m or coins."))
        }
        return "\(fields)"
    }
}

extension LeaderboardDefinition {
    /// With the title, formats and units of a form.
    func displayed(as form: Form) -> LeaderboardDefinition {
        var changed = self
        changed.title = form.trimmed("title")
        for index in columns.indices {
            // One choice stands for both `number` and no format, and clients may rely on `display`.
            let plain: Notation.Format? = notations[index]?.format == nil ? nil : .number
            let format = form["format-\(index)"].flatMap { Notation.Format(rawValue: $0) }
            changed.notations[index] = Notation(format: format ?? plain, unit: form.trimmed("unit-\(index)"))
        }
        return changed
    }
}

extension Form {
    func checkFormats() throws(AdminProblem) {
        for index in 0..<Score.columnCountMax {
            guard let name = self["format-\(index)"], Notation.Format(rawValue: name) == nil else { continue }
            throw AdminProblem(.invalidFields, "Choose one of the formats.")
        }
    }
}
