import Billing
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

    /// When a month's last day is sent as far as it is known. After a cancellation or a change of prices, Stripe may
    /// leave usage that arrives after midnight off every invoice.
    var earlyMinute: Timestamp? {
        day == Month(day: day).days.upperBound ? Timestamp(day: day + 1).advanced(by: .seconds(-15 * 60)) : nil
    }

    /// Whether the day ends a month whose invoice takes no usage after midnight, and another invoice follows.
    func missesInvoice(of remote: ProviderSubscription?) -> Bool {
        guard earlyMinute != nil, let remote, let changeDay = remote.priceChangeDay else { return false }
        return Month(day: changeDay) == Month(day: day) && remote.end ?? .distantFuture > dueAt
    }

    /// The second of `minutes`, for a month's last day.
    var carriedMinute: Timestamp { Timestamp(day: day + 1).advanced(by: .seconds(60)) }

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
    ///
    /// - Parameter beforePriceChange: skips the wait for a day's last reading, as a removed price takes no more usage
    func reportUsage(of stored: Subscription, beforePriceChange: Bool = false) async throws {
        guard var unreported = stored.unreported, let customer = stored.customer else { return }
        var isFinished: Bool { unreported.firstDay > unreported.lastDay ?? .max }
        while !isFinished, case let day = UsageDay(day: unreported.firstDay),
            beforePriceChange ? day.day < clock().day : day.dueAt <= clock()
        {
            try await report(day, of: stored, as: customer, unreported)
            (unreported.firstDay, unreported.sentEarly) = (day.day + 1, nil)
        }
        if !isFinished, unreported.sentEarly == nil {
            unreported.sentEarly = try await reportEarly(
                UsageDay(day: unreported.firstDay), of: stored.tenant, as: customer, to: unreported.meters)
        }
        var subscription = stored
        subscription.unreported = isFinished ? nil : unreported
        if subscription != stored { try await billing.save(subscription) }
    }

    /// Stripe adds up events asynchronously, and a price that is removed before then may miss yesterday's.
    func requireProcessedUsage(of stored: Subscription) async throws {
        let day = UsageDay(day: clock().day - 1)
        guard clock() < day.dueAt.advanced(by: .seconds(3600)), day.earlyMinute == nil,
            let customer = stored.customer, let remote = stored.remote,
            remote.priceChangeDay ?? remote.startDay <= day.day
        else { return }
        let (provider, minute) = (try hooks.payments.existingProvider(), day.minutes(at: clock())[0])
        for event in try await events(on: day, of: stored.tenant, for: stored.unreported?.meters ?? []) {
            if try await provider.usage(of: customer, meterID: event.meterID, in: minute) > 0 { continue }
            throw PaymentError.unavailable("Stripe is still processing yesterday's usage. Try again in a minute.")
        }
    }

    private func report(_ day: UsageDay, of stored: Subscription, as customer: String, _ unreported: UnreportedUsage)
        async throws
    {
        let (provider, minutes) = (try hooks.payments.existingProvider(), day.minutes(at: clock()))
        events: for event in try await events(on: day, of: stored.tenant, for: unreported.meters) {
            for minute in minutes {
                if try await provider.usage(of: customer, meterID: event.meterID, in: minute) > 0 { continue events }
            }
            // The provider's total may lag, and a restore may have lost ours.
            var sent = unreported.sentEarly?[event.meterID] ?? 0
            if let minute = day.earlyMinute {
                let total = try await provider.usage(of: customer, meterID: event.meterID, in: minute)
                if total > 0 { sent = total }
            }
            guard event.quantity > sent else { continue }
            // A meter that the early report didn't cover was free for most of the day.
            let isCarried = day.missesInvoice(of: stored.remote) && unreported.sentEarly?[event.meterID] != nil
            let time = isCarried ? max(minutes.last!, day.carriedMinute) : minutes.last!
            try await provider.report(event.quantity - sent, of: event.meter, for: customer, id: event.id, at: time)
        }
    }

    /// Returns the quantities by meter, or nil if they aren't due. The provider ignores a repeat within these minutes.
    private func reportEarly(_ day: UsageDay, of tenant: TenantID, as customer: String, to meterIDs: [String])
        async throws -> [String: Int64]?
    {
        guard let minute = day.earlyMinute, minute <= clock() else { return nil }
        var sent: [String: Int64] = [:]
        for id in meterIDs { sent[id] = 0 }
        for event in try await events(on: day, of: tenant, for: meterIDs) {
            try await hooks.payments.existingProvider().report(
                event.quantity, of: event.meter, for: customer, id: event.id + "/early", at: minute)
            sent[event.meterID] = event.quantity
        }
        return sent
    }

    private func events(on day: UsageDay, of tenant: TenantID, for meterIDs: [String]) async throws -> [MeterEvent] {
        let (provider, month) = (try hooks.payments.existingProvider(), Month(day: day.day))
        let usage = MonthUsage(month, try await billing.meterDays(of: [tenant.text], in: month.days))
        guard let quantities = usage.parts[day.day - month.days.lowerBound] else { return [] }
        var events: [MeterEvent] = []
        for meterID in meterIDs {
            guard let meter = try await provider.meter(meterID), quantities[meter] > 0 else { continue }
            let id = "\(tenant)/\(CivilDate(dayNumber: day.day))/\(meter.rawValue)"
            events.append(MeterEvent(id: id, meterID: meterID, meter: meter, quantity: quantities[meter]))
        }
        return events
    }
}

private struct MeterEvent {
    let id, meterID: String
    let meter: Meter
    let quantity: Int64
}
