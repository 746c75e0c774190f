internal import ControlPlane
internal import Leaderboards
internal import Logging
internal import Synchronization

// Reading a database that may not be the one that was read before.
extension AccessDirectory {
    /// A commit of the database.
    struct Position: Sendable {
        var revision: Int64 = 0
        var stamp: CommitStamp? = .start
    }

    /// The changes up to the newest commit. Nil if the database doesn't have the commit at `start`.
    func records(after start: Position) async throws(ControlError) -> (records: [ControlRecord], end: Position)? {
        var (records, position) = ([ControlRecord](), start)
        while true {
            let changes = try await store.changes(after: position.revision, limit: configuration.changeCountMax)
            guard changes.previousStamp == position.stamp else { return nil }
            records += changes.records
            position = Position(revision: changes.revision, stamp: changes.stamp)
            if !changes.hasMore { return (records, position) }
        }
    }

    /// Throws unless the database is that of the installation whose records `known` has.
    func allRecords(replacing known: AccessTables) async throws(ControlError) -> (
        records: [ControlRecord], end: Position
    ) {
        let first = known.firstTenant
        // Saves reading all of a foreign database at each poll.
        if let first { try checkInstallation(first, is: try await store.tenant(first.id)) }
        guard let (stored, end) = try await self.records(after: Position()) else {
            throw .unavailable("the control database lost changes while it was read")
        }
        var records = stored
        if let first {
            var found: Tenant?
            for case .tenant(let tenant) in records where tenant.id == first.id { found = tenant }
            try checkInstallation(first, is: found)
        }
        isForeign.store(false, ordering: .relaxed)
        let lost = LostChanges(from: known, to: records, at: clock.now())
        if let revision = lost.revision { noteLoss(upTo: revision) }
        for index in records.indices {
            guard case .key(let key) = records[index], let time = lost.revivedKeys[key.id] else { continue }
            records[index] = .key(try await revokeAgain(key, asOf: time))
        }
        if hasNotedLoss.exchange(false, ordering: .relaxed) {
            for warning in lost.warnings { logger.warning("since the control database lost changes, \(warning)") }
        }
        return (records, end)
    }

    /// Logs once for each loss.
    func noteLoss(upTo revision: Int64) {
        if hasNotedLoss.exchange(true, ordering: .relaxed) { return }
        let known = projects.flatMap(\.project.settings.endpoints)
        unreportedLoss.withLock { $0 = $0 ?? known }
        logger.warning(
            "the control database has lost changes up to revision \(revision), as after a failover or restore; reading it again"
        )
    }

    private func checkInstallation(_ known: Tenant, is stored: Tenant?) throws(ControlError) {
        if stored?.createdAt == known.createdAt { return }
        let reason = "the control database is empty or belongs to another installation"
        if !isForeign.exchange(true, ordering: .relaxed) {
            logger.error("\(reason); this node keeps the keys that it knows")
        }
        throw .unavailable(reason)
    }

    /// A key that this node has refused must not work again because the database has lost its revocation or expiry.
    private func revokeAgain(_ key: KeyRecord, asOf time: Timestamp) async throws(ControlError) -> KeyRecord {
        var key = key
        key.revokedAt = time
        let note = AuditNote(
            actor: "laureld", action: "key.revoke", target: key.id.text,
            tenant: try await store.project(key.project)?.tenant,
            detail: "'\(key.name)', again: the database had lost its revocation or expiry")
        do throws(ControlError) {
            key.version = try await store.commit([.replace(.key(key))], note, at: clock.now())
        } catch {
            // Another node was faster.
            guard case .conflict = error, let stored = try await store.key(key.id), stored.revokedAt != nil else {
                throw error
            }
            return stored
        }
        logger.warning(
            "the control database had lost the revocation or expiry of key \(key.id.text), which is revoked again")
        return key
    }
}
