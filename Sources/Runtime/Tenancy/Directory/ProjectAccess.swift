internal import Admission
internal import ControlPlane
internal import Leaderboards

/// The access rules of a project, computed once for each change.
final class ProjectAccess: Sendable {
    let project: Project
    /// Differs after each change of `project`. Its version may not, since a failover can reuse revisions.
    let edition: Int64
    let standing: Standing
    let addresses: AddressRules
    let projectLimit: RateLimit?
    /// Set if the project has fair shares and a rate. `projectLimit` then applies to secret keys only.
    let pool: DevicePool?
    /// Whether it has fair shares, and a rate or a monthly limit to share.
    let sharesRequests: Bool
    let keyLimit: RateLimit?
    let userLimit: RateLimit?
    let addressLimit: RateLimit?
    /// Nil if the tenant is unknown.
    let tenant: Tenant?
    let quota: Quota
    let letsPlay: Bool
    let zone: TimeZoneRules
    let issuers: TokenIssuers
    /// Of players with a token of `player_tokens`.
    let playerRights: Rights
    /// Of guests and logins.
    let accountRights: Rights
    /// Nil if the project doesn't use the request filter.
    let filter: ProjectFilter?
    /// The counters of the project, which live as long as the process.
    let state: ProjectState
    /// The invalid settings, for the log.
    let problems: [String]

    enum Standing: Sendable {
        case open
        case suspended
        /// The project or its tenant is deleted or unknown.
        case closed
    }

    init(_ project: Project, edition: Int64, of tenant: Tenant?, on plan: Plan, state: ProjectState) {
        let settings = project.settings
        self.project = project
        self.edition = edition
        self.state = state
        switch project.isDeleted ? nil : tenant?.status {
        case .active: standing = .open
        case .suspended: standing = .suspended
        case .deleted, nil: standing = .closed
        }
        addresses = AddressRules(settings)
        self.tenant = tenant
        quota = plan.quota
        letsPlay = plan.quota.letsPlay(project)
        zone = settings.zone
        projectLimit = (settings.rate?.lowered(to: quota.rate) ?? quota.rate)?.limit
        pool = settings.hasFairShares ? projectLimit.flatMap { DevicePool($0, of: project.id) } : nil
        sharesRequests = pool != nil || (settings.hasFairShares && plan.quota.requestsPerMonth != nil)
        keyLimit = settings.keyRate?.limit
        userLimit = settings.userRate?.limit
        addressLimit = settings.addressRate?.limit
        filter = ProjectFilter(settings.filter, of: project.id, counter: state.filtered)
        issuers = TokenIssuers(project)
        let offline = settings.playerTokens?.offlineSecondsMax
        playerRights = Rights(of: .players(offlineSecondsMax: offline), in: project, filter: filter, state: state)
        accountRights = Rights(
            of: .players(offlineSecondsMax: settings.sessions?.offlineSecondsMax ?? offline), in: project,
            filter: filter, state: state)
        problems = (addresses.problems + ProjectFilter.problems(of: settings.filter)).map {
            "project \(project.id): \($0)"
        }
    }

    var requestsPerMonth: Int64? { quota.requestsPerMonth }

    /// Whether any rate limit applies.
    var isLimited: Bool { projectLimit != nil || keyLimit != nil || userLimit != nil || addressLimit != nil }
}

/// The addresses that have access to a project. Invalid entries of an allow list are ignored; if no valid one is left,
/// nobody has access.
struct AddressRules: Sendable {
    private let list: AddressList?
    let isOpen: Bool
    let problems: [String]

    init(_ settings: ProjectSettings) {
        var problems: [String] = []
        func ranges(_ texts: [String]) -> [AddressRange] {
            texts.compactMap { text in
                do throws(AddressRangeProblem) {
                    return try AddressRange(text)
                } catch {
                    problems.append("'\(text)' \(error)")
                    return nil
                }
            }
        }
        let (allowed, denied) = (ranges(settings.allowedAddresses), ranges(settings.deniedAddresses))
        let admitsNobody = allowed.isEmpty && !settings.allowedAddresses.isEmpty
        do throws(AddressListProblem) {
            list = admitsNobody ? nil : try AddressList(allow: allowed, deny: denied)
        } catch {
            problems.append("addresses: \(error)")
            list = nil
        }
        isOpen = settings.allowedAddresses.isEmpty && settings.deniedAddresses.isEmpty
        self.problems = problems
    }

    func deny(_ address: IPAddress) -> Bool { list?.verdict(for: address) == .denied }

    /// A client without an address, such as one on a Unix socket, has access only if every address has.
    func admit(_ address: IPAddress?) -> Bool {
        if isOpen { return true }
        guard let list, let address else { return false }
        return list.verdict(for: address) == .admitted
    }
}
