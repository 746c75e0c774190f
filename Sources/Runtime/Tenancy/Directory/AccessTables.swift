internal import Admission
internal import ControlPlane
internal import Leaderboards

/// All records that access control needs, as read from the database.
///
/// Invariant: each `ProjectAccess` and `KeyAccess` matches the current records. A change of a plan updates the projects
/// of its tenants, one of a tenant its projects, and one of a project its keys.
struct AccessTables: Sendable {
    private(set) var projects: [ProjectID: ProjectAccess] = [:]
    private(set) var keys: [KeyDigest: KeyAccess] = [:]
    private(set) var tenants: [TenantID: Tenant] = [:]
    let served = ServedProjects()

    /// The built-in plans are there from the start.
    private var plans = Dictionary(uniqueKeysWithValues: [Plan.unlimited, .free, .studio].map { ($0.id, $0) })
    /// The keys that were revoked or have expired in the last day. A standby may not know that yet.
    private var endedKeys: [KeyID: KeyRecord] = [:]
    private var sweptDay = 0
    private var editionCount: Int64 = 0
    private var digests: [KeyID: KeyDigest] = [:]
    /// Records of keys that were read before their project.
    private var orphans: [ProjectID: [KeyID: KeyRecord]] = [:]
    private var tenantsOfPlan: [PlanID: Set<TenantID>] = [:]
    private var projectsOfTenant: [TenantID: Set<ProjectID>] = [:]
    private var sortedProjects: [ProjectID] = []
    private var keysOfProject: [ProjectID: Set<KeyID>] = [:]

    /// Identifies the installation, since tenants are never removed and its first start creates this one.
    var firstTenant: Tenant? {
        tenants[TenantID(unchecked: "default")] ?? tenants.values.min { ($0.createdAt, $0.id) < ($1.createdAt, $1.id) }
    }

    func quota(ofTenant id: TenantID) -> Quota { (tenants[id].flatMap { plans[$0.plan] } ?? .free).quota }

    func firstProjects(of tenant: TenantID?, count: Int) -> [Project] {
        let ids = tenant.map { (projectsOfTenant[$0] ?? []).sorted() } ?? sortedProjects
        return Array(ids.lazy.compactMap { projects[$0]?.project }.filter { !$0.isDeleted }.prefix(count))
    }

    /// The valid keys, and those that ended in the last day.
    var keyRecords: [KeyRecord] { keys.values.map(\.record) + Array(endedKeys.values) }

    /// Drops the tenants, projects and keys that aren't among the records. The others keep their counters.
    mutating func replace(with records: [ControlRecord], at now: Timestamp) {
        let kept = Set(records.map(\.identity))
        for key in keys.values where !kept.contains(.init(.key, key.record.id.text)) { forget(key.record) }
        projects = projects.filter { kept.contains(.init(.project, $0.key.text)) }
        (tenants, tenantsOfPlan, projectsOfTenant, orphans) = ([:], [:], [:], [:])
        for record in records { apply(record, at: now) }
    }

    mutating func apply(_ record: ControlRecord, at now: Timestamp) {
        switch record {
        case .plan(let plan):
            plans[plan.id] = plan
            for tenant in tenantsOfPlan[plan.id] ?? [] { resolveProjects(of: tenant, now) }
        case .tenant(let tenant):
            if let old = tenants[tenant.id], old.plan != tenant.plan { tenantsOfPlan[old.plan]?.remove(tenant.id) }
            tenants[tenant.id] = tenant
            tenantsOfPlan[tenant.plan, default: []].insert(tenant.id)
            resolveProjects(of: tenant.id, now)
        case .project(let project):
            projectsOfTenant[project.tenant, default: []].insert(project.id)
            let index = sortedProjects.partitioningIndex { $0 >= project.id }
            if sortedProjects[index...].first != project.id { sortedProjects.insert(project.id, at: index) }
            resolve(project, now)
        case .key(let key):
            endedKeys[key.id] = key.isValid(at: now) || key.recentEnd(at: now) == nil ? nil : key
            apply(key, now)
        // Only the admin API needs them, and reads them itself.
        case .member, .token, .order:
            break
        }
    }

    mutating func forgetLongEndedKeys(at now: Timestamp) {
        endedKeys = endedKeys.filter { $0.value.recentEnd(at: now) != nil }
        // A key expires without a change of its record.
        guard exchange(&sweptDay, with: now.day) != now.day else { return }
        for key in keys.values where !key.isValid(at: now) && key.record.recentEnd(at: now) == nil {
            forget(key.record)
        }
    }

    private mutating func resolveProjects(of tenant: TenantID, _ now: Timestamp) {
        for id in projectsOfTenant[tenant] ?? [] {
            if let access = projects[id] { resolve(access.project, now) }
        }
    }

    private mutating func resolve(_ project: Project, _ now: Timestamp) {
        let tenant = tenants[project.tenant]
        let state = projects[project.id]?.state ?? ProjectState(project.id, listedIn: served)
        editionCount += 1
        let edition = projects[project.id].flatMap { $0.project == project ? $0.edition : nil } ?? editionCount
        // An unknown plan must not remove all limits.
        let access = ProjectAccess(
            project, edition: edition, of: tenant, on: tenant.flatMap { plans[$0.plan] } ?? .free, state: state)
        projects[project.id] = access
        for id in keysOfProject[project.id] ?? [] {
            guard let digest = digests[id], let key = keys[digest] else { continue }
            keys[digest] = KeyAccess(key.record, of: access, identity: key.identity, use: key.use)
        }
        for key in (orphans.removeValue(forKey: project.id) ?? [:]).values { apply(key, now) }
    }

    private mutating func apply(_ key: KeyRecord, _ now: Timestamp) {
        guard let project = projects[key.project] else {
            orphans[key.project, default: [:]][key.id] = key
            return
        }
        var use = KeyUse()
        if let digest = digests[key.id], let known = keys[digest] {
            use = known.use
            if digest != key.digest { keys[digest] = nil }
        }
        // Expired and revoked keys are removed, so the tables don't grow for ever. An unknown key is refused as well.
        guard key.isValid(at: now) else {
            forget(key)
            return
        }
        digests[key.id] = key.digest
        keysOfProject[key.project, default: []].insert(key.id)
        keys[key.digest] = KeyAccess(key, of: project, identity: LimitHasher().identity(.key, key.id.text), use: use)
    }

    private mutating func forget(_ key: KeyRecord) {
        if let digest = digests.removeValue(forKey: key.id) { keys[digest] = nil }
        keysOfProject[key.project]?.remove(key.id)
    }
}
