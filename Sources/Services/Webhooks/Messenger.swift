import EventHistories

/// Sends signed messages to endpoints.
protocol Messenger: Sendable {
    /// Whatever goes wrong is in the answer. Throws only if the task was cancelled.
    func send(_ message: Message) async throws(CancellationError) -> Answer
}

struct Message: Sendable {
    struct Chat {
        let service: ChatService
        let delivery: Delivery
        let topCount: Int
    }

    var url: String
    var headers: [(name: String, value: String)]
    var body: [UInt8]
    /// Set if the endpoint is a chat channel.
    var chat: Chat?
    var project: String?
}
