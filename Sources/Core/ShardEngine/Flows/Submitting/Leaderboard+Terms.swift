import Leaderboards
import RankTrees
import ShardModel

extension Leaderboard {
    /// Throws if the build is refused or the condition doesn't hold.
    func checkTerms(of operation: SubmissionOperation) throws(Refusal) {
        let (terms, builds) = (SubmissionTerms(checked: operation.terms), form.definition.contest.builds)
        if !operation.hasAdmittedBuild, terms.build.map(builds.refused.contains) ?? builds.isRequired {
            throw .objection(.buildRefused)
        }
        guard let condition = terms.condition else { return }
        if let window = condition.window, let season = operation.lateSeason(of: window) {
            throw .seasonClosed(window: window, season: season)
        }
        let board = try board(of: condition.window, at: operation.at)
        let entry = members.table.find(operation.user).flatMap { board?.slot(of: $0) }.flatMap { board?.score(of: $0) }
        let holds: Bool
        do { holds = try condition.holds(for: entry, columns: rules.columns) } catch { throw .score(error) }
        if !holds { throw .objection(.conditionFailed) }
    }

    /// Nil if the season has no scores yet.
    private func board(of window: String?, at instant: Timestamp) throws(Refusal) -> Board? {
        guard let window, !showsAllTime(window) else { return allTime }
        guard form.windowNames.contains(window) else { throw .unknownWindow }
        guard let slot = index(ofSeasonAt: instant, window: window).map({ seasons[$0] }) else { return nil }
        if slot.isClosed { throw .seasonClosed(window: window, season: slot.season.id) }
        return slot.board
    }
}
