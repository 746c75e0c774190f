import Leaderboards
import ShardModel

/// The events that an `EventDecoder` makes. *Score events* are scores, their plays and changes of the lead, and
/// the events that can be as frequent: expiries, and removals and reviews in bulk.
package enum EventScope: Sendable {
    case allButScores(of: Set<String>)
    case noScores
    case onlyScores(of: Set<String>)

    package static let all = EventScope.allButScores(of: [])

    func includesScores(of project: String) -> Bool {
        switch self {
        case .allButScores(let skipped): !skipped.contains(project)
        case .noScores: false
        case .onlyScores(let wanted): wanted.contains(project)
        }
    }

    var includesOthers: Bool { if case .onlyScores = self { false } else { true } }
}

/// The facts that decoding a score needs, looked up once for consecutive scores of a leaderboard.
final class ScoredBoard: Sendable {
    let number: UInt32
    let board: FeedBoard
    let types: [Column.ValueType]
    let windows: [WindowDefinition]
    let dimensions: [String]
    let version: UInt32
    let hasRunDimensions: Bool
    let rankingsOff: RankingsOff
    let choice: HistoryChoice
    /// The project's index in `EventDecoder.scoreCounts`. Nil if the scores have no events.
    let countIndex: Int?

    init(_ number: UInt32, _ board: FeedBoard, choice: HistoryChoice, countIndex: Int?) {
        let definition = board.definition
        (self.number, self.board, self.choice, self.countIndex) = (number, board, choice, countIndex)
        (types, windows, dimensions) = (board.types, definition.windows, definition.dimensions)
        (version, hasRunDimensions) = (definition.version, !definition.runDimensions.isEmpty)
        rankingsOff = definition.contest.rankingsOff
    }
}
