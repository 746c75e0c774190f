import AsyncIO
import ControlPlane
import EventHistories
import Events
import Leaderboards

/// Sends signed messages to endpoints.
protocol Messenger: Sendable {
    /// Whatever goes wrong is in the answer. Throws only if the task was cancelled.
    func send(_ message: Message) async throws(CancellationError) -> Answer
}

extension Messenger {
    /// Signs a body with the endpoint's secrets, and sends it.
    func send(
        _ body: [UInt8], id: String, to endpoint: WebhookEndpoint, of project: String, chat: Message.Chat? = nil,
        expectsVerdict: Bool = false, at time: Timestamp
    ) async throws(CancellationError) -> Answer {
        // The receiver compares the timestamp with its own clock.
        let now = time.advanced(by: WallClock.lead)
        let secrets = endpoint.secrets(at: now).compactMap { WebhookSecret($0) }
        if secrets.isEmpty { return .unsent("The signing secret isn't valid.") }
        let signatures = secrets.map { $0.signature(of: body, id: id, at: now) }
        return try await send(
            Message(
                url: endpoint.url,
                headers: [
                    ("content-type", "application/json"), ("user-agent", "Laurel"), ("webhook-id", id),
                    ("webhook-timestamp", String(now.milliseconds / 1000)),
                    ("webhook-signature", signatures.joined(separator: " ")),
                ], body: body, chat: chat, project: project, expectsVerdict: expectsVerdict))
    }
}

struct Message: Sendable {
    struct Chat {
        let service: ChatService
        let delivery: Delivery
        let topCount: Int
        /// Those that the endpoint has asked for.
        let types: [String]
    }

    var url: String
    var headers: [(name: String, value: String)]
    var body: [UInt8]
    /// Set if the endpoint is a chat channel.
    var chat: Chat?
    var project: String?
    /// Whether a 2xx isn't enough, because the message is a run.
    var expectsVerdict = false
}
