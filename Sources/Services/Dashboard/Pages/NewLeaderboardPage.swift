import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// The four questions that make a leaderboard.
struct NewBoard: Sendable {
    var id: String?
    var operation: Column.Operator
    var order: Column.Order
    var period: CalendarCycle.Period?
    var holdsClaims: Bool
    var sumsExactly: Bool
    private let form: Form

    static let sumDecimals = 3

    static let operations: [(name: String, operation: Column.Operator, words: String)] = [
        ("best", .best, "the best score"), ("sum", .sum, "all scores, added up"),
        ("latest", .latest, "the latest score"),
    ]
    static let orders: [(name: String, order: Column.Order, words: String)] = [
        ("desc", .descending, "high scores, as with points"), ("asc", .ascending, "low scores, as with lap times"),
    ]
    static let periods: [(name: String, period: CalendarCycle.Period?, words: String)] = [
        ("", nil, "never"), ("day", .day, "every day"), ("week", .week, "every Monday"),
        ("month", .month, "every month"),
    ]

    init(_ form: Form) {
        self.form = form
        id = form["id"]
        operation = Self.operations.first { $0.name == form["operator"] }?.operation ?? .best
        order = Self.orders.first { $0.name == form["order"] }?.order ?? .descending
        period = Self.periods.first { $0.name == form["every"] ?? "" }?.period
        (holdsClaims, sumsExactly) = (form["hold"] != nil, form["exact"] != nil)
    }

    static func problem(withID id: String) -> String? {
        if !LeaderboardDefinition.isID(Array(id.utf8)) { return "A name has 1 to 128 letters, digits and _ - . :" }
        return id == "." || id == ".." ? "Browsers drop “\(id)” from addresses. Choose another name." : nil
    }

    var definition: LeaderboardDefinition {
        let decimals = sumsExactly && operation == .sum ? Self.sumDecimals : nil
        let column = Column(name: "score", type: .decimal, order: order, operator: operation, decimals: decimals)
        let windows = period.map { period in
            let names: [CalendarCycle.Period: String] = [.day: "daily", .week: "weekly", .month: "monthly"]
            return [WindowDefinition(name: names[period] ?? "yearly", schedule: .every(CalendarCycle(period)))]
        }
        var definition = LeaderboardDefinition(columns: [column], windows: windows ?? []).displayed(as: form)
        if order == .ascending, let second = definition.formatter().unitsPerSecond {
            // A time of zero or less is a bug, and could never be beaten.
            definition.columns[0].minimum = .decimal(second / 1000)
        }
        definition.contest.claimHold = holdsClaims ? .reviews : nil
        return definition
    }

    /// What some players would have, by the rules that were chosen.
    var example: [(name: String, runs: [Int], score: Int)] {
        let runs = [("ann", [40, 70]), ("bob", [60]), ("cid", [30, 50, 20])]
        let better: (Int, Int) -> Bool = order == .descending ? { $0 > $1 } : { $0 < $1 }
        let scores = runs.map { name, runs in
            let score =
                switch operation {
                case .sum: runs.reduce(0, +)
                case .latest: runs.last!
                default: runs.sorted(by: better)[0]
                }
            return (name: name, runs: runs, score: score)
        }
        return scores.sorted { better($0.score, $1.score) }
    }
}

/// Creates a leaderboard.
struct NewLeaderboardPage: DashboardPage {
    let state: PageState
    /// Whether it replaces a page of a project that has no leaderboard yet.
    var isFirst = false

    static func load(_ context: RequestContext) async throws -> any View { Self(state: context.state) }

    func render() -> HTML {
        guard isFirst else {
            return questions("<h1 class=\"say\"><strong>New leaderboard</strong>: four questions.</h1>")
        }
        guard mayChange else {
            return frame(
                "Today", in: "Today",
                """
                <header class="field"><div class="wide"><h1 class="say">Nothing here yet.</h1>
                <p class="also">Somebody with the role of a developer can make the first leaderboard.</p>\(otherProjects)</div></header>
                """)
        }
        return questions(
            "<h1 class=\"say\">Nothing here yet. <strong>Make your first leaderboard</strong>: four questions.</h1>\(otherProjects)"
        )
    }

    /// The dashboard opens on the first project, and the visitor's data may be in another.
    private var otherProjects: HTML? {
        let others = state.menu.items.filter { $0.id != project.id }
        if others.isEmpty { return nil }
        if let twin = others.first(where: { $0.isTwin(of: project) }) {
            return
                "<p class=\"also\">This is the live game. To experiment, use its <a href=\"/p/\(twin.id.text)\">test twin</a>.</p>"
        }
        if let live = others.first(where: { project.isTwin(of: $0) }) {
            return
                "<p class=\"also\">This is the test twin. Nothing here affects the <a href=\"/p/\(live.id.text)\">live game</a>.</p>"
        }
        var links: [HTML] = others.prefix(5).enumerated().map { index, other in
            "\(index == 0 ? "" : ", ")<a href=\"/p/\(other.id.text)\"><bdi>\(other.name)</bdi></a>"
        }
        if others.count > links.count { links.append(", or <a href=\"/p\">all projects</a>") }
        return
            "<p class=\"also\">This is the project <bdi>\(project.name)</bdi>. Your scores may be in another: \(links).</p>"
    }

    private var templates: HTML {
        let items: [HTML] = Template.allCases.map {
            "<li><a href=\"\(home)/define?template=\($0.rawValue)\">\($0.about.title)</a><p class=\"hint\">\($0.about.summary)</p></li>"
        }
        return "<section><h2>Start from a template</h2><ul class=\"templates\">\(items)</ul></section>"
    }

    private func questions(_ heading: HTML) -> HTML {
        let mistake = mistake()
        var new = NewBoard(mistake.isMade ? mistake.typed : query)
        // A cleared checkbox isn't sent, so the defaults apply only to a fresh form.
        if !mistake.isMade, !query.has("operator") { (new.holdsClaims, new.sumsExactly) = (true, true) }
        let scores = new.definition.formatter()
        func shown(_ number: Int) -> String { scores.text(.decimal(Double(number) * (scores.unitsPerSecond ?? 1))) }
        let rows: [HTML] = new.example.enumerated().map { index, player in
            let runs = player.runs.map { String($0 * Int(scores.unitsPerSecond ?? 1)) }.joined(separator: ", ")
            return
                "<tr><td class=\"place\"><span class=\"medal m\(index + 1)\">\(index + 1)</span></td><th scope=\"row\">\(player.name)</th><td class=\"num score\">\(shown(player.score))</td><td class=\"num soft wraps\">\(runs)</td></tr>"
        }
        return frame(
            "New leaderboard", in: "Leaderboards",
            """
            <header class="field"><div class="wide">\(heading)</div></header>
            <div class="wide page split">\(templates)
              <form method="post" action="\(home)/leaderboards" class="stack" id="new"><h2>Or answer four questions</h2>
                \(mistake.input("id", "Name, as your game will send it", new.id, "required maxlength=\"128\" pattern=\"[A-Za-z0-9_.:\\-]+\" title=\"Letters, digits and the signs _-.: without spaces\" placeholder=\"race\" autocomplete=\"off\"", hint: "Letters, digits and the signs <code>_-.:</code>, without spaces. You can’t change it later."))
                \(radios("operator", "What counts", NewBoard.operations, new.operation))
                \(radios("order", "What is better", NewBoard.orders, new.order))
                \(radios("every", "A new season starts", NewBoard.periods, new.period))
                \(displayFields(of: new.definition))
                <fieldset class="choices"><legend>Safeguards</legend>
                \(checkbox("hold", "hold prizes for open reviews", new.holdsClaims))
                \(checkbox("exact", "exact sums, to \(NewBoard.sumDecimals) decimals", new.sumsExactly))</fieldset>
                <p class="acts"><button class="button first">Create</button>
                <button class="button" formmethod="get" formaction="\(home)/new" formnovalidate data-shows="example">Try it on examples</button></p>
              </form>
              <div class="beside"><section id="example" aria-live="polite"><h2>An example</h2>
                <table class="list tight"><caption class="unseen">Three players by these rules</caption>
                <thead><tr><th scope="col" class="place">Place</th><th scope="col">Player</th><th scope="col" class="num">Score</th><th scope="col" class="num">Sent</th></tr></thead>
                <tbody>\(rows)</tbody></table>
                <p>\(new.definition.inSentences)</p></section></div>
            </div>
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let id = context.form["id"] ?? ""
        if let problem = NewBoard.problem(withID: id) { throw AdminProblem(.invalidFields, problem) }
        try context.form.checkFormats()
        return .redirect(to: try await create(id, NewBoard(context.form).definition, context))
    }

    /// Returns the path of the page to show next.
    static func create(_ id: String, _ definition: LeaderboardDefinition, _ context: RequestContext) async throws
        -> String
    {
        try await context.actions.create(id, definition, by: context.principal)
        let isFirst = try await context.service.list(project: context.project.id.text, after: nil, limit: 2).count == 1
        return isFirst ? context.home : "\(context.home)/leaderboards/\(Form.encoded(id))"
    }
}
