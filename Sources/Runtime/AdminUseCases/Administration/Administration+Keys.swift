package import ControlPlane
package import Leaderboards
package import UseCases

/// A new key. Unless it is publishable, this is the only time that anyone sees it.
package struct FreshKey: Sendable {
    package var record: KeyRecord
    package var key: APIKey
}

extension Administration {
    package func createKey(
        name: String, grant: KeyGrant, rate: Rate? = nil, expiresAt: Timestamp? = nil, in project: ProjectID,
        _ call: AdminCall
    ) async throws -> FreshKey {
        let environment = try await reading { try await existingProject(project, call).environment }
        let material = newMaterial(environment, grant)
        let record = try await carryOut(call) { now in
            let owner = try await existingProject(project, call)
            try call.administrator.check(.manage, in: owner.tenant)
            let tenant = try await existingTenant(owner.tenant, call)
            let quota = try await existingPlan(tenant.plan).quota
            try await requireNoExcess(in: owner, quota)
            let record = KeyRecord(
                id: material.id, project: project, name: name, digest: material.digest, hint: material.key.hint,
                grant: grant, rate: rate, createdAt: now, expiresAt: expiresAt)
            return try KeyRecord.create(
                record, in: owner, of: tenant,
                existing: quota.keys == nil ? [] : try await allKeys(of: project), quota: quota, at: now)
        }
        return FreshKey(record: record, key: material.key)
    }

    /// The old key stays valid for `overlapSeconds`, which leaves time to deploy the new one.
    package func rotateKey(_ id: KeyID, overlapSeconds: Int64, _ call: AdminCall) async throws -> FreshKey {
        let old = try await reading { try await existingKey(id, call) }
        let material = newMaterial(old.1.environment, old.0.grant)
        let record = try await changeKey(id, call) { key, project, now in
            let change = try key.rotated(to: material, overlapSeconds: overlapSeconds, in: project, at: now)
            if overlapSeconds > 0 {
                try KeyRecord.checkOverlap(among: await allKeys(of: project.id), at: now, or: .tooManyKeys)
            }
            return change
        }
        return FreshKey(record: record, key: material.key)
    }

    package func revokeKey(_ id: KeyID, _ call: AdminCall) async throws -> KeyRecord {
        try await changeKey(id, call) { key, project, now in key.revoked(in: project, at: now) }
    }

    package func editKey(_ id: KeyID, _ edit: KeyEdit, _ call: AdminCall) async throws -> KeyRecord {
        try await changeKey(id, call) { key, project, now in try key.edited(edit, in: project, at: now) }
    }

    /// Keys with the time of their last use. Those that are no longer valid are included only on request.
    package func keys(
        of project: ProjectID, withEnded: Bool = false, after id: KeyID? = nil, limit: Int, _ call: AdminCall
    ) async throws -> AdminPage<UsedKey> {
        try await reading {
            try call.administrator.check(.look, in: try await existingProject(project, call).tenant)
            let now = clock()
            let page = AdminPage(try await store.keys(of: project, after: id, limit: limit), limit: limit) {
                withEnded || $0.isValid(at: now)
            }
            let uses = try await store.lastUse(of: page.items.map(\.id))
            return AdminPage(items: page.items.map { UsedKey(record: $0, lastUsedAt: uses[$0.id]) }, next: page.next)
        }
    }

    package func key(_ id: KeyID, _ call: AdminCall) async throws -> UsedKey {
        try await reading {
            let (key, project) = try await existingKey(id, call)
            try call.administrator.check(.look, in: project.tenant)
            return UsedKey(record: key, lastUsedAt: try await store.lastUse(of: [id])[id])
        }
    }

    /// The oldest publishable key that covers the leaderboard and can be shown again.
    package func publishableKey(of project: ProjectID, for leaderboard: String, _ call: AdminCall) async throws
        -> APIKey?
    {
        try await reading {
            // The key lets its holder submit scores as a guest, which a viewer may not.
            try call.administrator.check(.configure, in: try await existingProject(project, call).tenant)
            let usable = try await allKeys(of: project).filter {
                $0.isValid(at: clock()) && $0.replacedBy == nil && $0.grant.includes(leaderboard: leaderboard)
            }
            return usable.sorted { $0.createdAt < $1.createdAt }.compactMap { record in
                derivedKeys(record.id).first { record.digest == pepper.digest(of: $0.text) }
            }.first
        }
    }

    private func changeKey(
        _ id: KeyID, _ call: AdminCall, _ decide: (KeyRecord, Project, Timestamp) async throws -> Change<KeyRecord>
    ) async throws -> KeyRecord {
        try await carryOut(call) { now in
            let (key, project) = try await existingKey(id, call)
            try call.administrator.check(.manage, in: project.tenant)
            try key.check(call.version)
            return try await decide(key, project, now)
        }
    }

    func newMaterial(_ environment: Project.Environment, _ grant: KeyGrant) -> KeyMaterial {
        let secret = APIKey(random: random(APIKey.seedByteCount), environment: environment)
        let id: KeyID = newID()
        let key = grant.scopes.contains(.publishable) ? derivedKeys(id)[0] : secret
        return KeyMaterial(id: id, key: key, digest: pepper.digest(of: key.text))
    }

    /// A publishable key follows from its id and the pepper, so that it can be shown again without being stored.
    private func derivedKeys(_ id: KeyID) -> [APIKey] {
        pepper.storedDigests(of: "publishable key \(id)").map {
            APIKey(random: Array($0.bytes.prefix(APIKey.seedByteCount)), isPublishable: true)
        }
    }

    func allKeys(of project: ProjectID) async throws -> [KeyRecord] {
        try await all(\.id) { try await store.keys(of: project, after: $0, limit: $1) }
    }
}

/// A key, and the time of its last use.
package struct UsedKey: Sendable {
    package var record: KeyRecord
    package var lastUsedAt: Timestamp?
}
