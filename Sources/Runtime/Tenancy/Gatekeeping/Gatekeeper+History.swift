package import ControlPlane
package import Leaderboards

extension Gatekeeper {
    /// Since when a project's history keeps every score. Nil if it doesn't.
    package func keepsAllScores(of project: ProjectID) -> Timestamp? {
        guard directory.historyChoice(of: project) == .all else { return nil }
        return directory.historyChangedAt(of: project) ?? Timestamp(milliseconds: 0)
    }
}
