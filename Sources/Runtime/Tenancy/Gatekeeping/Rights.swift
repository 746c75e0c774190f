internal import ControlPlane

/// What the callers with one key, or a project's players of one kind, have in common. See `Caller` for the fields.
final class Rights: Sendable {
    let tenant: TenantID
    let project: ProjectID
    let key: KeyID?
    let keyTraffic: TrafficCounter?
    let scopes: Scopes
    let offlineSecondsMax: Int?
    let hasFairShares: Bool
    let mustSign: Bool
    let isForTests: Bool
    let allowsScripts: Bool
    let filter: ProjectFilter?
    let state: ProjectState
    /// Leaderboards that don't accept scores from these callers.
    let authoritative: LeaderboardFilter

    enum Holder {
        case key(KeyRecord, TrafficCounter, allowsScripts: Bool)
        /// With nil for the default.
        case players(offlineSecondsMax: Int?)
    }

    init(of holder: Holder, in project: Project, filter: ProjectFilter?, state: ProjectState) {
        tenant = project.tenant
        self.project = project.id
        self.filter = filter
        self.state = state
        hasFairShares = project.settings.hasFairShares
        mustSign = project.settings.submitSecret != nil
        switch holder {
        case .key(let record, let traffic, let allowsScripts):
            key = record.id
            keyTraffic = traffic
            scopes = record.grant.scopes
            offlineSecondsMax = nil
            isForTests = project.environment == .test
            self.allowsScripts = allowsScripts
            authoritative = LeaderboardFilter([])
        case .players(let seconds):
            key = nil
            keyTraffic = nil
            scopes = [.read, .write]
            offlineSecondsMax = seconds ?? PlayerTokenSettings.offlineSecondsDefault
            isForTests = false
            allowsScripts = false
            authoritative = LeaderboardFilter(project.settings.authoritativeLeaderboards)
        }
    }
}
