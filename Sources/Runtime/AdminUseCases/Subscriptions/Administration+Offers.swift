package import Billing
package import ControlPlane
import Formats
import Leaderboards
package import UseCases

/// A plan that owners can choose.
package struct OfferedPlan: Sendable {
    package let plan: Plan
    /// This month's.
    package let prices: Prices?
    package let offer: Offer
}

extension Administration {
    /// Cheapest first. If there are any, they include the plan `free`, to which every cancellation leads.
    package func offeredPlans() async throws -> [OfferedPlan] {
        try await reading {
            var offers = try await billing.offers().filter { !$0.isWithdrawn }
            if offers.isEmpty { return [] }
            offers.insert(Offer(plan: Plan.free.id), at: 0)
            var plans: [OfferedPlan] = []
            for offer in offers { plans.append(try await describe(offer)) }
            return plans.sorted { $0.prices.baseAmount < $1.prices.baseAmount }
        }
    }

    /// Creates or replaces an offer. Existing subscriptions keep their prices.
    package func offerPlan(_ id: PlanID, stripePrices: [String], _ call: AdminCall) async throws -> OfferedPlan {
        try await checkOffering(id, call)
        return try await paying {
            var offer = Offer(plan: id)
            for price in stripePrices { offer.prices.append(try await hooks.payments.existingProvider().price(price)) }
            if let provider = hooks.payments.provider, let mismatch = try await mismatch(of: offer, at: provider) {
                throw AdminProblem(.paymentRefused, mismatch)
            }
            let note = note(call, "plan.offer", id.text, detail: stripePrices.joined(separator: ", "))
            try await hardenIfUnpaid(id, call)
            try await billing.save(offer, note, at: clock())
            return try await describe(offer)
        }
    }

    /// Tenants that have the plan keep it.
    package func withdrawOffer(of id: PlanID, _ call: AdminCall) async throws -> OfferedPlan {
        try await checkOffering(id, call)
        return try await paying {
            let stored = try await billing.offers().first { $0.plan == id }
            var offer = stored ?? Offer(plan: id)
            offer.isWithdrawn = true
            if stored?.isWithdrawn == false {
                try await billing.save(offer, note(call, "plan.withdraw", id.text, detail: ""), at: clock())
            }
            return try await describe(offer)
        }
    }

    /// The soft plans that a tenant can have without paying.
    package func unboundedPlans(_ call: AdminCall) async throws -> [Plan] {
        let free = try await plan(Plan.free.id, call)
        let offered = try await offeredPlans()
        return (offered.isEmpty ? [free] : offered.filter { $0.prices == nil }.map(\.plan)).filter {
            $0.quota.isSoft == true
        }
    }

    /// An installation whose plan `free` is still soft keeps its other plans as they are too.
    private func hardenIfUnpaid(_ id: PlanID, _ call: AdminCall) async throws {
        guard try await currentPrices(of: id) == nil, try await existingPlan(Plan.free.id).quota.isSoft != true else {
            return
        }
        _ = try await carryOut(call) { _ in
            try await existingPlan(id).changed(name: nil, quota: ["soft": .boolean(false)])
        }
    }

    func currentPrices(of id: PlanID) async throws -> Prices? {
        try await billing.prices(of: [id.text]).version(of: id.text, in: thisMonth)?.prices
    }

    private func describe(_ offer: Offer) async throws -> OfferedPlan {
        let plan = try await existingPlan(offer.plan)
        let prices = try await currentPrices(of: offer.plan)
        return OfferedPlan(plan: plan, prices: prices, offer: offer)
    }

    private func checkOffering(_ id: PlanID, _ call: AdminCall) async throws {
        guard try await plan(id, call).id != Plan.free.id else {
            throw AdminProblem(.paymentRefused, "The plan free is offered whenever another plan is.")
        }
    }
}

extension Prices? {
    /// In minor units.
    var baseAmount: Int64 { map { $0.currency.minorUnits(of: $0.base) } ?? 0 }
}
