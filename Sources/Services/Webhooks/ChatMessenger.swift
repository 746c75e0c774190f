import EventHistories
import Events
import Formats
import Leaderboards
import NodeCalls
import ShardModel

/// Rewrites the messages for Discord and Slack as sentences, and passes others on unchanged.
struct ChatMessenger: Messenger {
    let base: any Messenger
    let leaderboards: any LeaderboardService
    let clock: any NodeClock

    func send(_ message: Message) async throws(CancellationError) -> Answer {
        guard let (service, key) = message.chat else { return try await base.send(message) }
        var definition: LeaderboardDefinition?
        do throws(ServiceError) { definition = try await leaderboards.describe(key).value.definition } catch {
            if Task.isCancelled { throw CancellationError() }
            // A deleted leaderboard's events are still sent, with its id and plain numbers.
            guard case .refused = error else { return .unsent("The leaderboard is unavailable.") }
        }
        let event = message.body.withUnsafeBytes { try? JSONValue($0) }
        guard case .string(let type)? = event?["type"], let data = event?["data"],
            let text = Announcement(type: type, data: data, on: definition).text
        else { return .unsent("The event can't be written as a chat message.", isFinal: true) }
        let rewritten = Message(
            url: service.url(for: message.url), headers: message.headers.filter { $0.name != "webhook-signature" },
            body: service.body(saying: text), project: message.project)
        let response = try await base.send(rewritten)
        return service.interpreting(response, at: clock.now())
    }
}
