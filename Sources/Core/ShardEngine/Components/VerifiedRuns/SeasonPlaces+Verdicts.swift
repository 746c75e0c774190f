import Leaderboards
import RankTrees
import ShardModel

extension SeasonPlaces {
    /// Whether a winner must wait for another player's verdict. A rejection ahead of them would move them up, and the next
    /// player would be paid the same prize.
    ///
    /// Returns nil if `placeCountMax` places didn't settle it. The next call continues behind them.
    func awaitsVerdict(for user: [UInt8], visiting placeCountMax: Int) -> Bool? {
        let (check, key) = (leaderboard.runCheck, season.name.encoded + scope.encoded)
        let isVerified = leaderboard.hasUnverifiedScores && leaderboard.verification(of: season) != nil
        guard isVerified || leaderboard.hasUndecidedEntries, let slot = slot(of: user),
            let tree = ranking.forest.tree(of: slot)
        else { return false }
        // A cohort is visited in one step. Tournaments verify every score, so they rarely get this far.
        let isCached = cohortDimension == nil
        let version = RunCheck.Version(places: self.version, definition: leaderboard.form.definition.version)
        var offset = isCached ? check.verifiedPlaceCount(of: key, at: version) : 0
        defer { if isCached { check.setVerifiedPlaceCount(offset, of: key, at: version) } }
        let (end, limit) = (ranking.count(aheadOf: slot, in: board), isCached ? offset + placeCountMax : .max)
        while offset < end {
            guard offset < limit else { return nil }
            guard let entry = ranking.entry(at: offset, in: tree),
                !leaderboard.withholdsPrize(at: entry.slot, of: board, as: scope, in: season)
            else { return true }
            offset += 1
        }
        return false
    }
}
