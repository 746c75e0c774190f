import ShardEngine
import ShardModel

/// Decides when a node must tell the others what a project has added to its shards.
///
/// Each node may add an equal part of what is left of a quota without telling. So a quota takes a logarithmic number of
/// announcements to fill, and one node can still use all of it.
struct Announcements {
    var peerCount = 0
    /// Of the projects that have a hard limit.
    private var projects: [String: (limit: Holdings, unannounced: Holdings)] = [:]
    private var due: Set<String> = []
    private var running: Set<String> = []

    mutating func setLimits(_ limits: PlanLimits, of project: String) {
        let unlimited = Holdings(leaderboards: .max, entries: .max, storedBytes: .max)
        var limit = unlimited
        limit.leaderboards = limits.leaderboardsMax ?? .max
        if !limits.isSoft {
            (limit.entries, limit.storedBytes) = (limits.entriesMax ?? .max, limits.storedBytesMax ?? .max)
        }
        projects[project] = limit == unlimited ? nil : (limit, projects[project]?.unannounced ?? Holdings())
    }

    /// Returns true if an announcement has become due.
    ///
    /// - Parameter used: in the whole cluster, with this growth
    mutating func note(_ growth: Holdings, of project: String, used: Holdings) -> Bool {
        guard peerCount > 0, let index = projects.index(forKey: project) else { return false }
        let unannounced = projects.values[index].unannounced.combined(with: growth) { max(0, $0 + $1) }
        projects.values[index].unannounced = unannounced
        let excess = unannounced.combined(with: projects.values[index].limit.subtracting(used)) { added, left in
            // A quota that is full without this growth needs no announcement.
            left > -added && added * peerCount >= left ? added : 0
        }
        return excess != Holdings() && due.insert(project).inserted
    }

    func limit(of project: String) -> Holdings { projects[project]?.limit ?? Holdings() }

    func holdsBack(_ project: String) -> Bool { due.contains(project) || running.contains(project) }

    /// Returns the projects to announce.
    mutating func begin() -> Set<String> {
        running = exchange(&due, with: [])
        for project in running { projects[project]?.unannounced = Holdings() }
        return running
    }

    /// Returns whether another one is due.
    mutating func end() -> Bool {
        running = []
        return !due.isEmpty
    }
}
