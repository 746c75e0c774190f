import AdminUseCases
import Billing
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// Shows how much of the plan is used, and the month's costs.
struct PlanPage: SimplePage {
    let state: PageState
    let plan: Plan
    let use: [String: Int64]
    let account: Account
    let statements: [Statement]
    /// The previous month, if this one has a statement.
    var before: Account?
    let subscription: SubscriptionSummary
    let hasOffers: Bool

    private struct Share {
        var name: String
        /// Nil if it isn't known.
        var used: Int64?
        var included: Int64?
        var isSize = false
        /// Its name in the heading. Nil if reaching the limit is normal.
        var noun: String?

        var part: Double { included.map { Double(used ?? 0) / Double(max($0, 1)) } ?? 0 }

        func text(_ number: Int64) -> String { isSize ? Words.size(Int(number)) : Words.number(Int(number)) }
    }

    init(_ context: RequestContext) async throws {
        state = context.state
        let limits = try await context.admin.limits(of: context.project.id, context.call)
        plan = limits.plan
        use = limits.use
        account = try await context.account()
        statements = try await context.admin.statements(of: context.project.tenant, context.call)
        if let month = account.statement?.month { before = try await context.account(in: month.previous) }
        subscription = try await context.admin.subscription(of: context.project.tenant, context.call)
        hasOffers = try await !context.admin.offeredPlans().isEmpty
    }

    func render() -> HTML {
        let quota = plan.quota
        let requests = account.usage.of(project: project.id.text).quantities[.requests]
        let shares = [
            Share(name: "Requests this month", used: requests, included: quota.requestsPerMonth, noun: "request"),
            Share(
                name: "Leaderboards", used: use["leaderboards"] ?? 0, included: quota.leaderboards, noun: "leaderboard"),
            Share(name: "Entries", used: use["entries"] ?? 0, included: quota.entries, noun: "entry"),
            Share(
                name: "Storage", used: use["stored_bytes"] ?? 0, included: quota.storedBytes, isSize: true,
                noun: "storage"),
            Share(name: "Event history", used: use["history_bytes"], included: quota.historyLimit, isSize: true),
            Share(name: "Live streams", used: nil, included: quota.streams),
            Share(name: "Keys", used: use["keys"] ?? 0, included: quota.keys, noun: "key"),
            Share(name: "Projects in your studio", used: use["projects"] ?? 0, included: quota.projects),
        ]
        let limits = landmark(
            "limits", "Limits for \(project.name)", "\(grace)\(table(shares))\(remedy(shares))\(choice(quota, project))"
        )
        let statements = table(self.statements)
        guard let statement = account.statement, let before else {
            let rule: HTML? = shares.contains { $0.included != nil } ? "\(Self.rule(quota, project))" : nil
            return frame(
                "Plan", in: "Plan", heading: title(shares, plan), remark: rule, "\(currentPlan)\(limits)\(statements)")
        }
        return frame(
            "Plan", in: "Plan",
            """
            \(costs(account, statement, before: before, Self.rule(quota, project)))
            <div class="wide page split">\(currentPlan)\(lines(of: statement, plan))\(budget(account, statement, project))\(statements)\(limits)</div>
            \(savedBudget())
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        guard let stops = context.form["stop"] else { return try await changeBudget(context) }
        let patch: JSONValue = ["stop_at_limits": .boolean(stops == "yes")]
        _ = try await context.admin.configureProject(context.project.id, by: patch, context.call)
        return .redirect(to: "\(context.home)/plan#limits")
    }

    private var grace: HTML? {
        let quota = plan.quota
        let hard = quota.letsPlay(project) ? [] : [("entries", quota.entries), ("stored_bytes", quota.storedBytes)]
        let isOver = (hard + [("history_bytes", quota.historyLimit)]).contains { name, limit in
            use[name, default: 0] > limit ?? .max
        }
        return quota.graceEnd.flatMap { isOver ? "<p><strong>\(Self.grace(until: $0))</strong></p>" : nil }
    }

    static func grace(until end: Timestamp) -> String {
        "After a service update, more of your data counts towards your limits. You can stay over the limit until \(Words.date(end))."
    }

    private func remedy(_ shares: [Share]) -> HTML? {
        guard shares.contains(where: { $0.noun != nil && $0.part >= 0.8 }) else { return nil }
        return """
            <p>To make room, delete <a href="\(home)/leaderboards">leaderboards</a> or players, or keep fewer seasons and snapshots. Requests reset on the first of each month (UTC).
            For higher limits, \(hasOffers ? "change your plan" : "ask the operator of this service").</p>
            """
    }

    private var currentPlan: HTML? {
        guard hasOffers || subscription.customer != nil || subscription.notice != nil else { return nil }
        let notice: HTML? = subscription.notice.map { "<p><strong>\($0.headline).</strong> \($0.text)</p>" }
        let billing: HTML? =
            may(.own) && subscription.customer != nil
            ? "<a class=\"quiet\" href=\"\(home)/plan/change#payment\">Payment and invoices</a>" : nil
        return """
            <section aria-labelledby="your-plan"><h2 id="your-plan">Your plan: <bdi>\(plan.name)</bdi></h2><div class="stack">\(notice)
              <p class="acts"><a class="button" href="\(home)/plan/change">\(may(.own) ? "Change plan" : "Compare plans")</a>\(billing)</p></div></section>
            """
    }

    private func choice(_ quota: Quota, _ project: Project) -> HTML? {
        guard mayChange, quota.limitsPlaying, quota.isSoft == true else { return nil }
        let plays = quota.letsPlay(project)
        let label: HTML = plays ? "Enforce limits" : "Allow usage over limits"
        return "<div class=\"acts\">\(button(label, to: "\(home)/plan", [("stop", plays ? "yes" : "no")]))</div>"
    }

    private func title(_ shares: [Share], _ plan: Plan) -> HTML {
        let fullest = shares.filter { $0.noun != nil && $0.included != nil }.max { $0.part < $1.part }
        if shares.allSatisfy({ $0.included == nil }) {
            return "Your <strong>\(plan.name)</strong> plan has <strong>no limits</strong>."
        }
        guard let fullest else { return "You’re on the <strong>\(plan.name)</strong> plan." }
        if fullest.part >= 1 { return "You’ve reached your <strong>\(fullest.noun ?? "") limit</strong>." }
        return
            "You’re using <strong>\(Int(fullest.part * 100))%</strong> of your \(fullest.noun ?? "") limit on the <strong>\(plan.name)</strong> plan."
    }

    private func table(_ shares: [Share]) -> HTML {
        let rows: [HTML] = shares.map { share in
            let included: HTML =
                share.included.map { included in
                    guard let used = share.used else { return "<small>up to \(share.text(included))</small>" }
                    return
                        "\(Charts.share(Double(used), of: Double(included)))<small>of \(share.text(included))</small>"
                } ?? "<small>no limit</small>"
            return
                "<tr><th scope=\"row\">\(share.name)</th><td class=\"num\">\(share.used.map(share.text) ?? "–")</td><td>\(included)</td></tr>"
        }
        return """
            \(dataTable(rows, "Resource", .number("Used"), ColumnHeading("Limit", kind: "strip")))
            <p class="small soft">Usage updates every 15 seconds. A player has an entry in each ranking that they are in, such as all time and each season. When the <a href="\(home)/history">event history</a> is full, its oldest data is dropped.</p>
            """
    }

    static func rule(_ quota: Quota, _ project: Project) -> String {
        if !quota.limitsPlaying {
            return "Your plan doesn’t limit gameplay."
        }
        if quota.letsPlay(project) {
            return "If you reach a limit, your players can keep playing, but you can’t create leaderboards or keys."
        }
        let reserve = " The last 5% to 10% of each limit is reserved for secret keys."
        return "If you reach a limit, further requests or new entries are refused, and snapshots pause."
            + (project.settings.hasFairShares ? reserve : "")
    }
}
