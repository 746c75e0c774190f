import AdminUseCases
import ControlPlane
import EventHistories
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// The lag and gaps of a project's events, and its choice between a gap and backpressure.
struct HistoryPage: SimplePage {
    let state: PageState
    /// Nil if the project's events aren't stored.
    var feed: ProjectFeed?

    /// A shorter lag isn't worth a mention.
    private static let lagSecondsMin = 5
    /// How long the home page mentions a gap.
    private static let gapNoticeSeconds = 7 * 86_400

    init(_ context: RequestContext) async throws {
        state = context.state
        guard context.history != nil, context.project.settings.history != .nothing else { return }
        feed = try await context.admin.feed(of: context.project.id, context.call)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        guard let choice = context.form["backpressure"], ["on", "off"].contains(choice) else {
            throw AdminProblem(.invalidFields, "Backpressure is either on or off.")
        }
        let patch: JSONValue = ["history_backpressure": .boolean(choice == "on")]
        _ = try await context.admin.configureProject(context.project.id, by: patch, context.call)
        return .redirect(to: "\(context.home)/history")
    }

    func render() -> HTML {
        let outage: String? = feed != nil && feed?.gaps == nil ? "The event history is unavailable" : nil
        let usual = feed == nil ? "Events aren’t stored" : "Score events are up to date"
        let troubles = [outage, delay].compactMap(\.self)
        let title = troubles.isEmpty ? usual : troubles.joined(separator: ". ")
        let sections: [HTML] = feed.map { [gaps($0), trims($0), choice($0)] } ?? []
        return frame(
            "Event history", in: "Connections", heading: "\(title).", remark: "\(consequence)", "\(sections)")
    }

    /// Items for the home page's list of what needs attention.
    var warnings: [HTML] {
        var texts = delay.map { [($0, consequence)] } ?? []
        if let gap = feed?.gaps?.first, Words.seconds(from: gap.at, to: now) < Self.gapNoticeSeconds {
            texts.append(("The event history has a gap", "Rankings aren’t affected."))
        }
        if let time = feed?.trims.values.max(), Words.seconds(from: time, to: now) < 30 * 86_400 {
            texts.append(
                ("The event history is at your plan’s limit", "Its oldest data was dropped. Rankings aren’t affected."))
        }
        return texts.map { todoItem($0, "\($1)", "See the event history", to: "\(home)/history") }
    }

    private var delay: String? {
        guard let feed, feed.isNearLimit || feed.lagSeconds >= Self.lagSecondsMin else { return nil }
        return "Score events are \(Words.span(feed.lagSeconds)) behind"
    }

    private var consequence: String {
        if feed?.areScoresPaused == true { return "New scores are refused until the history catches up." }
        if feed?.isNearLimit == true { return "Some will be dropped unless scores slow down." }
        return "Score webhooks, analytics, strikes and re-ranking use them. Rankings don’t."
    }

    private func gaps(_ feed: ProjectFeed) -> HTML {
        // One incident leaves a gap in each shard.
        var incidents: [ShardGap] = []
        for gap in feed.gaps ?? [] {
            if let last = incidents.last, last.gap.project == gap.gap.project,
                Words.seconds(from: gap.at, to: last.at) < 60
            {
                incidents[incidents.count - 1].gap.merge(gap.gap)
            } else {
                incidents.append(gap)
            }
        }
        let items: [HTML] = incidents.map { gap in
            let text = gap.gap.project == nil ? "Events may be missing" : "Score events are missing"
            let period = gap.gap.period.map { "from \($0.lowerBound.description) to \($0.upperBound.description)" }
            return """
                <li><time datetime="\(gap.at.description)">\(Words.whenShort(gap.at, now))</time> <span>\(text) \(period ?? "from before this time").</span></li>
                """
        }
        let empty = feed.gaps == nil ? "Unknown, because the history can’t be read right now." : "None."
        let list: HTML =
            items.isEmpty
            ? "<p>\(empty)</p>"
            : "<ol class=\"happened\">\(items)</ol><p class=\"small soft\">Your operator may be able to fill a gap from a backup.</p>"
        return "<section aria-labelledby=\"gaps\"><h2 id=\"gaps\">Gaps</h2>\(list)</section>"
    }

    private func trims(_ feed: ProjectFeed) -> HTML {
        let items: [HTML] = HistoryPart.allCases.compactMap { part in
            let name =
                switch part {
                case .scores: "Score events"
                case .events: "Other events"
                case .deliveries: "Finished webhook deliveries"
                case .waitingDeliveries: "Webhooks that were never delivered"
                case .analytics: "Score counts per leaderboard"
                case .distributions: "Score distributions"
                case .players: "Player activity (returning players count as new)"
                }
            return feed.trims[part].map { "<li>\(name): up to \($0.description)</li>" }
        }
        let advice: HTML = "<p>A <a href=\"\(home)/plan#limits\">larger plan</a> keeps more.</p>"
        return items.isEmpty ? "" : landmark("trims", "Dropped at your plan’s limit", "<ul>\(items)</ul>\(advice)")
    }

    private func choice(_ feed: ProjectFeed) -> HTML {
        let isOn = feed.hasBackpressure
        let rule =
            isOn
            ? "Scores are refused with status 429, which the SDKs retry. Reads and moderation continue."
            : "Scores are still accepted and ranked, but some of their events are dropped."
        let label: HTML = isOn ? "Accept a gap instead" : "Refuse scores instead"
        let form: HTML =
            "<div class=\"acts\">\(button(label, to: "\(home)/history", [("backpressure", isOn ? "off" : "on")]))</div>"
        return landmark("choice", "If the history falls too far behind", "<p>\(rule)</p>\(mayChange ? form : nil)")
    }
}
