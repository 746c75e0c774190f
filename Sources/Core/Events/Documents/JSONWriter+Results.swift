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
        places(settled.first)
    }

    mutating func members(of result: SettledResult, on leaderboard: String) {
        let settled = result.season
        member("window", settled.window)
        member("season", settled.season)
        member("settled_by", settled.settlement.cause.name)
        member("players", settled.playerCount)
        member("ranking", result.mainRanking?.text)
        name("first")
        if result.clans.isEmpty {
            places(settled.first)
        } else {
            array(result.clans) { writer, clan in writer.object { $0.members(of: clan) } }
        }
        name("winners")
        array(result.winners) { writer, winner in
            writer.object {
                $0.member("user", EventDocument.text(of: winner.user))
                $0.members(of: winner)
            }
        }
        member("more", result.hasMoreWinners)
        let id = leaderboard.percentEncoded(keeping: ".")
        let season = settled.season.percentEncoded(keeping: ".:")
        member("winners_path", "/v1/leaderboards/\(id)/winners?window=\(settled.window)&season=\(season)")
    }

    /// All but the player.
    package mutating func members(of winner: WinnerPage.Winner) {
        member("ranking", winner.ranking.text)
        if let league = winner.league { member("league", league) }
        if let clan = winner.clan { member("group", String(decoding: clan, as: UTF8.self)) }
        if let value = winner.score { score(value) }
        prizeMembers(of: winner.claim)
    }

    package mutating func members(of group: GroupPage.Group) {
        member("rank", group.rank)
        member("group", String(decoding: group.name, as: UTF8.self))
        score(group.score)
        member("members", group.memberCount)
    }

    private mutating func places(_ first: [SettledSeason.Winner]) {
        array(first) { writer, winner in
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
        case .clans: member("ranking", scope.name.text)
        }
    }

    package mutating func members(of upgrade: ClaimUpgrade) {
        members(of: upgrade.claim)
        name("replaces")
        object { $0.members(of: upgrade.replaced) }
    }
}
