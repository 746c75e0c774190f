import ControlPlane
import Leaderboards

/// A tenant's plan with its subscription, and the rules by which both follow the payment provider.
///
/// Only a *change* at the provider sets the plan, so a plan that the operator assigns stays. Observing the same
/// subscription twice changes nothing.
struct SubscriptionState: Equatable {
    /// How long a tenant keeps its plan without paying.
    static let gracePeriod = Duration.seconds(14 * 86_400)

    var plan: PlanID
    var subscription: Subscription

    /// - Parameter remote: the provider's current subscription, nil if there is none
    mutating func observe(_ remote: ProviderSubscription?, at now: Timestamp) {
        let previous = subscription.remote.flatMap { $0.status == .incomplete ? nil : $0 }
        subscription.remote = remote
        guard let remote, let paidPlan = remote.plan, remote.status != .incomplete else {
            if let previous { end(previous, at: now) }
            return
        }
        let isNew = previous?.id != remote.id
        trackUsage(of: remote, isNew: isNew, at: now)
        if remote.status == .pastDue {
            // A switch counts once it is paid.
            if !isNew { subscription.remote?.plan = previous?.plan }
            guard plan == subscription.remote?.plan, subscription.scheduled?.reason != .paymentFailed else { return }
            let deadline = min(now.advanced(by: Self.gracePeriod), subscription.scheduled?.time ?? .distantFuture)
            return schedule(Plan.free.id, at: deadline, .paymentFailed)
        }
        let hasPaidUp = previous?.status == .pastDue && plan == Plan.free.id
        if isNew || hasPaidUp || previous?.plan != paidPlan { plan = paidPlan }
        if let change = subscription.scheduled, change.time == remote.end, change.reason == .requested,
            change.from == plan
        {
            return
        }
        subscription.scheduled = nil
        if let end = remote.end, plan == paidPlan { schedule(Plan.free.id, at: end, .requested) }
    }

    /// The next checkout creates a new customer.
    mutating func forgetCustomer() {
        (subscription.customer, subscription.isTest, subscription.unreported) = (nil, nil, nil)
    }

    mutating func schedule(_ next: PlanID, at time: Timestamp, _ reason: ScheduledChange.Reason) {
        subscription.scheduled = next == plan ? nil : ScheduledChange(from: plan, to: next, at: time, reason)
    }

    /// Applies the scheduled change if it is due, and drops it if it is obsolete.
    mutating func advance(to now: Timestamp) {
        guard let change = subscription.scheduled else { return }
        if change.from == plan, change.time <= now { plan = change.plan }
        if change.from != plan { subscription.scheduled = nil }
    }

    private mutating func end(_ previous: ProviderSubscription, at now: Timestamp) {
        subscription.unreported?.lastDay = min(previous.end ?? now, now).advanced(by: .seconds(-1)).day
        if let change = subscription.scheduled, change.reason == .requested, change.from == plan {
            // An owner could withdraw a request, and would then keep the plan without a subscription.
            schedule(change.plan, at: change.time, .subscriptionEnded)
        }
        guard subscription.scheduled == nil, plan == previous.plan else { return }
        schedule(Plan.free.id, at: now.advanced(by: Self.gracePeriod), .subscriptionEnded)
    }

    private mutating func trackUsage(of remote: ProviderSubscription, isNew: Bool, at now: Timestamp) {
        let meters = Set(remote.prices.values.compactMap(\.meterID)).sorted()
        let firstDay = isNew ? remote.startDay : subscription.unreported?.firstDay ?? now.day
        let sentEarly = subscription.unreported.flatMap { $0.firstDay == firstDay ? $0.sentEarly : nil }
        subscription.unreported = meters.isEmpty ? nil : UnreportedUsage(firstDay: firstDay, meters: meters)
        subscription.unreported?.sentEarly = sentEarly
    }

    /// For the audit log.
    var summary: String {
        let payment = subscription.remote.map { " (\($0.status.rawValue))" } ?? ""
        let next = subscription.upcomingChange.map { ", then \($0.plan) from \($0.time)" } ?? ""
        return "\(plan)\(payment)\(next)"
    }
}

extension Subscription {
    /// A downgrade is never stored in `scheduled`, which would grant its plan even if the subscription ended first.
    var upcomingChange: ScheduledChange? {
        if let scheduled { return scheduled }
        guard let remote, remote.end == nil, let plan = remote.plan, let next = remote.downgrade, next.plan != plan
        else { return nil }
        return ScheduledChange(from: plan, to: next.plan, at: next.time, .requested)
    }
}
