package import ControlPlane
import Leaderboards
import Tenancy

/// The plans, tenant, project and admin key that a node's first start adds to the control database.
package enum DefaultRecords {
    /// Adds the records that make a new node usable. Several nodes may do so at the same time.
    package static func create(in store: any ControlStore) async throws {
        let now = AccessClock.system.now()
        let tenant = Tenant(id: Self.tenant, name: "Default", plan: Plan.unlimited.id, createdAt: now)
        let project = Project(id: Self.project, tenant: tenant.id, name: "Default", settings: .initial, createdAt: now)
        for var plan in [Plan.free, .studio, .unlimited] where try await store.plan(plan.id) == nil {
            // Nobody pays for what exceeds the free plan.
            if plan.id != Plan.free.id { plan.quota.isSoft = true }
            if plan.id == Plan.studio.id { plan.quota.historyBytes = 100 << 30 }
            try await insert(.plan(plan), plan.id.text, in: store, now)
        }
        if try await store.tenant(tenant.id) == nil {
            try await insert(.tenant(tenant), tenant.id.text, in: store, now)
        }
        if try await store.project(project.id) == nil {
            try await insert(.project(project), project.id.text, in: store, now)
        }
    }

    package static func add(_ key: APIKey, _ digest: KeyDigest, to store: any ControlStore) async throws {
        let now = AccessClock.system.now()
        let record = KeyRecord(
            id: KeyID(random: (0..<10).map { _ in UInt8.random(in: 0...255) }), project: project,
            name: keyName, digest: digest, hint: key.hint, grant: KeyGrant(scopes: .all), createdAt: now)
        try await insert(.key(record), record.id.text, in: store, now)
    }

    private static func insert(
        _ record: ControlRecord, _ target: String, in store: any ControlStore, _ now: Timestamp
    ) async throws {
        let note = AuditNote(
            actor: "laureld", action: "\(record.identity.kind.rawValue).create", target: target,
            tenant: record.identity.kind == .plan ? nil : tenant, detail: "made at the start of a node")
        do throws(ControlError) {
            try await store.commit([.insert(record)], note, at: now)
        } catch {
            // Another node has added it in the meantime.
            guard case .exists = error else { throw error }
        }
    }

    /// The records of the admin key, under any pepper.
    package static func records(like key: APIKey, _ pepper: KeyPepper, in store: any ControlStore) async throws
        -> [KeyRecord]
    {
        let digests = pepper.storedDigests(of: key.text)
        var found: [KeyRecord] = []
        var last: KeyID?
        while true {
            let page = try await store.keys(of: project, after: last, limit: 1000)
            found += page.filter { digests.contains($0.digest) || ($0.name == keyName && $0.hint == key.hint) }
            guard page.count == 1000 else { return found }
            last = page.last?.id
        }
    }

    private static let keyName = "admin.key"
    private static let tenant = TenantID(unchecked: "default")
    private static let project = ProjectID(unchecked: "default")
}
