import EventHistories
import Telemetry

/// Measures attempts, and continues the trace of the request that caused an event.
struct WatchedMessenger: Messenger {
    let base: any Messenger
    let trace: @Sendable (_ event: String) async -> TraceContext?

    func send(_ message: Message) async throws(CancellationError) -> Answer {
        guard Instrument.areOn else { return try await base.send(message) }
        var message = message
        let event = message.headers.first { $0.name == "webhook-id" }?.value ?? ""
        let span = TraceSpan.begin("POST", .client, in: await trace(event))
        if let span { message.headers.append(("traceparent", span.context.description)) }
        let answer = try await base.send(message)
        // Without the endpoint's address, and by hundreds: tenants choose both.
        let status = answer.result.status.map { $0 / 100 * 100 }
        var attributes = [Attribute("http.request.method", "POST")]
        if !answer.isSuccess {
            attributes.append(Attribute("error.type", status.map { "\($0 / 100)xx" } ?? "no_answer"))
        }
        Instrument.webhookDuration.add(Double(answer.result.milliseconds) / 1000, to: status ?? -1, attributes)
        if let status = answer.result.status { attributes.append(Attribute("http.response.status_code", status)) }
        span?.finish(attributes + [Attribute("laurel.event", event)], hasFailed: !answer.isSuccess)
        return answer
    }
}
