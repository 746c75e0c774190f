import ControlPlane
import EventDocuments
import Feeds
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding
import TaskGroups

/// Is this score real?
extension Visit {
    private static let caseCountMax = 20
    static let withoutHistory = "Checking scores takes a history, and this service keeps none."

    /// As the start of a sentence.
    var openReviewCount: String { hasMoreReviews ? "More than \(openReviews.count)" : Words.first(openReviews.count) }

    func reviewPage() async throws -> HTML {
        let cases = try await Array(openReviews.prefix(Self.caseCountMax)).concurrentMap { try await article($0) }
        let more: HTML? =
            openReviews.count > cases.count
            ? "<p class=\"small soft\">These are the latest \(cases.count). The others come up as you decide.</p>" : nil
        let decided = try await decidedEarlier()
        let title: HTML =
            switch openReviews.count {
            case 0: "<strong>Nothing</strong> is waiting for your decision."
            case 1: "<strong>One score</strong> is waiting for your decision."
            default: "<strong>\(openReviewCount) scores</strong> are waiting for your decision."
            }
        let clear: HTML =
            checksScores
            ? "<h2>All clear</h2><p>When a score looks too good to be true, it waits here until you decide. You’ll see it on Today.</p><p><a href=\"\(reviewRulesAddress)\">Rules</a> say what is too good. A leaderboard without a rule isn’t checked.</p>"
            : "<h2>No score is checked</h2><p>\(whyUnchecked)</p>"
        let empty: HTML? = openReviews.isEmpty ? "<section class=\"empty\">\(clear)</section>" : nil
        let rules: HTML? =
            dashboard.history == nil ? nil : " · <a href=\"\(reviewRulesAddress)\">Which scores come here?</a>"
        return frame(
            "Review", in: "Review", scripts: ["review.js"],
            """
            <header class="field"><div class="wide"><h1 class="say">\(title)</h1><p class="also">You can undo whatever you decide. \(hiddenLink)\(rules)</p></div></header>
            <div class="wide page">\(cases)\(more)\(empty)\(decided)</div>
            \(decision())
            """)
    }

    /// Whether a leaderboard of the project has a rule. The rules of a deleted one don't count.
    func hasReviewRules() async throws -> Bool {
        guard let history = dashboard.history, let project else { return false }
        let all = try await history.reviewRules(of: project.id.text)
        for (board, rules) in all where !rules.isEmpty {
            do throws(ServiceError) {
                _ = try await service.describe(board)
                return true
            } catch {
                // A leaderboard that can't be asked now still exists.
                guard case .refused = error else { return true }
            }
        }
        return false
    }

    /// What Today says if no score waits.
    var nothingToReview: HTML {
        if checksScores {
            return "<h3>All clear</h3><p>When a score looks too good to be true, it waits here until you decide.</p>"
        }
        return "<h3>No score is checked</h3><p>\(whyUnchecked)</p>"
    }

    /// Why no score is checked, and how to change that.
    var whyUnchecked: HTML {
        if dashboard.history == nil { return "\(Self.withoutHistory)" }
        return
            "No leaderboard has a rule that says which scores are too good to be true. \(mayChange ? "You" : "A developer") can <a href=\"\(reviewRulesAddress)\">set a rule</a>."
    }

    private func article(_ review: Review) async throws -> HTML {
        let finding = review.finding
        let seen: HTML = review.hides ? "Until you decide, only they can see it." : "Everybody can see it."
        return """
            <article class="case" tabindex="0" aria-labelledby="\(review.id)">
              <header><h2 id="\(review.id)">\(link(to: finding.user)) sent \(Details.number(finding.score)) to \(link(toBoard: review.key.id))</h2>
              <p class="soft small">Sent \(Words.whenPast(finding.at, now)). \(seen)</p></header>
              <p class="reason">\(finding.reason)</p>
              \(try await evidence(review))
              \(mayChange ? choice(review) : nil)
            </article>
            """
    }

    private func choice(_ review: Review) -> HTML {
        """
        <form class="acts even" method="post" action="\(home)/review"><input type="hidden" name="case" value="\(review.id)">
          <button class="button" name="do" value="keep" aria-keyshortcuts="k">Keep the score <kbd>K</kbd></button>
          <button class="button" name="do" value="hide" aria-keyshortcuts="h">Hide it <kbd>H</kbd></button></form>
        """
    }

    /// The score beside their others, and beside the best.
    private func evidence(_ review: Review) async throws -> HTML? {
        guard review.finding.rule.kind != .pace, let score = Double(review.finding.score) else { return nil }
        let events = try await dashboard.history?.latest(of: review.key.project, user: review.finding.user, limit: 100)
        let own = (events ?? []).filter {
            $0.leaderboard == review.key.id && $0.type.isScore && $0.id != review.finding.event
        }
        guard let page = try await page(review.key.id, BoardSelector(), .from(offset: 0, limit: 11)) else { return nil }
        let best = page.entries.filter { text(of: $0.user) != review.finding.user }.prefix(10)
        return Charts.evidence(
            "\(review.id)-chart", score, own: own.compactMap { Details($0).score }.prefix(12).map(\.self),
            best: best.map { $0.score.value(0).double })
    }

    private func decidedEarlier() async throws -> HTML? {
        guard let history = dashboard.history, let project else { return nil }
        var decided: [Review] = []
        for state in [Review.State.kept, .hidden] {
            var query = ReviewQuery(project: project.id.text)
            (query.state, query.limit) = (state, Self.caseCountMax + 1)
            decided += try await history.reviews(query)
        }
        if decided.isEmpty { return nil }
        let latest = decided.sorted { $0.decision?.at ?? $0.finding.at > $1.decision?.at ?? $1.finding.at }.prefix(
            Self.caseCountMax)
        let more: HTML? =
            decided.count > latest.count
            ? "<p class=\"small soft\">These are the latest \(latest.count). A developer can <a href=\"/docs/guides/reviews#review\">list all decisions</a>.</p>"
            : nil
        let names = await names(of: latest.compactMap { $0.decision?.by })
        let rows: [HTML] = latest.map { review in
            let isKept = review.state == .kept
            let when = review.decision.map { "by \(names[$0.by] ?? $0.by), \(Words.whenPast($0.at, now))" } ?? ""
            return """
                <tr><th scope="row">\(link(to: review.finding.user))</th><td class="extra">\(review.finding.reason)</td>\
                <td>\(isKept ? "kept" : "hidden") <small>\(when)</small></td>\
                <td class="act">\(mayChange ? reversal(of: review) : nil)</td></tr>
                """
        }
        return """
            <section aria-labelledby="earlier"><h2 id="earlier">Decided earlier</h2><table class="list">
            <thead><tr><th scope="col">Player</th><th scope="col" class="extra">Reason</th><th scope="col">Decision</th><th scope="col" class="act"><span class="unseen">Action</span></th></tr></thead>
            <tbody>\(rows)</tbody></table>\(more)</section>
            """
    }

    private func reversal(of review: Review) -> HTML {
        let isKept = review.state == .kept
        return """
            <form method="post" action="\(home)/review"><input type="hidden" name="case" value="\(review.id)">\
            <button class="quiet" name="do" value="\(isKept ? "hide" : "keep")">\(isKept ? "Hide" : "Keep")<span class="unseen"> <bdi>\(review.finding.user)</bdi></span></button></form>
            """
    }

    // MARK: Deciding

    private static let decisions: [String: Review.State] = ["keep": .kept, "hide": .hidden, "reopen": .open]

    func decide() async throws -> Response {
        guard let project, let history = dashboard.history, let id = form["case"], !id.utf8.contains(0),
            let action = form["do"], let state = Self.decisions[action]
        else { throw DashboardProblem.notFound }
        var query = ReviewQuery(project: project.id.text)
        query.id = id
        guard let review = try await history.reviews(query).first else { throw DashboardProblem.notFound }
        let decision = Review.Decision(at: now, by: desk.visitor.name, note: "")
        guard try await service.decide(review, state, decision, in: history) != nil else {
            throw DashboardProblem(409, "Somebody else has decided just now.")
        }
        try await desk.note("review.\(action)", "\(review.key.id)/\(review.finding.user)", in: project)
        return dashboard.redirect(to: "\(home)/review?done=\(action)&case=\(Form.encoded(id))")
    }

    private func decision() -> HTML? {
        guard let done = query["done"], let id = query["case"], Self.decisions[done] != nil else { return nil }
        if done == "reopen" { return toast("It waits for a decision again.") }
        return toast(
            done == "hide" ? "Done. All places are already up to date." : "Done. The score stays.",
            undo: button("Undo <kbd>U</kbd>", to: "\(home)/review", [("case", id), ("do", "reopen")], shortcut: "u"))
    }
}
