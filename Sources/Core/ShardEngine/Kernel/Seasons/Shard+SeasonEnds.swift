import Leaderboards
import ShardModel

extension Shard {
    /// What `setEnd` logs.
    func byteCount(toSetEndOf name: SeasonName, in whole: Leaderboard, _ record: inout RecordBuilder) -> Int {
        let operation = EndSeasonOperation(
            leaderboard: nextNumber, window: name.window, season: name.id, end: .never, closesAt: .never)
        let count = levelNumbers(of: whole).count {
            let level = residentLeaderboard($0)
            if level.isResting { return level.seasonSlots.contains { $0.name == name } }
            return level.index(ofSeason: name.id, window: name.window) != nil
        }
        return (1 + count) * record.measure(operation)
    }

    /// Changes the end of an open season, also in the levels and the draft.
    ///
    /// - Parameter closing: nil for the end of the grace period
    func setEnd(
        _ end: Timestamp, closingAt closing: Timestamp? = nil, ofSeason id: String, of window: WindowDefinition,
        in leaderboard: Leaderboard, into record: inout RecordBuilder
    ) {
        let closesAt = closing ?? end.advanced(by: window.grace)
        for number in [leaderboard.number] + levelNumbers(of: leaderboard) {
            let board = residentLeaderboard(number)
            guard let index = board.index(ofSeason: id, window: window.name), !board.seasons[index].isClosed else {
                continue
            }
            let operation = EndSeasonOperation(
                leaderboard: number, window: window.name, season: id, end: end, closesAt: closesAt)
            _ = apply(log(operation, into: &record))
        }
    }

    /// False if there is no such open season.
    func apply(_ operation: EndSeasonOperation) -> Bool {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        guard let index = leaderboard.index(ofSeason: operation.season, window: operation.window),
            !leaderboard.seasons[index].isClosed
        else { return false }
        leaderboard.endSeason(at: index, operation.end, closesAt: operation.closesAt)
        changed(leaderboard)
        leaderboard.enlist()
        return true
    }
}
