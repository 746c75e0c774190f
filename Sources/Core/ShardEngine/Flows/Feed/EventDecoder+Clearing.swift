import Leaderboards
import ShardModel

extension EventDecoder {
    /// A clear or an undo logs a deletion, a creation and then the `Lineage`. The deletion's event takes the content of
    /// the creation's, which says what replaces the leaderboard.
    mutating func markClear(of board: FeedBoard) {
        guard let created = events.lastIndex(where: { $0.type == .leaderboardCreated && $0.key == board.key }),
            let deleted = events[..<created].lastIndex(where: { $0.type == .leaderboardDeleted && $0.key == board.key })
        else { return }
        events[deleted].content = events[created].content
    }
}
