package import ControlPlane
import Formats
package import Leaderboards
import UseCases

/// A change of a key. Nil leaves a field as it is.
package struct KeyEdit: Sendable {
    package var name: String?
    package var grant: KeyGrant?
    /// `.some(nil)` removes the key's own rate.
    package var rate: Rate??
    package var expiresAt: Timestamp??

    package init() {}
}

/// The random parts of a new key, made before the decision.
struct KeyMaterial {
    var id: KeyID
    var key: APIKey
    var digest: KeyDigest
}

extension KeyRecord {
    /// - Parameter existing: the project's keys; may be empty if the quota doesn't limit them
    static func create(
        _ record: KeyRecord, in project: Project, of tenant: Tenant, existing: [KeyRecord], quota: Quota,
        at now: Timestamp
    ) throws(AdminProblem) -> Change<KeyRecord> {
        try tenant.checkNotDeleted()
        try project.checkNotDeleted()
        try checkFuture(record.expiresAt, after: now)
        var writes: [ControlWrite] = [.insert(.key(record))]
        if let allowed = quota.keys {
            let count = existing.count { $0.isValid(at: now) && $0.replacedBy == nil }
            try checkRoom(count, below: allowed, "keys for each project", plan: tenant.plan)
            // Replacing the project makes one of two simultaneous requests fail, so that they can't both take the last
            // place.
            writes.append(.replace(.project(project)))
        }
        return Change("key.create", record, of: project.tenant, writes: writes, detail: record.summary)
    }

    func edited(_ edit: KeyEdit, in project: Project, at now: Timestamp) throws(AdminProblem) -> Change<KeyRecord> {
        try project.checkNotDeleted()
        try checkValid(at: now)
        var record = self
        if let name = edit.name { record.name = name }
        if let grant = edit.grant { record.grant = grant }
        guard record.grant.scopes.contains(.publishable) == grant.scopes.contains(.publishable) else {
            throw AdminProblem(field: "scopes", "A key can't change between publishable and secret. Create another.")
        }
        if let rate = edit.rate { record.rate = rate }
        if let expiresAt = edit.expiresAt {
            try checkFuture(expiresAt, after: now)
            record.expiresAt = expiresAt
        }
        return changed("key.change", of: project.tenant, detail: "\(summary) → \(record.summary)") { $0 = record }
    }

    /// Makes a new key with the same name and rights. This one stays valid for `overlapSeconds`.
    ///
    /// The quota doesn't apply, since it must always be possible to replace a key. If the key expires, the new one has
    /// the same lifetime.
    func rotated(
        to material: KeyMaterial, overlapSeconds: Int64, in project: Project, at now: Timestamp
    ) throws(AdminProblem) -> Change<KeyRecord> {
        try project.checkNotDeleted()
        try checkValid(at: now)
        let record = KeyRecord(
            id: material.id, project: self.project, name: name, digest: material.digest, hint: material.key.hint,
            grant: grant, rate: rate, createdAt: now, expiresAt: successorExpiry(at: now))
        let old = replaced(by: material.id, overlapSeconds: overlapSeconds, at: now)
        var change = Change(
            "key.rotate", record, of: project.tenant, writes: [.insert(.key(record)), .replace(.key(old))],
            detail: "\(id) → \(record.id), the old one until \(old.expiresAt!)")
        change.target = id.text
        return change
    }

    /// Revokes the key, immediately and permanently.
    func revoked(in project: Project, at now: Timestamp) -> Change<KeyRecord> {
        changed("key.revoke", of: project.tenant, detail: "'\(name)'") { $0.revokedAt = revokedAt ?? now }
    }

    private func checkValid(at now: Timestamp) throws(AdminProblem) {
        if let revokedAt { throw AdminProblem(.keyEnded, "Key \(id) was revoked at \(revokedAt).") }
        if !isValid(at: now) { throw AdminProblem(.keyEnded, "Key \(id) expired at \(expiresAt!).") }
        if let replacedBy { throw AdminProblem(.keyEnded, "Key \(id) was already replaced by \(replacedBy).") }
    }

    private var summary: String {
        var parts = ["'\(name)'", "scopes \(grant.scopes.names.joined(separator: "+"))"]
        if let leaderboards = grant.leaderboards { parts.append("leaderboards \(leaderboards.joined(separator: " "))") }
        if let rate { parts.append("rate \(rate.text)") }
        if let expiresAt { parts.append("until \(expiresAt)") }
        return parts.joined(separator: ", ")
    }
}

extension Rate {
    /// `100/1s, burst 200`.
    var text: String { "\(requests)/\(seconds)s, burst \(burst)" }
}
