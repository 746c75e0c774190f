import Events
import Formats
import Leaderboards
import ShardEngine
import ShardModel

/// What a player's events say about the rankings that they have led.
struct RecordEvidence {
    /// By leaderboard, dimension, value, window and season.
    private var led: Set<[String?]> = []
    /// The time of the latest score, by leaderboard, dimension and value.
    private var scoredAt: [[String?]: Timestamp] = [:]

    init(_ events: [EventDocument]) {
        for event in events {
            let details = event.parsedDetails
            func text(_ name: String) -> String? { if case .string(let text)? = details?[name] { text } else { nil } }
            let level = [event.leaderboard, text("dimension"), text("value")]
            if event.type == .leaderChanged || event.type == .levelLeaderChanged {
                led.insert(level + [text("window"), text("season")])
            } else {
                let reached = text("reached_at").flatMap { Timestamp(rfc3339: $0) } ?? event.at
                scoredAt[level] = max(scoredAt[level] ?? reached, reached)
            }
        }
    }

    /// Whether the events reach up to the player's entry, and never show them in the lead.
    func refutes(_ item: InboxNews.Overtaking, on id: String) -> Bool {
        let level = [id, item.ranking.dimension, item.ranking.value]
        guard let known = scoredAt[level], let reached = item.own.updatedAt, known >= reached else { return false }
        return !led.contains(level + [item.ranking.window, item.season])
    }
}
