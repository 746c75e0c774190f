import AdminUseCases
import Billing
import ControlPlane
import HummingbirdCore
import PageParts
import UseCases

/// Compares the offered plans, and lets an owner choose one and manage the payment.
struct ChangePlanPage: SimplePage {
    let state: PageState
    let subscription: SubscriptionSummary
    let offers: [OfferedPlan]
    /// Empty without a payment provider.
    let paymentOrigins: [String]
    let isTestMode: Bool

    var response: Response { .page(render(), formTargets: paymentOrigins) }

    init(_ context: RequestContext) async throws {
        state = context.state
        let (admin, tenant) = (context.admin, context.project.tenant)
        // If this fails, the webhook still brings the change.
        if context.query.has("returned") { try? await admin.refreshSubscription(of: tenant, context.call) }
        subscription = try await admin.subscription(of: tenant, context.call)
        offers = try await admin.offeredPlans()
        paymentOrigins = admin.hooks.payments.provider?.pageOrigins ?? []
        isTestMode = admin.hooks.payments.provider?.isTestMode == true
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (admin, tenant, path) = (context.admin, context.project.tenant, "\(context.home)/plan/change")
        let back = "\(path)?returned=1"
        if context.form["do"] == "portal" {
            return .redirect(to: try await admin.portalURL(of: tenant, returningTo: back, context.call))
        }
        let plan = try CustomersPage.plan(in: context.form)
        return .redirect(to: try await admin.choosePlan(plan, for: tenant, returningTo: back, context.call) ?? path)
    }

    func render() -> HTML {
        let also: HTML =
            subscription.notice.map { "<strong>\($0.headline).</strong> \($0.text)" }
            ?? "It applies to all your games. <a href=\"\(home)/plan\">View usage</a>."
        return frame(
            "Change plan", in: "Plan", heading: "Your plan is <strong><bdi>\(subscription.plan.name)</bdi></strong>.",
            remark: also, isSplit: true, "\(choice)\(payment)")
    }

    private var choice: HTML {
        let keep: HTML? =
            may(.own) && subscription.scheduled?.change.reason == .requested
            ? button("Keep \(subscription.plan.name)", to: "\(home)/plan/change", [("plan", subscription.plan.id.text)])
            : nil
        if offers.isEmpty { return "<p>To change your plan, ask the operator of this service.</p>\(keep)" }
        let mistake = mistake(if: !form.has("do"))
        let chosen = mistake.typed["plan"] ?? subscription.plan.id.text
        let cards = offers.map { card($0, isChosen: $0.plan.id.text == chosen) }
        let mode: HTML? = isTestMode ? "<p><span class=\"badge\">Test mode</span> No real payments are made.</p>" : nil
        let action: HTML =
            may(.own)
            ? "<button class=\"button first\" form=\"choice\">Change plan</button>\(keep)"
            : "<p>Only an owner can change the plan.</p>"
        return """
            <section class="stack"><form class="plans" id="choice" method="post" action="\(home)/plan/change">
              <fieldset\(may(.own) ? "" : " disabled")><legend class="unseen">Plans</legend>\(cards)</fieldset></form>
              <p class="hint">\(terms)</p>\(mode)\(mistake.message)<div class="acts">\(action)</div></section>
            """
    }

    private var terms: String {
        let upgrades =
            offers.contains { $0.prices?.meters.isEmpty == false }
            ? "Upgrades are charged immediately through Stripe. A plan with included usage costs its full monthly fee, even mid-month. So does an upgrade between paid plans if either charges for usage, less a credit for the unused part of your current plan."
            : "Upgrades are prorated and charged immediately through Stripe."
        let timing =
            paymentOrigins.isEmpty
            ? "Upgrades take effect immediately and are billed for the whole month. Downgrades take effect at the end of the month."
            : "\(upgrades) Downgrades and cancellations take effect at the end of the month."
        let isOffered = offers.contains { $0.plan.id == subscription.plan.id }
        return "\(timing) Limits are per project, and downgrading keeps your data."
            + (isOffered ? "" : " Your current plan isn’t offered, so you can’t return to it yourself.")
    }

    private func card(_ offered: OfferedPlan, isChosen: Bool) -> HTML {
        let plan = offered.plan
        let badge: HTML? = plan.id == subscription.plan.id ? " <span class=\"badge\">current</span>" : nil
        let fee = offered.prices.map { "\($0.currency.words($0.currency.minorUnits(of: $0.base))) a month" }
        let limits: [HTML] = Self.limits(plan.quota).map { "<li>\($0)</li>" }
        let usage: [HTML] = (offered.prices.map(Self.usagePrices) ?? []).map { "<p class=\"hint\">\($0)</p>" }
        return """
            <div><label><input type="radio" name="plan" value="\(plan.id.text)" required aria-describedby="fee-\(plan.id.text)"\(isChosen ? " checked" : "")> <bdi>\(plan.name)</bdi>\(badge)</label>
              <p id="fee-\(plan.id.text)">\(fee ?? "No charge")</p><ul class="small">\(limits)</ul>\(usage)</div>
            """
    }

    private static func limits(_ quota: Quota) -> [String] {
        func count(_ limit: Int64?, _ one: String, _ many: String) -> String {
            limit.map { Words.count(Int($0), one, many) } ?? "Unlimited \(many)"
        }
        let rate = quota.rate.map {
            "\(Words.count($0.requests, "request")) \($0.seconds == 1 ? "a second" : "in \(Words.span($0.seconds))")"
        }
        return [
            count(quota.projects, "project", "projects"), count(quota.leaderboards, "leaderboard", "leaderboards"),
            count(quota.entries, "entry", "entries"), count(quota.requestsPerMonth, "request", "requests") + " a month",
            rate ?? "No rate limit", count(quota.streams, "live stream", "live streams"),
            quota.storedBytes.map { "\(Words.size(Int($0))) of storage" } ?? "Unlimited storage",
            quota.historyLimit.map { "\(Words.size(Int($0))) of event history" } ?? "Unlimited event history",
        ]
    }

    private static func usagePrices(_ prices: Prices) -> [String] {
        prices.meters.map { price in
            let meter = price.meter
            let tiers = price.tiers.map { tier in
                meter.rate(tier, in: prices.currency) + (tier.upTo.map { " up to \(meter.words($0))" } ?? "")
            }
            let included = price.included > 0 ? ["\(meter.words(price.included)) included"] : []
            return "\(meter.name): \((included + tiers).joined(separator: ", then "))."
        }
    }

    private var payment: HTML? {
        guard may(.own), subscription.customer != nil else { return nil }
        return """
            <div class="beside"><section aria-labelledby="payment"><h2 id="payment">Payment</h2>
              <p>Update your payment method and billing address, or view invoices in Stripe.</p>
              \(button("Manage billing", to: "\(home)/plan/change", [("do", "portal")]))</section></div>
            """
    }
}

extension SubscriptionSummary {
    /// An upcoming change or an open payment.
    var notice: (headline: String, text: String)? {
        if let (change, next) = scheduled {
            let text = "On \(Words.date(change.time)), your plan changes to \(next.name). \(change.reason.remedy)"
            return (change.reason.headline, text)
        }
        if status == nil || status == .active { return nil }
        return ("An invoice is unpaid", "Your paid plan applies as soon as the payment arrives.")
    }

    /// The notice as items of a to-do list.
    func warnings(home: String) -> [HTML] {
        guard let notice else { return [] }
        return [todoItem(notice.headline, "\(notice.text)", "Manage plan", to: "\(home)/plan/change")]
    }
}
