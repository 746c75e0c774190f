import Leaderboards
import ShardModel

// Changes that would take the prizes of an ended season away.
extension Results {
    /// Without its window, a result could be neither read nor confirmed.
    func checkWindows(removedBy new: LeaderboardDefinition, from whole: Leaderboard, at time: Timestamp) throws(Refusal)
    {
        for name in whole.form.windowNames where !new.windows.contains(where: { $0.name == name }) {
            if let slot = whole.seasons.first(where: { $0.window == name && whole.isHeld($0) }) {
                let message = "The claims of season \(slot.season.id) are held. Settle it before you remove its window."
                throw .invalid("windows.\(name)", "immutable_field", message)
            }
            if let slot = whole.unpaidSeasons(at: time).first(where: { $0.window == name }) {
                let message =
                    "Season \(slot.season.id) has ended and owes rewards. Remove its window after it has closed."
                throw .invalid("windows.\(name)", "immutable_field", message)
            }
        }
    }

    /// A clear empties all open seasons of a level. Precondition: the level is in memory.
    func checkClear(of level: LevelName, in whole: Leaderboard, at time: Timestamp) throws(Refusal) {
        let dimension = whole.form.definition.dimensions[try shard.levels.dimension(named: level.dimension, of: whole)]
        let scope = RewardScope.level(dimension: dimension, value: level.value)
        for slot in whole.unpaidSeasons(at: time)
        where try shard.view(of: whole, slot.selector(scope), now: time).board?.count ?? 0 > 0 {
            throw .objection(.seasonNotFinal)
        }
    }
}

extension Leaderboard {
    /// Those with rewards that have ended, and haven't closed.
    fileprivate func unpaidSeasons(at time: Timestamp) -> [SeasonSlot] {
        let now = self.time(at: time)
        return seasons.filter { awaitsClosing($0, at: now) && !pendingRewards(of: $0).isEmpty }
    }
}
