internal import Admission
package import ControlPlane
package import Leaderboards
internal import Synchronization

// The plans and settings of projects, from memory.
extension AccessDirectory {
    /// The quota of a project's plan; nil for an unknown project.
    package func quota(of project: ProjectID) -> Quota? { self.project(project)?.quota }

    /// Whether a project's game goes on beyond its limits, and the requests that it has had in this month.
    package func leeway(of id: ProjectID) -> (letsPlay: Bool, requests: Int64) {
        project(id).map { ($0.letsPlay, $0.state.month.count(at: clock.now())) } ?? (false, 0)
    }

    package func creationTime(of id: ProjectID) -> Timestamp? { project(id)?.project.createdAt }

    package func isDeleted(_ id: ProjectID) -> Bool { project(id)?.project.isDeleted ?? false }

    /// Nil if it is unknown or closed.
    package func openProject(_ id: String) -> Project? {
        ProjectID(id).flatMap { project($0) }.flatMap { $0.standing == .closed ? nil : $0.project }
    }

    /// All projects, deleted ones too.
    package var customers: [(tenant: Tenant, project: Project, quota: Quota)] {
        projects.compactMap { access in access.tenant.map { ($0, access.project, access.quota) } }
    }

    /// Which events of a project are kept. Those of an unknown one are kept like any other's.
    package func historyChoice(of project: ProjectID) -> HistoryChoice {
        self.project(project)?.project.settings.history ?? .changes
    }

    package func historyChangedAt(of project: ProjectID) -> Timestamp? {
        self.project(project)?.project.settings.historyChangedAt.map(Timestamp.init(milliseconds:))
    }

    package func timeZone(of project: String) -> TimeZoneRules {
        ProjectID(project).flatMap { self.project($0) }?.zone ?? .utc
    }

    /// Whether a leaderboard has a public page.
    package func publishes(_ id: String, in project: ProjectID) -> Bool {
        self.project(project)?.project.settings.publicBoards.contains { $0.leaderboard == id } ?? false
    }

    /// The leaderboard that everybody may look at under a slug, and its project.
    package func publicBoard(_ slug: String) -> (project: Project, board: PublicBoard)? {
        let generation = generation
        return publicBoards.withLock { known in
            if known.generation != generation { known = (generation, boardsBySlug()) }
            return known.boards[slug]
        }
    }

    private func boardsBySlug() -> [String: (project: Project, board: PublicBoard)] {
        var boards: [String: (project: Project, board: PublicBoard)] = [:]
        // If two projects have taken a slug at the same moment, the older project has it.
        for access in projects.sorted(by: { $0.project.createdAt < $1.project.createdAt }) where access.denial == nil {
            for board in access.project.settings.publicBoards where boards[board.slug] == nil {
                boards[board.slug] = (access.project, board)
            }
        }
        return boards
    }

    /// The endpoints of all projects that aren't closed.
    package var endpoints: [String: [WebhookEndpoint]] {
        let generation = generation
        return knownEndpoints.withLock { known in
            if known.generation != generation {
                known = (generation, [:])
                for access in projects where access.standing != .closed && !access.project.settings.endpoints.isEmpty {
                    known.endpoints[access.project.id.text] = access.project.settings.endpoints
                }
            }
            return known.endpoints
        }
    }

    /// The origins whose web pages may read responses; none for an unknown project.
    package func corsOrigins(of project: ProjectID) -> [String] {
        self.project(project)?.project.settings.corsOrigins ?? []
    }

    /// Whether any project allows pages of an origin to read responses.
    ///
    /// Browsers ask before they send the key. Since anyone can ask, the origins of all projects are collected once for
    /// each change and not for each request.
    package func isKnownOrigin(_ origin: String) -> Bool {
        let generation = generation
        let origins = knownOrigins.withLock { known -> Set<String> in
            if known.generation != generation {
                known = (generation, Set(projects.flatMap(\.project.settings.corsOrigins)))
            }
            return known.origins
        }
        return OriginPatterns.allow(origin) { origins.contains($0) }
    }
}

extension Gatekeeper {
    package func keepsEvents(of project: ProjectID) -> Bool { directory.historyChoice(of: project) != .nothing }
}
