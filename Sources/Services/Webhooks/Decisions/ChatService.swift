import ControlPlane
import EventHistories
import Events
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

    /// Without `wait`, Discord reports success for a message that it didn't save. The URLs that it hands out have no
    /// version and get version 6, whose `Retry-After` is in milliseconds.
    func url(for address: String) -> String {
        guard self == .discord else { return address }
        let halves = address.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        var path = halves[0].split(separator: "/", omittingEmptySubsequences: false)
        if let end = path.lastIndex(of: "webhooks"), let api = path[..<end].suffix(2).lastIndex(of: "api") {
            path.replaceSubrange(api + 1..<end, with: ["v10"])
        }
        let query = halves.dropFirst().flatMap { $0.split(separator: "&") }.filter { !$0.hasPrefix("wait=") }
        return path.joined(separator: "/") + "?" + (query + ["wait=true"]).joined(separator: "&")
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
        // Slack's means a revoked token or a forbidden channel. An HTML page comes from a firewall, and may pass.
        case 403?: answer.isRevoked = response.text.first { !$0.isWhitespace } != "<"
        case 429?:
            // A channel's limit can outlast the webhook's own, which is the one that the reset describes.
            let wanted = [response.retryAfter ?? Self.retryTime(in: response.text, at: now), response.limitResetsAt]
                .compactMap(\.self).max()
            answer.retryAfter = wanted.map { max($0, now.advanced(by: .seconds(1))) }
            answer.isThrottled = true
        default:
            if response.isSuccess, let reset = response.limitResetsAt {
                (answer.retryAfter, answer.isThrottled) = (reset, true)
            }
        }
        return answer
    }

    private static func retryTime(in body: String, at now: Timestamp) -> Timestamp? {
        let document = Array(body.utf8).withUnsafeBytes { try? JSONValue($0) }
        guard let seconds = document?["retry_after"]?.number, (0...86_400).contains(seconds) else { return nil }
        return now.advanced(by: .milliseconds(Int(seconds * 1000) + 1))
    }
}
