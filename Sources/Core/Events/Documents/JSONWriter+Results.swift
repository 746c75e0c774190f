package import Formats
package import ShardModel

extension JSONWriter {
    mutating func members(of settled: SettledSeason) {
        member("window", settled.window)
        member("season", settled.season)
        member("settled_by", settled.settlement.cause.name)
        member("players", settled.playerCount)
        name("first")
        array(settled.first) { writer, winner in
            writer.object {
                $0.member("rank", winner.rank)
                $0.member("user", EventDocument.text(of: winner.user))
                $0.score(winner.score)
                if let cohort = winner.cohort { $0.member("cohort", cohort) }
                $0.member("reward", winner.reward)
            }
        }
    }

    package mutating func members(of upgrade: ClaimUpgrade) {
        members(of: upgrade.claim)
        name("replaces")
        object { $0.members(of: upgrade.replaced) }
    }
}
