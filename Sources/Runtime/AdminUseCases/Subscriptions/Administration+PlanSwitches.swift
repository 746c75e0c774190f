import Billing
import ControlPlane
import Formats
import Leaderboards
import UseCases

// Moves a subscription between paid plans. Each new price brings its included usage, so within a month the fee can
// only rise.
extension Administration {
    func switchPlan(of subscription: Subscription, _ remote: ProviderSubscription, to offer: Offer) async throws {
        let provider = try hooks.payments.existingProvider()
        let current = Offer(plan: remote.plan ?? offer.plan, prices: Array(remote.prices.values))
        guard current.prices.first?.currency == offer.prices.first?.currency else {
            throw AdminProblem(
                .paymentRefused,
                "This plan is billed in another currency. Cancel your subscription, and choose the plan once it ends.")
        }
        guard offer.flatAmount > current.flatAmount else {
            let downgrade = Downgrade(to: offer.plan, seconds: Int64(thisMonth.next.days.lowerBound) * 86_400)
            return try await provider.change(remote, to: current, then: downgrade, .onNextInvoice)
        }
        try await reportUsage(of: subscription, beforePriceChange: true)
        try await requireProcessedUsage(of: subscription)
        let amount = try await topUp(
            forUpgradeOf: subscription.tenant, from: current, since: remote.startDay, to: offer)
        try await provider.change(remote, to: offer, then: nil, .invoicedNow(topUp: amount))
    }

    /// Changes the prices during the downgrade's handover, and the plan after it.
    func applyDowngrade(of tenant: TenantID) async throws {
        let subscription = try await reconcile(tenant)
        guard let remote = subscription.remote, let downgrade = remote.dueDowngrade(at: clock()),
            var offer = try await billing.offers().first(where: { $0.plan == downgrade.plan })
        else { return }
        let provider = try hooks.payments.existingProvider()
        // The plan may have become free since the owner chose it.
        if offer.prices.isEmpty { return try await provider.cancelAtPeriodEnd(remote) }
        let changesPrices = Set(offer.prices.map(\.id)) != Set(remote.prices.values.map(\.id))
        if changesPrices { try await reportUsage(of: subscription, beforePriceChange: true) }
        if downgrade.time <= clock() {
            let start = Timestamp(day: thisMonth.days.lowerBound)
            try await provider.change(
                remote, to: offer, then: nil, changesPrices ? .backdated(to: start) : .onNextInvoice)
        } else if changesPrices {
            offer.plan = remote.plan ?? offer.plan
            try await provider.change(remote, to: offer, then: downgrade, .onNextInvoice)
        }
    }
}

extension ProviderSubscription {
    /// A cancellation overrides a downgrade.
    func dueDowngrade(at now: Timestamp) -> Downgrade? {
        downgrade.flatMap { end == nil && $0.handover.lowerBound <= now ? $0 : nil }
    }

    func isInHandover(at now: Timestamp) -> Bool { downgrade?.handover.contains(now) == true }
}

extension Offer {
    var flatAmount: Int64 { prices.filter { $0.meterID == nil }.reduce(0) { $0 + ($1.amount ?? 0) } }
}
