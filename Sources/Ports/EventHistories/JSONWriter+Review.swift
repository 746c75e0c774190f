package import Events
package import Formats
import Leaderboards
import ShardModel

extension JSONWriter {
    package mutating func finding(_ finding: ScoreJudge.Finding) {
        member("user", finding.user)
        member("at", finding.at)
        member("rule", finding.rule.kind.rawValue)
        member("reason", finding.reason)
        levels(of: finding)
        name("score")
        json(Array(finding.score.utf8))
    }

    package mutating func review(_ review: Review) {
        object {
            $0.member("id", review.id)
            $0.member("leaderboard", review.key.id)
            $0.finding(review.finding)
            $0.member("breaches", review.breachCount)
            $0.member("state", review.state.rawValue)
            $0.member("hidden", review.hides)
            $0.member("decided_at", review.decision?.at)
            $0.member("decided_by", review.decision?.by)
            $0.member("note", review.decision?.note)
        }
    }
}
