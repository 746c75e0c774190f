import ControlPlane
import Formats
package import NodeCalls
package import UseCases

extension Administration {
    /// Runs the due background jobs of all projects now, and returns when they have caught up.
    package func catchUp(_ kinds: Set<JobKind>, seconds: Int, _ call: AdminCall) async throws {
        try call.administrator.check(.operate, in: nil)
        do { try await hooks.catchUp(kinds, .seconds(seconds)) } catch let error as NotCaughtUp {
            let pending = error.pending.prefix(6).joined(separator: "; ")
            throw AdminProblem(
                .notCaughtUp, "The wait ended before \(error.kind.rawValue) had caught up (\(pending)).")
        }
    }
}
