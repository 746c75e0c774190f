internal import ControlPlane
internal import Leaderboards

/// What a node knew and the control database no longer has, as after a failover to a lagging standby.
///
/// The database may also have changes that the node hasn't seen. These aren't losses.
struct LostChanges {
    /// The highest version of a record that is missing or has gone back. Nil if there is none.
    private(set) var revision: Int64?
    /// The keys that would work again, with the time at which they ended.
    private(set) var revivedKeys: [KeyID: Timestamp] = [:]
    /// For the operator, who decides what to repeat.
    private(set) var warnings: [String] = []

    init(from known: AccessTables, to records: [ControlRecord], at now: Timestamp) {
        var keys = Dictionary(known.keyRecords.map { ($0.id, $0) }) { first, _ in first }
        var projects = known.projects.mapValues(\.project)
        var tenants = known.tenants
        var deleted = Set(projects.values.filter(\.isDeleted).map(\.id))
        for record in records {
            switch record {
            case .key(let key):
                if let old = keys.removeValue(forKey: key.id) { compare(old, with: key, at: now) }
            case .project(let project):
                if project.isDeleted { deleted.insert(project.id) }
                if let old = projects.removeValue(forKey: project.id) { compare(old, with: project) }
            case .tenant(let tenant):
                if let old = tenants.removeValue(forKey: tenant.id) { compare(old, with: tenant) }
            case .plan, .member, .token, .order:
                break
            }
        }
        // The keys of purged projects are removed on purpose.
        for key in keys.values where !deleted.contains(key.project) { lose(key.version) }
        for tenant in tenants.values { lose(tenant.version) }
        for project in projects.values {
            lose(project.version)
            warnings.append("project \(project.id) of tenant \(project.tenant) has vanished, but its data remains")
        }
    }

    private mutating func compare(_ old: KeyRecord, with key: KeyRecord, at now: Timestamp) {
        if key.version < old.version { lose(old.version) }
        guard key.revokedAt == nil else { return }
        // Someone may have postponed an expiry since, unless it is that of a rotation.
        let hasLostExpiry = key.isValid(at: now) && (old.replacedBy != nil || key.version < old.version)
        if let end = old.recentEnd(at: now), old.revokedAt != nil || hasLostExpiry {
            lose(old.version)
            revivedKeys[key.id] = end
            return
        }
        guard key.isValid(at: now) else { return }
        if !old.grant.covers(key.grant) {
            warnings.append("key \(key.id) of project \(key.project) has more scopes or leaderboards than before")
        }
        if let expiry = old.expiresAt, key.expiresAt.map({ $0 > expiry }) ?? true {
            warnings.append("key \(key.id) of project \(key.project) no longer expires at \(expiry)")
        }
    }

    private mutating func compare(_ old: Project, with project: Project) {
        if project.version < old.version { lose(old.version) }
        if old.isDeleted, !project.isDeleted { warnings.append("project \(project.id) is no longer deleted") }
    }

    private mutating func compare(_ old: Tenant, with tenant: Tenant) {
        if tenant.version < old.version { lose(old.version) }
        if old.status != .active, tenant.status != old.status, tenant.status != .deleted {
            warnings.append("tenant \(tenant.id) is no longer \(old.status.rawValue)")
        }
    }

    private mutating func lose(_ version: Int64) { revision = max(revision ?? version, version) }
}

extension KeyRecord {
    /// When the key was revoked or expired, if that is less than a day ago.
    func recentEnd(at now: Timestamp) -> Timestamp? {
        guard let end = revokedAt ?? expiresAt, revokedAt != nil || end <= now else { return nil }
        return now < end.advanced(by: .seconds(86_400)) ? end : nil
    }
}

extension KeyGrant {
    fileprivate func covers(_ other: KeyGrant) -> Bool {
        guard scopes.isSuperset(of: other.scopes) else { return false }
        guard let patterns = other.leaderboards else { return leaderboards == nil }
        return patterns.allSatisfy { includes(leaderboard: $0) }
    }
}
