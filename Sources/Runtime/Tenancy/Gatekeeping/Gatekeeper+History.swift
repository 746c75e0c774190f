package import ControlPlane
package import Leaderboards

extension Gatekeeper {
    /// Since when a project's history keeps every score. Nil if it doesn't.
    package func keepsAllScores(of project: ProjectID) -> Timestamp? {
        directory.historyChoice(of: project) == .all ? Timestamp(milliseconds: 0) : nil
    }
}
