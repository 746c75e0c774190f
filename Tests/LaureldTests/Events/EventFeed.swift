import TestSupport
import Foundation

/// All events that a node has told, read page by page over HTTP.
struct EventFeed {
    struct Event: Decodable, Hashable {
        struct Data: Decodable, Hashable {
            /// Nil if the event is about the whole project.
            var leaderboard: String?
            var user: String?
            var score: Double?
            var previousScore: Double?
        }

        var id: String
        var type: String
        var data: Data
    }

    private struct Page: Decodable {
        var events: [Event]
        var next: String
        var more: Bool
    }

    private var cursor: String?
    private(set) var events: [Event] = []

    /// Reads what came since the last time.
    mutating func read(_ client: Client, limit: Int = 1000) throws {
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        while true {
            let answer = try client.get("/v1/events?limit=\(limit)" + (cursor.map { "&cursor=\($0)" } ?? ""))
            guard answer.status == 200 else { throw Failure("no events: \(answer.text)") }
            let page = try decoder.decode(Page.self, from: Data(answer.text.utf8))
            events += page.events
            cursor = page.next
            if !page.more { return }
        }
    }

    /// The scores of each user of a leaderboard, in the order in which they were told.
    func scores(_ board: String) -> [String: [Double]] {
        var scores: [String: [Double]] = [:]
        for event in events where event.type == "score.changed" && event.data.leaderboard == board {
            if let user = event.data.user, let score = event.data.score { scores[user, default: []].append(score) }
        }
        return scores
    }
}
