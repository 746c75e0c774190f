import Billing
package import ControlPlane
import Formats
import Leaderboards
package import UseCases

/// What members see of their tenant's subscription.
package struct SubscriptionSummary: Sendable {
    package let plan: Plan
    package let customer: String?
    /// Nil without a subscription at the payment provider.
    package let status: ProviderSubscription.Status?
    package var scheduled: (change: ScheduledChange, plan: Plan)?
}

// An owner's choice of plan.
extension Administration {
    package func subscription(of id: TenantID, _ call: AdminCall) async throws -> SubscriptionSummary {
        let tenant = try await tenant(id, call)
        return try await reading {
            let stored = try await billing.subscription(of: id)
            let plan = try await existingPlan(tenant.plan)
            var summary = SubscriptionSummary(plan: plan, customer: stored?.customer, status: stored?.remote?.status)
            if let change = stored?.upcomingChange, change.from == tenant.plan {
                let next = try await existingPlan(change.plan)
                summary.scheduled = (change, next)
            }
            return summary
        }
    }

    /// Changes the plan, schedules the change, or returns the URL of a checkout that changes it once it is paid.
    /// Choosing the current plan withdraws a requested change.
    ///
    /// - Parameter path: the dashboard page to which the checkout returns
    package func choosePlan(
        _ plan: PlanID, for id: TenantID, returningTo path: String = "/", _ call: AdminCall
    ) async throws -> String? {
        try call.administrator.check(.own, in: id)
        let tenant = try await tenant(id, call)
        try tenant.checkNotDeleted()
        let offer = try await offeredPlans().first { $0.plan.id == plan }?.offer
        guard offer != nil || plan == tenant.plan else {
            throw AdminProblem(.unknownPlan, "Plan \(plan) isn't offered.")
        }
        return try await paying {
            let subscription = try await closeCheckout(of: id)
            let withdrawsChange = subscription.scheduled?.reason == .requested && subscription.scheduled?.from == plan
            if let remote = subscription.remote {
                try await change(remote, of: subscription, to: plan, offer, call)
            } else if !withdrawsChange, let offer, try await needsPayment(offer) {
                return try await openCheckout(of: offer, for: tenant, subscription, returningTo: path, call)
            } else {
                try await changeWithoutPayment(tenant, to: plan, call)
            }
            return nil
        }
    }

    /// A short-lived link to the provider's page with payment methods and invoices.
    package func portalURL(of id: TenantID, returningTo path: String = "/", _ call: AdminCall) async throws -> String {
        try call.administrator.check(.own, in: id)
        guard let customer = try await subscription(of: id, call).customer else {
            throw AdminProblem(.paymentRefused, "There are no payment details yet. Choose a paid plan first.")
        }
        let payments = hooks.payments
        return try await paying {
            try await payments.existingProvider().portalURL(for: customer, returningTo: payments.dashboardURL() + path)
        }
    }

    /// Throws while one of the tenant's invoices at the payment provider is overdue.
    package func requireNoDebt(of id: TenantID) async throws {
        try await paying {
            guard try await billing.subscription(of: id)?.customer != nil else { return }
            try await requirePaidInvoices(of: closeCheckout(of: id))
        }
    }

    /// Stripe stops collecting when a subscription is cancelled, so starting over would shed the debt.
    private func requirePaidInvoices(of subscription: Subscription) async throws {
        guard let customer = subscription.customer,
            let invoice = try await hooks.payments.provider?.unpaidInvoice(of: customer)
        else { return }
        throw AdminProblem(.paymentRefused, "You have an unpaid invoice. Pay it first: \(invoice)")
    }

    /// Throws if the provider would charge something other than what the owner was shown.
    private func needsPayment(_ offer: Offer) async throws -> Bool {
        if offer.plan != Plan.free.id, let provider = hooks.payments.provider,
            let mismatch = try await currentMismatch(of: offer, at: provider)
        {
            throw AdminProblem(.paymentRefused, "The operator must update this offer first. \(mismatch)")
        }
        return !offer.prices.isEmpty
    }

    /// A month is charged by its last plan, so only an upgrade applies at once.
    private func changeWithoutPayment(_ tenant: Tenant, to plan: PlanID, _ call: AdminCall) async throws {
        let old = try await currentPrices(of: tenant.plan)
        let new = try await currentPrices(of: plan)
        let isUpgrade = old == nil || (new?.currency == old?.currency && new.baseAmount > old.baseAmount)
        try await reconcile(tenant.id, by: call) { state in
            let time = isUpgrade ? clock() : Timestamp(day: thisMonth.next.days.lowerBound)
            guard let deadline = state.subscription.scheduled, deadline.reason != .requested else {
                return state.schedule(plan, at: time, .requested)
            }
            if plan == state.plan { throw AdminProblem(.unknownPlan, "Plan \(plan) is no longer offered.") }
            state.schedule(plan, at: clock(), .requested)
        }
    }

    private func change(
        _ remote: ProviderSubscription, of subscription: Subscription, to plan: PlanID, _ offer: Offer?,
        _ call: AdminCall
    ) async throws {
        let provider = try hooks.payments.existingProvider()
        guard remote.status == .active else {
            throw AdminProblem(.paymentRefused, "An invoice is unpaid. Pay it or cancel under Manage billing first.")
        }
        if remote.isInHandover(at: clock()) {
            throw AdminProblem(.paymentRefused, "Your plan is changing right now. Try again in five minutes.")
        }
        let id = subscription.tenant
        if plan == remote.plan || offer == nil {
            // The subscriber keeps their prices.
            let current = Offer(plan: remote.plan ?? plan, prices: Array(remote.prices.values))
            try await provider.change(remote, to: current, then: nil, .onNextInvoice)
            try await reconcile(id, by: call) { if $0.subscription.remote?.plan == plan { $0.plan = plan } }
        } else if let offer, try await needsPayment(offer) {
            try await switchPlan(of: subscription, remote, to: offer)
            try await reconcile(id, by: call)
        } else {
            if remote.end == nil { try await provider.cancelAtPeriodEnd(remote) }
            try await reconcile(id, by: call) { state in
                if let end = state.subscription.remote?.end { state.schedule(plan, at: end, .requested) }
            }
        }
    }

    /// Keeps a tenant from subscribing twice: an earlier checkout has either expired or shows in the result.
    private func closeCheckout(of id: TenantID) async throws -> Subscription {
        let checkout = try await billing.subscription(of: id)?.checkout
        if let checkout { try await hooks.payments.provider?.expireCheckout(checkout) }
        let subscription = try await reconcile(id)
        guard subscription.checkout == checkout else { throw ControlError.conflict("The subscription") }
        return subscription
    }

    private func openCheckout(
        of offer: Offer, for tenant: Tenant, _ subscription: Subscription, returningTo path: String, _ call: AdminCall
    ) async throws -> String {
        let provider = try hooks.payments.existingProvider()
        try await requirePaidInvoices(of: subscription)
        let topUp = try await topUp(forCheckoutOf: offer)
        let customer =
            if let known = subscription.customer { known } else { try await provider.createCustomer(for: tenant) }
        let checkout = try await provider.createCheckout(
            of: offer, plus: topUp, for: customer, returningTo: hooks.payments.dashboardURL() + path)
        var subscription = subscription
        (subscription.customer, subscription.checkout) = (customer, checkout.id)
        subscription.isTest = provider.isTestMode
        // Of two concurrent checkouts one fails here, and nobody learns its URL.
        let note = note(call, "tenant.checkout", tenant.id.text, tenant: tenant.id, detail: "plan \(offer.plan)")
        try await billing.save(subscription, with: [], note, at: clock())
        return checkout.url
    }
}
