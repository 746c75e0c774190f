internal import ControlPlane

/// What the callers with one key, or a project's players of one kind, have in common. See `Caller` for the fields.
final class Rights: Sendable {
    let tenant: TenantID
    let project: ProjectID
    let key: KeyID?
    let member: MemberID?
    let keyTraffic: TrafficCounter?
    let scopes: Scopes
    let offlineSecondsMax: Int?
    let mustSign: Bool
    let hasShares: Bool
    let isForTests: Bool
    let allowsScripts: Bool
    let filter: ProjectFilter?
    let state: ProjectState
    /// Leaderboards that don't accept scores from these callers.
    let authoritative: LeaderboardFilter

    enum Holder {
        case key(KeyRecord, TrafficCounter, allowsScripts: Bool)
        case member(MemberID, Scopes)
        /// With nil for the default.
        case players(offlineSecondsMax: Int?)
    }

    init(of holder: Holder, in project: Project, filter: ProjectFilter?, state: ProjectState) {
        tenant = project.tenant
        self.project = project.id
        self.filter = filter
        self.state = state
        mustSign = project.settings.submitSecret != nil
        switch holder {
        case .key(let record, let traffic, let allowsScripts):
            (key, member) = (record.id, nil)
            keyTraffic = traffic
            scopes = record.grant.scopes
            hasShares = project.settings.hasFairShares && record.grant.scopes.contains(.publishable)
            offlineSecondsMax = nil
            isForTests = project.environment == .test
            self.allowsScripts = allowsScripts
            authoritative = LeaderboardFilter([])
        case .member(let id, let granted):
            (key, member) = (nil, id)
            keyTraffic = nil
            scopes = granted
            hasShares = false
            offlineSecondsMax = nil
            isForTests = project.environment == .test
            allowsScripts = false
            authoritative = LeaderboardFilter([])
        case .players(let seconds):
            (key, member) = (nil, nil)
            keyTraffic = nil
            scopes = [.read, .write]
            hasShares = project.settings.hasFairShares
            offlineSecondsMax = seconds ?? PlayerTokenSettings.offlineSecondsDefault
            isForTests = false
            allowsScripts = false
            authoritative = LeaderboardFilter(project.settings.authoritativeLeaderboards)
        }
    }
}
