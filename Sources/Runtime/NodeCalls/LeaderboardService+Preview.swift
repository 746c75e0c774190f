package import Events
package import Leaderboards
import ShardModel

extension LeaderboardService {
    /// The event that there would be if the season of a leaderboard that people look at first ended now.
    ///
    /// - Parameter id: nil for the project's first leaderboard that has seasons, or else for its first one
    /// - Parameter fits: narrows that choice by ID and definition, unless no leaderboard would be left
    /// - Parameter asResult: makes it `result.settled` instead of `season.closed`, if the leaderboard has seasons
    /// - Returns: nil if there is no such leaderboard
    package func seasonEnd(
        ofProject project: String, _ id: String?, at now: Timestamp, asResult: Bool,
        fits: (String, LeaderboardDefinition) -> Bool
    ) async throws(ServiceError) -> EventDocument? {
        let chosen: LeaderboardDescription?
        if let id {
            let question = DescriptionQuestion(key: LeaderboardKey(project: project, id: id))
            chosen = try await run(question, ignoring: \.isUnknownLeaderboard)
        } else {
            let all = try await list(project: project, after: nil, limit: 100)
            let fitting = all.filter { fits($0.key.id, $0.definition) }
            let known = fitting.isEmpty ? all : fitting
            chosen = known.first { $0.definition.usualBoard.window != nil } ?? known.first
        }
        guard let key = chosen?.key, let definition = chosen?.definition else { return nil }
        let board = definition.usualBoard
        func event(_ type: EventType, _ content: FeedEvent.Content) -> EventDocument {
            let id = EventID(shard: ShardID(0), record: 0, operation: 0, type: type, board: 0, chain: 0)
            return EventDocument(FeedEvent(id: id, at: now, key: key, content: content))
        }
        if asResult, board.window != nil {
            return event(.resultSettled, .resultSettled(try await resultPreview(of: key, board)))
        }
        let request = PageRequest.from(offset: 0, limit: FeedEvent.End.firstCountMax)
        let page = try await self.page(key, definition.readable(board), request, ReadOptions()).value
        let end = FeedEvent.End(
            window: board.window ?? "all-time", season: page.season ?? "test", entryCount: page.total, content: .zero,
            first: definition.isOff(board) ? [] : page.entries)
        return event(.seasonClosed, .seasonClosed(end))
    }
}
