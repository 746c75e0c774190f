package import ControlPlane
import Formats
import NodeCalls
package import ShardModel
package import UseCases

extension Administration {
    /// Clears a leaderboard or undoes that, for a member or the operator.
    package func clear(_ leaderboard: String, in id: ProjectID, _ command: ClearCommand, _ call: AdminCall)
        async throws -> ClearOutcome
    {
        let project = try await project(id, call)
        try call.administrator.check(.configure, in: project.tenant)
        if project.isDeleted { throw AdminProblem(.projectDeleted, "Project \(id) is deleted. Undelete it first.") }
        guard let actions = hooks.leaderboards else { throw AdminProblem(.notFound, "This node has no leaderboards.") }
        do {
            return try await actions.clear(leaderboard, command, by: Principal(call, in: project)).value
        } catch let error as ServiceError {
            throw AdminProblem(clearing: error)
        }
    }
}

extension AdminProblem {
    fileprivate init(clearing error: ServiceError) {
        switch error {
        case _ where error == ClearRequest.fullTrash: self.init(.notPossible, ClearRequest.fullTrashAdvice)
        case .refused(.unknownLeaderboard): self.init(.notFound, "There is no such leaderboard.")
        case .refused(.objection(.noClearToUndo)): self.init(.notFound, ClearCommand.noClearAdvice)
        case .refused(.objection(.changedSinceClear)): self.init(.notPossible, ClearCommand.changedAdvice)
        case .refused(.objection(.copyOutdated)): self.init(.notPossible, DeletedLeaderboard.outdatedAdvice)
        case .refused(.objection(.plainSet)): self.init(.notPossible, "A Redis sorted set can't be cleared.")
        case .refused(.objection(.olderNodes)): self.init(.notPossible, "Upgrade all nodes first.")
        case .refused(.objection(.busy)): self.init(.unavailable, "A transaction is in the way.", retryAfter: 1)
        case .refused, .noSpace, .corrupted: self.init(error)
        case .outcomeUnknown: self.init(.outcomeUnknown, error.text + ".", retryAfter: 1)
        case .overloaded, .unavailable, .moved: self.init(.unavailable, error.text + ".", retryAfter: 1)
        }
    }
}
