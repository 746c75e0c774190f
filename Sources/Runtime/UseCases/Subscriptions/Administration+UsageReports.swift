import Charges
import ControlPlane
import Leaderboards

/// When a day's usage is sent to the payment provider, and which time it carries.
///
/// Each day has minutes that no other day uses. Usage in one of them shows that the day was already sent, even after a
/// restore, when the provider has long forgotten the event's ID.
private struct UsageDay {
    /// The day's last meter reading may still be on its way.
    private static let delay = Duration.seconds(10 * 60)
    /// Stripe finalises an invoice an hour after its period ends.
    private static let invoiceDeadline = Duration.seconds(50 * 60)

    let day: Int

    var dueAt: Timestamp { Timestamp(day: day + 1).advanced(by: Self.delay) }

    /// The day's last minute, then one early in each later month up to the first whose invoice is still open.
    func minutes(at now: Timestamp) -> [Timestamp] {
        let monthStarts = sequence(first: Month(day: day).next, next: \.next).lazy.map(\.days.lowerBound)
        let missed = monthStarts.prefix { Timestamp(day: $0).advanced(by: Self.invoiceDeadline) <= now }
        return [Timestamp(day: day + 1).advanced(by: .seconds(-60))]
            + missed.map { Timestamp(day: $0).advanced(by: .seconds(60 * ($0 - day))) }
    }
}

extension Administration {
    /// Sends each finished day. Usage that has missed its invoice goes on the next one.
    func reportUsage(of stored: Subscription) async throws {
        guard var unreported = stored.unreported, let customer = stored.customer else { return }
        var isFinished: Bool { unreported.firstDay > unreported.lastDay ?? .max }
        while !isFinished, case let day = UsageDay(day: unreported.firstDay), day.dueAt <= clock() {
            try await report(day, of: stored.tenant, as: customer, to: unreported.meters)
            unreported.firstDay += 1
        }
        var subscription = stored
        subscription.unreported = isFinished ? nil : unreported
        if subscription != stored { try await billing.save(subscription) }
    }

    private func report(_ day: UsageDay, of tenant: TenantID, as customer: String, to meterIDs: [String]) async throws {
        let (provider, month) = (try hooks.payments.existingProvider(), Month(day: day.day))
        let usage = MonthUsage(month, try await billing.meterDays(of: [tenant.text], in: month.days))
        guard let quantities = usage.parts[day.day - month.days.lowerBound] else { return }
        let minutes = day.minutes(at: clock())
        meters: for meterID in meterIDs {
            guard let meter = try await provider.meter(meterID), quantities[meter] > 0 else { continue }
            for minute in minutes {
                if try await provider.hasUsage(of: customer, meterID: meterID, in: minute) { continue meters }
            }
            let id = "\(tenant)/\(CivilDate(dayNumber: day.day))/\(meter.rawValue)"
            try await provider.report(quantities[meter], of: meter, for: customer, id: id, at: minutes.last!)
        }
    }
}
