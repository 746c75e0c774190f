import Billing
import ControlPlane
import Formats
import Leaderboards
import UseCases

// Stripe prorates fees, but not included usage. Without these charges, a month's usage could be had for a day's fee.
extension Administration {
    /// Stripe's minimum is 30 minutes.
    private static let checkoutLifetime = Duration.seconds(35 * 60)

    func topUp(forCheckoutOf offer: Offer) async throws -> TopUp? {
        let now = clock()
        let amount = Int64(Double(offer.flatAmount) * Month(day: now.day).share(before: now))
        guard amount > 0, try await !allowances(of: offer.plan).isEmpty else { return nil }
        let deadline = now.advanced(by: Self.checkoutLifetime)
        // Paid after midnight, it would charge for two months.
        guard Month(day: deadline.day) == Month(day: now.day) else {
            throw AdminProblem(.paymentRefused, "This billing month is about to end. Try again after midnight UTC.")
        }
        return TopUp(amount: amount, deadline: deadline)
    }

    /// Makes the month cost the whole new fee, and the old fee as far as its included usage is spent.
    func topUp(forUpgradeOf tenant: TenantID, from old: Offer, since startDay: Int, to new: Offer) async throws -> Int64
    {
        guard (old.prices + new.prices).contains(where: { $0.meterID != nil }) else { return 0 }
        let month = thisMonth
        let allowances = try await allowances(of: old.plan)
        let days = try await billing.meterDays(of: [tenant.text], in: month.days)
        let now = clock()
        guard Month(day: now.day) == month else { return 0 }
        // Today's usage goes on the new prices.
        let usage = MonthUsage(
            month, days.filter { $0.plan == old.plan.text && $0.day >= startDay && $0.day < now.day })
        let spent = allowances.map { min(1, Double(usage.quantities[$0.meter]) / Double($0.included)) }.max() ?? 0
        let elapsed = month.share(before: now)
        let paid = elapsed - (allowances.isEmpty ? month.share(before: Timestamp(day: startDay)) : 0)
        return Int64(Double(new.flatAmount) * elapsed + Double(old.flatAmount) * (spent - paid))
    }

    private func allowances(of plan: PlanID) async throws -> [MeterPrice] {
        try await currentPrices(of: plan)?.meters.filter { $0.included > 0 } ?? []
    }
}

extension Month {
    fileprivate func share(before time: Timestamp) -> Double {
        max(0, Double(time.milliseconds) / 86_400_000 - Double(days.lowerBound)) / Double(days.count)
    }
}
