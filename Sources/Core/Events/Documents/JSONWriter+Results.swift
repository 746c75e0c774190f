package import Formats
import Leaderboards
package import ShardModel

extension JSONWriter {
    mutating func members(of settled: SettledSeason) {
        member("window", settled.window)
        member("season", settled.season)
        members(of: settled.scope)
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

    mutating func members(of scope: RewardScope) {
        switch scope {
        case .leaderboard: break
        case .level(let dimension, let value):
            member("dimension", dimension)
            member("value", value)
        case .standings: member("standings", true)
        }
    }

    package mutating func members(of upgrade: ClaimUpgrade) {
        members(of: upgrade.claim)
        name("replaces")
        object { $0.members(of: upgrade.replaced) }
    }
}
