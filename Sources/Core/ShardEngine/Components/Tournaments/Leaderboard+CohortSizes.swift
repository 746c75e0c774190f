import Leaderboards
import ShardModel

// Before log revision 1, a cohort's note kept the count of 1 that it began with. Only the open cohorts were counted.
extension Leaderboard {
    /// How many players joined a cohort, with or without a score.
    func playerCount(of cohort: Cohort, in slot: SeasonSlot) -> Int {
        guard cohort.playerCount == 1, cohort.number <= self[slot.note.uncountedField]?.cohortCount ?? .max else {
            return cohort.playerCount
        }
        let open = members.notes.values(withPrefix: slot.note.openCohorts).lazy.map {
            Note.value(validated: $0) as Cohort
        }
        // A cohort stays open until it is full.
        return open.first { $0.number == cohort.number }?.playerCount ?? form.definition.contest.tournament?.cohortSize
            ?? 1
    }
}

extension Tournaments {
    /// Records that the cohorts that open from now on have true counts. Only leagues need them.
    func beginCountingCohorts(in round: Round, into record: inout RecordBuilder) {
        let key = round.note.uncountedField
        guard round.rules.leagues != nil, round.leaderboard[key] == nil else { return }
        shard.note(key, round.field, in: round.leaderboard, &record)
    }
}
