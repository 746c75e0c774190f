package import Formats
package import Leaderboards

/// A service that turns usage into money, and the events that it takes.
///
/// There is an event for each day and meter. Its id is `tenant/day/meter`, and it is made only after its day is over:
/// so an id always has the same value, and the values of a month add up to the quantity of its statement.
package enum Collector: String, CaseIterable, Sendable {
    /// For OpenMeter: `POST /api/v1/events`, as `application/cloudevents+json`.
    case cloudEvents = "cloudevents"
    /// `POST /v2/billing/meter_events`.
    case stripe = "stripe-meter"
    /// `POST /api/v1/events`.
    case lago

    /// A reading of a day's last moment may still be on its way, or come from a clock that is behind.
    private static let delay = Duration.seconds(600)

    /// The bodies of requests.
    ///
    /// - Parameter customer: the tenant's id there
    package func events(of account: Account, customer: String, days: ClosedRange<Int>, at now: Timestamp) -> [JSONValue]
    {
        var events: [JSONValue] = []
        for (day, part) in zip(account.usage.month.days, account.usage.parts) where days.contains(day) {
            let end = Timestamp(day: day + 1)
            guard let part, end.advanced(by: Self.delay) <= now else { continue }
            for meter in Meter.allCases where part[meter] > 0 {
                let id = "\(account.tenant)/\(CivilDate(dayNumber: day))/\(meter.rawValue)"
                // The day's last second, since Stripe takes nothing that is older than 35 days.
                events.append(event(id, meter, part[meter], of: customer, at: end.advanced(by: .seconds(-1))))
            }
        }
        return events
    }

    private func event(_ id: String, _ meter: Meter, _ value: Int64, of customer: String, at time: Timestamp)
        -> JSONValue
    {
        let name = JSONValue.string("laurel_\(meter.rawValue)")
        switch self {
        case .cloudEvents:
            return [
                "specversion": .string("1.0"), "type": name, "id": .string(id), "source": .string("laurel"),
                "subject": .string(customer), "time": .string(time.description), "data": ["value": .integer(value)],
            ]
        case .stripe:
            return [
                "event_name": name, "identifier": .string(id), "timestamp": .string(time.description),
                "payload": ["stripe_customer_id": .string(customer), "value": .string(String(value))],
            ]
        case .lago:
            return [
                "event": [
                    "transaction_id": .string(id), "external_subscription_id": .string(customer), "code": name,
                    "timestamp": .integer(time.milliseconds / 1000), "properties": ["value": .integer(value)],
                ]
            ]
        }
    }
}
