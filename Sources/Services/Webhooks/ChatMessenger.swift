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
    let history: any EventHistory
    let names: NameDirectory
    let clock: any NodeClock

    func send(_ message: Message) async throws(CancellationError) -> Answer {
        guard let chat = message.chat else { return try await base.send(message) }
        let unwritable = Answer.unsent("The event can't be written as a chat message.", isFinal: true)
        guard let event = message.body.withUnsafeBytes({ try? JSONValue($0) }), let data = event["data"],
            let time = event.string(at: "timestamp").flatMap({ Timestamp(rfc3339: $0) })
        else { return unwritable }
        guard let shown = try? await names.publicNames(of: data.players, in: chat.delivery.endpoint.project) else {
            if Task.isCancelled { throw CancellationError() }
            return .unsent("The players' names are unavailable.")
        }
        let named = data.renamingPlayers(shown)
        let reporter = ChatReporter(
            chat: chat, data: named, time: time, leaderboards: leaderboards, history: history, names: names,
            clock: clock)
        switch try? await reporter.verdict() {
        case .post(let announcement)?:
            guard let text = announcement.text else { return unwritable }
            return try await post(text, for: message, to: chat.service)
        case .skip(let reason)?: return .skipped(because: reason)
        case nil:
            if Task.isCancelled { throw CancellationError() }
            return .unsent("The leaderboard is unavailable.")
        }
    }

    private func post(
        _ text: String, for message: Message, to service: ChatService
    ) async throws(CancellationError) -> Answer {
        let rewritten = Message(
            url: service.url(for: message.url), headers: message.headers.filter { $0.name != "webhook-signature" },
            body: service.body(saying: text), project: message.project)
        let response = try await base.send(rewritten)
        return service.interpreting(response, at: clock.now())
    }
}

/// Events name anonymous players, and chat must not.
extension JSONValue {
    private var player: [UInt8]? { string(at: "user").flatMap(EventDocument.name(of:)) }

    fileprivate var players: [[UInt8]] {
        switch self {
        case .array(let elements): elements.flatMap(\.players)
        case .object(let members): (player.map { [$0] } ?? []) + members.flatMap(\.value.players)
        default: []
        }
    }

    fileprivate func renamingPlayers(_ names: NameDirectory.Names) -> JSONValue {
        switch self {
        case .array(let elements): return .array(elements.map { $0.renamingPlayers(names) })
        case .object(let members):
            let members = members.map { Member($0.name, $0.value.renamingPlayers(names)) }
            guard let player, let name = names[player] else { return .object(members) }
            return .object(members.filter { $0.name != "name" } + [Member("name", .string(name))])
        default: return self
        }
    }
}
