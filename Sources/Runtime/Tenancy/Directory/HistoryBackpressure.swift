internal import ControlPlane
package import Leaderboards

/// Pauses the scores of projects that prefer a retry to a gap in their history. Each node has one.
///
/// A request only reads its project's flag, through `Caller.areScoresRationed`.
package struct HistoryBackpressure: Sendable {
    /// How long a refused client should wait. The lag is about this old when it is read.
    package static let retryAfterSeconds = 2

    private let directory: AccessDirectory
    private var generation = UInt64.max
    /// The projects that have the setting.
    private var projects: [String: ProjectState] = [:]

    package init(_ directory: AccessDirectory) { self.directory = directory }

    /// Follows changes of the settings. Returns whether any project wants backpressure.
    package mutating func refresh() -> Bool {
        let current = directory.generation
        guard generation != current else { return !projects.isEmpty }
        (generation, projects) = (current, [:])
        for access in directory.projects {
            if access.project.settings.pausesForHistory {
                projects[access.project.id.text] = access.state
            } else {
                access.state.scoreRation.limit(to: nil)
            }
        }
        return !projects.isEmpty
    }

    /// - Parameter byteCount: how much a project may send until the history has caught up. Nil if there is no limit.
    package func ration(to byteCount: (_ project: String) -> Int?) {
        for (project, state) in projects { state.scoreRation.limit(to: byteCount(project)) }
    }

    /// Finds out which of the keys that Redis clients write are plain sorted sets.
    ///
    /// - Parameter hasEvents: nil if that can't be told now, which ends the project's turn
    package func lookUpKeys(_ hasEvents: (LeaderboardKey) async -> Bool?) async {
        for (project, state) in projects {
            for id in state.scoreRation.unknownKeys {
                let found = await hasEvents(LeaderboardKey(project: project, id: id))
                state.scoreRation.learn(id, hasEvents: found)
                if found == nil { break }
            }
        }
    }
}

extension AccessDirectory {
    package func hasHistoryBackpressure(_ id: String) -> Bool {
        ProjectID(id).flatMap { project($0) }?.project.settings.pausesForHistory ?? false
    }

    package func areScoresPaused(in id: String) -> Bool {
        ProjectID(id).flatMap { project($0) }?.state.scoreRation.isSpent ?? false
    }
}

extension Caller {
    package var areScoresRationed: Bool { state.scoreRation.isLimited }

    /// Counts scores against the project's ration. Returns false if they must wait until the history has caught up.
    package func admitScores(byteCount: Int, redisKey: String? = nil) -> Bool {
        let ration = state.scoreRation
        guard ration.isLimited else { return true }
        return ration.take(byteCount, for: redisKey)
    }
}
