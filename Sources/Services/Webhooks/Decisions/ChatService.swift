import ControlPlane
import EventHistories
import Formats
import Leaderboards

/// What the incoming webhooks of Discord and Slack expect, and what their responses mean.
enum ChatService {
    case discord, slack

    /// In Unicode scalars. After escaping, this stays within Discord's 2,000 characters and Slack's 4,000.
    private static let lengthMax = 790
    private static let suppressEmbeds = 4

    init?(_ format: WebhookEndpoint.Format) {
        switch format {
        case .standard: return nil
        case .discord: self = .discord
        case .slack: self = .slack
        }
    }

    /// Without `wait`, Discord reports success for a message that it didn't save.
    func url(for address: String) -> String {
        guard self == .discord, !address.contains("?wait="), !address.contains("&wait=") else { return address }
        return address + (address.contains("?") ? "&wait=true" : "?wait=true")
    }

    /// A body that shows plain text as it is, and notifies nobody.
    func body(saying plain: String) -> [UInt8] {
        var text = plain.unicodeScalars.prefix(Self.lengthMax).map(escaped).joined()
        if plain.unicodeScalars.count > Self.lengthMax { text += "…" }
        let document: JSONValue
        switch self {
        case .discord:
            document = [
                "content": .string(text), "allowed_mentions": ["parse": .array([])],
                "flags": .integer(Self.suppressEmbeds),
            ]
        case .slack:
            document = [
                "text": .string(text), "mrkdwn": .boolean(false), "parse": .string("none"),
                "unfurl_links": .boolean(false), "unfurl_media": .boolean(false),
            ]
        }
        return Array(document.description.utf8)
    }

    private func escaped(_ scalar: Unicode.Scalar) -> String {
        switch (self, scalar) {
        case (.discord, _) where "\\*_~`|<>[]#-".unicodeScalars.contains(scalar): "\\\(scalar)"
        case (.slack, "&"): "&amp;"
        case (.slack, "<"): "&lt;"
        case (.slack, ">"): "&gt;"
        default: String(scalar)
        }
    }

    func interpreting(_ response: Answer, at now: Timestamp) -> Answer {
        var answer = response
        switch response.result.status {
        // The same text would be refused again, and would hold up the messages behind it.
        case 400?: answer.isFinal = true
        // Discord blocks the whole IP address of a sender that keeps using a revoked webhook.
        case 401?, 404?: answer.isRevoked = true
        case 429?:
            // Discord's older API versions give Retry-After in milliseconds, but the reset is always in seconds.
            let wanted = response.limitResetsAt ?? response.retryAfter
            answer.retryAfter = wanted.map { max($0, now.advanced(by: .seconds(1))) }
            answer.isThrottled = true
        default:
            if response.isSuccess, let reset = response.limitResetsAt {
                (answer.retryAfter, answer.isThrottled) = (reset, true)
            }
        }
        return answer
    }
}
