package import ControlPlane
import Formats
import Leaderboards
import Logging
package import UseCases

// Keeps plans in step with the payment provider and the clock.
extension Administration {
    /// A webhook only says which customer to read again, so repeated and reordered ones are harmless.
    package func receivePaymentWebhook(_ body: [UInt8], signature: String) async throws {
        try await paying {
            let provider = try hooks.payments.existingProvider()
            guard let customer = try provider.customer(ofWebhook: body, signature: signature, at: clock()),
                let subscription = try await billing.subscription(ofCustomer: customer)
            else { return }
            try await reconcile(subscription.tenant)
        }
    }

    /// For an owner who returns from the provider before its webhook arrives.
    package func refreshSubscription(of id: TenantID, _ call: AdminCall) async throws {
        try call.administrator.check(.own, in: id)
        _ = try await paying { try await reconcile(id) }
    }

    /// The subscriptions that `maintain` may have work for.
    package func subscriptionsToMaintain() async throws -> [Subscription] {
        try await all(\.tenant.text) { try await billing.subscriptions(after: $0, limit: $1) }.filter {
            $0.customer != nil || $0.scheduled != nil
        }
    }

    /// Applies a due change, cancels a deleted tenant's subscription, and reports usage.
    ///
    /// - Parameter refreshes: whether to read the provider even if nothing is due, in case a webhook was lost
    package func maintain(_ stored: Subscription, refreshes: Bool) async throws {
        var isDue = refreshes || stored.scheduled.map { $0.time <= clock() } == true
        if let remote = stored.remote, remote.end == nil, try await store.tenant(stored.tenant)?.status == .deleted,
            let current = try await reconcile(stored.tenant).remote, current.status != .incomplete
        {
            try await hooks.payments.existingProvider().cancelAtPeriodEnd(current)
            isDue = true
        }
        if stored.remote?.dueDowngrade(at: clock()) != nil {
            try await applyDowngrade(of: stored.tenant)
            isDue = true
        }
        let current = isDue ? try await reconcile(stored.tenant) : stored
        try await reportUsage(of: current)
        if refreshes, let customer = current.customer {
            try await hooks.payments.provider?.invoiceFinalUsage(of: customer, at: clock())
        }
    }

    /// Reads the provider, applies `edit` and any due change, and stores the result.
    ///
    /// Repeats until a pass changes nothing: otherwise a slow caller could store what it read before a faster one.
    @discardableResult
    func reconcile(
        _ id: TenantID, by call: AdminCall? = nil, _ edit: (inout SubscriptionState) throws -> Void = { _ in }
    ) async throws -> Subscription {
        var isEdited = false
        for _ in 0...Self.attemptCountMax {
            let subscription = try await billing.subscription(of: id) ?? Subscription(tenant: id)
            guard let tenant = try await store.tenant(id) else { throw AdminProblem(unknown: id) }
            let old = SubscriptionState(plan: tenant.plan, subscription: subscription)
            var new = old
            if let provider = hooks.payments.provider, let customer = subscription.customer {
                try await observe(customer, at: provider, in: &new)
            }
            if !isEdited { try edit(&new) }
            new.advance(to: clock())
            if new == old { return subscription }
            do {
                try await commit(new, replacing: old, of: tenant, by: call)
                isEdited = true
                warnOfUnbilledUsage(new.subscription, replacing: subscription)
            } catch ControlError.conflict {
                continue
            }
        }
        throw ControlError.conflict("The subscription")
    }

    private func observe(_ customer: String, at provider: any PaymentProvider, in state: inout SubscriptionState)
        async throws
    {
        let remote = try await currentSubscription(of: customer, at: provider)
        let status = remote == nil ? try await provider.status(ofCustomer: customer) : .active
        state.observe(remote, at: clock())
        switch status {
        case .active: state.subscription.isTest = provider.isTestMode
        case .deleted: state.forgetCustomer()
        case .unknown where state.subscription.isTest == true && !provider.isTestMode: state.forgetCustomer()
        case .unknown:
            // A wrong key must not end the plans of paying customers.
            throw PaymentError.unavailable(
                "Stripe doesn't know the customer \(customer). "
                    + "The operator must check that stripe-secret-key is for the right account and mode.")
        }
    }

    private func warnOfUnbilledUsage(_ new: Subscription, replacing old: Subscription) {
        guard let remote = old.remote, new.remote == nil, old.unreported != nil,
            remote.end ?? .distantFuture > clock().advanced(by: .seconds(60))
        else { return }
        hooks.logger.warning(
            "a Stripe subscription ended early, so its usage may not be invoiced",
            metadata: ["subscription": "\(remote.id)", "tenant": "\(old.tenant)"])
    }

    /// Ignores subscriptions to the operator's other products.
    private func currentSubscription(of customer: String, at provider: any PaymentProvider) async throws
        -> ProviderSubscription?
    {
        let offers = try await billing.offers()
        for var remote in try await provider.subscriptions(of: customer) {
            // A switch at the provider changes the prices, but not the plan that Laurel noted there.
            let prices = Set(remote.prices.values.map(\.id))
            let plans = offers.filter { Set($0.prices.map(\.id)) == prices }.map(\.plan)
            if !plans.contains(where: { $0 == remote.plan }), !remote.isInHandover(at: clock()) {
                remote.plan = plans.first ?? remote.plan
            }
            if offers.contains(where: { $0.plan == remote.plan }) { return remote }
        }
        return nil
    }

    private func commit(
        _ new: SubscriptionState, replacing old: SubscriptionState, of tenant: Tenant, by call: AdminCall?
    ) async throws {
        if new.summary == old.summary { return try await billing.save(new.subscription) }
        // The mail is queued first, so that no crash leaves a deadline that the owners weren't told about.
        if tenant.status != .deleted { try await announce(new, replacing: old, to: tenant) }
        var changed = tenant
        changed.plan = new.plan
        let note = AuditNote(
            actor: call?.administrator.text ?? "billing",
            action: changed == tenant ? "tenant.subscription" : "tenant.set_plan", target: tenant.id.text,
            tenant: tenant.id, requestID: call?.requestID ?? "", detail: "plan \(old.summary) → \(new.summary)")
        try await billing.save(
            new.subscription, with: changed == tenant ? [] : [.replace(.tenant(changed))], note, at: clock())
        await hooks.didChange()
    }
}
