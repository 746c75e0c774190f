import Leaderboards
import NodeCalls
import PageParts
import Sharding

extension DashboardProblem {
    init(_ error: ServiceError) {
        switch error {
        case .refused(let refusal): self.init(refusal)
        case .overloaded, .unavailable, .moved:
            self.init(503, "The service is busy or starting. Nothing was changed: try again in a moment.")
        case .outcomeUnknown: self.init(503, "It isn't known whether that was done. Look before you try again.")
        case .noSpace: self.init(503, "The disk is full, so nothing can be changed. An operator has to look into it.")
        case .corrupted: self.init(500, "Stored data is damaged. An operator has to look into it.")
        }
    }

    private init(_ refusal: Refusal) {
        switch refusal {
        case .unknownLeaderboard: self.init(404, "There is no such leaderboard. It may have been deleted.")
        case .leaderboardExists: self.init(409, "There is a leaderboard with this name already.")
        case .invalidDefinition(let problems): self.init(422, problems.map(\.message).joined(separator: " "))
        case .versionConflict: self.init(409, "Somebody else has changed it in the meantime. Look at it again.")
        case .immutable(let field): self.init(422, "\(field) can’t be changed once there are scores.")
        case .unknownUser: self.init(404, "This player has no score here.")
        case .unknownWindow, .unknownSeason: self.init(404, "There is no such season.")
        case .planLimit(let what, let limit): self.init(403, "Your plan allows \(Words.number(limit)) \(what).")
        case .limitReached(let what, let limit): self.init(403, "At most \(Words.number(limit)) \(what) are possible.")
        case .objection(.tournamentClosed), .objection(.notJoined), .objection(.joiningClosed):
            self.init(409, "The tournament takes no scores now.")
        case .objection(.tournamentFull): self.init(409, "The tournament is full.")
        case .objection(.noAttemptsLeft): self.init(409, "These players have used all their attempts.")
        case .objection(.plainSet): self.init(422, "This is a sorted set of Redis, which has no rules.")
        default: self.init(422, "That isn't possible.")
        }
    }
}
