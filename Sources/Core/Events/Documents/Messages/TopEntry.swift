package import Formats
import Leaderboards
package import ShardModel

/// A player has come among the first places of a ranking.
///
/// Each endpoint chooses how many places those are. So no history stores it: it is made of the score's event.
package struct TopEntry: Hashable, Sendable {
    package static let type = "top.entered"
    package static let levelType = "level.top_entered"
    package static let types = [type, levelType]

    /// The events that a type of message is made of. Nil unless it is one of `types`.
    package static func source(of name: String) -> EventType? {
        name == type ? .scoreChanged : name == levelType ? .levelScoreChanged : nil
    }

    /// That of the score's event, then `_t` and the ranking: 0 for all-time, else the window's place in the event.
    package let id: String
    package let type: String
    /// Members in JSON, without braces.
    package let data: String
    /// The score's outcome in the ranking, as in its event.
    package let ranking: JSONValue

    package var takesLead: Bool { ranking["rank"] == .integer(1) && ranking["previous_rank"] != .integer(1) }

    /// One for each ranking in which a score has brought its player among the first `count`.
    ///
    /// - Parameter withRecords: also where the submitted score replaced the leader's own
    package static func all(in event: EventDocument, count: Int, withRecords: Bool = false) -> [TopEntry] {
        let rankings = rankings(of: event)
        var off: [JSONValue] = []
        if case .array(let names)? = rankings.first?["rankings_off"] { off = names }
        if off.contains(.string(RankingName.scores.text)) { return [] }
        return rankings.enumerated().dropFirst(off.isEmpty ? 0 : 1).compactMap { place, ranking in
            guard case .integer(let rank)? = ranking["rank"], rank <= count else { return nil }
            if case .integer(let previous)? = ranking["previous_rank"], previous <= count {
                guard withRecords, rank == 1, previous == 1, ranking["accepted"] == .boolean(true) else { return nil }
                let submitted = rankings[0]["submitted"] ?? rankings[0]
                guard ["score", "scores"].allSatisfy({ submitted[$0] == ranking[$0] }) else { return nil }
            }
            return TopEntry(event, place, ranking)
        }
    }

    /// The id of the score's event in that of an entry.
    package static func scoreID(in id: String) -> String { String(id[..<(id.lastIndex(of: "_") ?? id.endIndex)]) }

    /// The entry with an id, however many places the endpoint wants by now.
    package static func with(id: String, in event: EventDocument) -> TopEntry? {
        rankings(of: event).enumerated().map { TopEntry(event, $0, $1) }.first { $0.id == id }
    }

    private init(_ event: EventDocument, _ place: Int, _ ranking: JSONValue) {
        id = "\(event.id)_t\(place)"
        type = event.type == .levelScoreChanged ? Self.levelType : Self.type
        self.ranking = ranking
        var members = [
            JSONValue.Member("leaderboard", .string(event.leaderboard)), .init("user", .optional(event.user)),
        ]
        let details = event.parsedDetails
        for name in ["name", "country", "avatar", "tag", "anonymous", "dimension", "value"] {
            if let value = details?[name] { members.append(JSONValue.Member(name, value)) }
        }
        for name in ["window", "season", "score", "scores", "rank", "previous_rank"] {
            if let value = ranking[name] { members.append(JSONValue.Member(name, value)) }
        }
        data = String(JSONValue.object(members).description.dropFirst().dropLast())
    }

    /// None of a hidden player, whose place nobody else sees.
    private static func rankings(of event: EventDocument) -> [JSONValue] {
        guard event.type == .scoreChanged || event.type == .levelScoreChanged, let details = event.parsedDetails,
            details["hidden"] == nil
        else { return [] }
        guard case .array(let windows)? = details["windows"] else { return [details] }
        return [details] + windows
    }
}
