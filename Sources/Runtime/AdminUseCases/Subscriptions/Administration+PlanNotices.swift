package import ControlPlane
import Leaderboards

extension ScheduledChange.Reason {
    package var headline: String {
        switch self {
        case .requested: "Your plan is about to change"
        case .paymentFailed: "Your payment failed"
        case .subscriptionEnded: "Your subscription has ended"
        }
    }

    package var remedy: String {
        switch self {
        case .requested: "To keep your current plan, choose it again."
        case .paymentFailed:
            "To keep your plan, pay the open invoice, or subscribe again if your subscription has ended."
        case .subscriptionEnded: "To keep your plan, subscribe again."
        }
    }
}

extension Administration {
    /// Mails the owners about a new plan or a newly scheduled change.
    func announce(_ new: SubscriptionState, replacing old: SubscriptionState, to tenant: Tenant) async throws {
        let key = "plan/\(tenant.id)/\(old.subscription.version)"
        if new.plan != old.plan {
            let name = try await existingPlan(new.plan).name
            let text = "\(tenant.name) is now on the \(name) plan. The new limits apply immediately."
            try await mailOwners(of: tenant, "Your plan has changed", text, key: "\(key)/\(new.plan)")
        }
        if let change = new.subscription.upcomingChange, change != old.subscription.upcomingChange {
            let name = try await existingPlan(change.plan).name
            let text =
                "\(tenant.name) will move to the \(name) plan on \(CivilTime(change.time).date) (UTC). "
                + "Until then, your current limits apply. \(change.reason.remedy)"
            try await mailOwners(of: tenant, change.reason.headline, text, key: "\(key)/\(change.reason.rawValue)")
        }
    }

    private func mailOwners(of tenant: Tenant, _ subject: String, _ text: String, key: String) async throws {
        let body = "\(text)\n\nManage your plan in the dashboard:\n\(hooks.payments.dashboardURL())"
        try await hooks.payments.mail(key, tenant.id, subject, body)
    }
}
