package import Leaderboards
package import ShardModel

/// The serving shard's side of a partial restore (`docs/internals/backups.md`), whose client takes these `RestoreStep`s:
///
/// 1. It reads the project's erasures, and surveys the bans, strikes and claims of the copies that are served or deleted.
/// 2. In a shard of the backup (`RestoreSource`), a `Reconciliation` repeats all of these.
/// 3. It sends the result as a parcel.
/// 4. The commit checks that the survey still holds, moves the served leaderboard to the trash, and admits the parcel.
package struct PartialRestore {
    let shard: Shard

    private static let notePageByteCount = 256 << 10

    /// The pieces to load for a step.
    package func missing(for step: RestoreStep, of key: LeaderboardKey, at now: Timestamp) -> [MissingPiece] {
        switch step {
        case .listErasure, .readErasures, .readLastErasures, .lockErasures, .unlockErasures:
            return shard.erasureLog.missingErasures(of: key.project)
        case .survey(let batch): return missing(toSurvey: batch)
        case .readNotes(let deletedAt, _):
            guard let copy = copyKey(of: key, deletedAt: deletedAt), let piece = shard.missingWhole(copy) else {
                return []
            }
            return [piece]
        case .receive, .discard: return []
        case .stage: return shard.missingStore(of: key.project)
        case .commit(let commit):
            if case let pieces = missing(toSurvey: commit.batch), !pieces.isEmpty { return pieces }
            if commit.batch.isDefined { return shard.deleting.missing(toDelete: commit.batch.keys[0], at: now) }
            return commit.batch.keys.compactMap { shard.missingWhole($0) }
        }
    }

    /// The slow part of a commit, for another thread.
    package func unpacking(for commit: RestoreCommit) -> @Sendable () -> Result<RestoreParcel, LoadError> {
        guard let received = shard.moves.parcel, received.label == commit.label else {
            return { .failure(.contentDiffers("the parcel has expired, or another has taken its place")) }
        }
        return { [bytes = received.bytes, settings = shard.settings, limits = shard.limits] in
            Result { () throws(LoadError) -> RestoreParcel in
                let parcel = try RestoreParcel(bytes, settings: settings, limits: limits)
                guard parcel.matches(commit.batch) else { throw .contentDiffers("the parcel has other keys") }
                return parcel
            }
        }
    }

    /// Returns the step's encoded result. Throws `.busy` if another parcel, a lock or a transaction is in the way.
    ///
    /// - Parameter seed: a random number
    package func perform(
        _ step: RestoreStep, of key: LeaderboardKey, unpacked parcel: RestoreParcel?, seed: UInt64,
        into record: inout RecordBuilder
    ) throws(Refusal) -> [UInt8] {
        switch step {
        case .listErasure(let user, let kind):
            try shard.erasureLog.listErasure(of: user, kind, in: key.project, into: &record)
        case .readErasures(let first): return shard.erasureLog.erasures(of: key.project, from: first).encoded
        case .readLastErasures: return shard.erasureLog.lastErasures(of: key.project).encoded
        case .lockErasures(let count, let end):
            let isLocked = try shard.erasureLog.lockErasures(of: key.project, count: count, until: end, into: &record)
            return (isLocked ? RestoreOutcome.done(restored: []) : RestoreOutcome.newErasures).encoded
        case .unlockErasures(let end): shard.erasureLog.unlockErasures(of: key.project, lockedUntil: end, into: &record)
        case .survey(let batch): return survey(batch, at: record.time).encoded
        case .readNotes(let deletedAt, let first):
            guard let copy = copyKey(of: key, deletedAt: deletedAt), let number = shard.numbers[copy] else {
                throw .unknownLeaderboard
            }
            return notePage(of: shard.residentLeaderboard(number), from: first).encoded
        case .receive(let label, let offset, let bytes):
            let limit = shard.settings.records.commandByteCountMax
            guard bytes.count <= limit else { throw .limitReached(what: "bytes of a part of a parcel", limit: limit) }
            // No leaderboard changes its place, so the node has nothing to learn.
            let untold = shard.untoldMove
            defer { shard.untoldMove = untold }
            do { try shard.move(.receive(label, offset: offset, bytes: bytes), into: &record) } catch {
                throw .objection(.busy)
            }
        case .commit(let commit):
            guard let parcel else { throw .objection(.busy) }
            return try self.commit(commit, parcel, seed: seed, into: &record).encoded
        case .stage(let page): try stage(page, for: key, seed: seed, into: &record)
        case .discard(let label):
            if hasParcel(label, at: record.time) { log(RestoreOperation(label: label), nil, into: &record) }
        }
        return []
    }

    private func commit(
        _ commit: RestoreCommit, _ parcel: RestoreParcel, seed: UInt64, into record: inout RecordBuilder
    ) throws(Refusal) -> RestoreOutcome {
        let batch = commit.batch
        guard record.time < commit.deadline, hasParcel(commit.label, at: record.time),
            !batch.keys.contains(where: { shard.holds.bars($0) }),
            hasStagedFields(of: parcel, in: batch.keys[0].project, at: record.time)
        else { throw .objection(.busy) }
        try shard.requireRoomForLeaderboard(in: batch.keys[0].project)
        let present = survey(batch, at: record.time)
        guard present.isComplete, present.fingerprint == commit.fingerprint else { return .newCommitments }
        var uploads: [UploadOperation] = []
        if batch.isDefined {
            try shard.adoptions.reserveRoom(toTakeOver: batch.keys[0], &record)
            uploads = shard.uploads.operations(
                restoring: parcel.boards.uploads, of: batch.keys[0], from: batch.moment, at: record.time)
            try record.reserve(uploads.reduce(record.reservedByteCount) { $0 + $1.upload.utf8.count + 16 })
        }
        var operation = RestoreOperation(label: commit.label)
        let sets = Set(parcel.boards.leaderboards.filter(\.isPlainSet).map(\.key))
        let keys = batch.keys.filter { key in
            if present.existing.contains(key), !commit.replaces || key.kind == .playerDirectory { return false }
            return batch.isDefined || shard.numbers[key].map(shard.residentLeaderboard)?.isPlainSet != false
        }
        let inherited = try shard.adoptions.admit(restored: parcel.boards.parcel.adoptions, under: keys, &record)
        for key in keys {
            let old = shard.numbers[key].map(shard.residentLeaderboard)
            if batch.isDefined { try requireFreeLevels(of: parcel, replacing: old) }
            if let old, !old.isPlainSet {
                try shard.delete(key, into: &record)
            } else if let old, !shard.adoptions.isAdopted(key), sets.contains(key) {
                // Deleting the set would end the hiding that its key has inherited, which the restored members need.
                shard.discard(old.number, into: &record)
            } else if let old {
                shard.delete(SortedSet(leaderboard: old), into: &record)
            }
            shard.values.removeValueIfExpired(key, into: &record)
            if shard.values.value(key, at: record.time) != nil {
                shard.values.change(key, .remove, seed: seed, into: &record)
            }
            operation.keys.append(key)
        }
        if let key = operation.keys.first {
            if !parcel.values.isEmpty { _ = shard.values.makeStore(of: key.project, seed: seed, into: &record) }
            if batch.isDefined { operation.announced = shard.nextNumber }
        }
        log(operation, parcel, into: &record)
        for hiding in inherited { shard.adoptions.carryOut(hiding, into: &record) }
        if operation.announced != 0 {
            shard.adoptions.takeOverCases(under: batch.keys[0], &record)
            shard.tombstones.markReplacedCopies(of: batch.keys[0], into: &record)
            shard.trash.noteAbsence(since: batch.moment, of: shard.residentLeaderboard(operation.announced), &record)
            for upload in uploads { shard.uploads.log(upload, into: &record) }
        }
        return .done(restored: operation.keys)
    }

    /// A Redis client can create a plain set with the key of a level.
    private func requireFreeLevels(of parcel: RestoreParcel, replacing old: Leaderboard?) throws(Refusal) {
        let freed = Set(old.map { shard.levelNumbers(of: $0) } ?? [])
        for level in parcel.boards.leaderboards.dropFirst() {
            if let number = shard.numbers[level.key], !freed.contains(number) { throw .leaderboardExists }
        }
    }

    private func hasParcel(_ label: ParcelLabel, at now: Timestamp) -> Bool {
        shard.moves.parcel.map { $0.label == label && now < $0.expiresAt } ?? false
    }

    private func missing(toSurvey batch: RestoreBatch) -> [MissingPiece] {
        let key = batch.keys[0]
        return shard.missingStore(of: key.project)
            + (batch.isDefined ? shard.tombstones.missingForCommitments(of: key, from: batch.moment) : [])
    }

    private func survey(_ batch: RestoreBatch, at now: Timestamp) -> RestoreSurvey {
        let existing = batch.keys.filter {
            (shard.contains($0) && !shard.isExpired($0, at: now)) || shard.values.value($0, at: now) != nil
        }
        var survey = RestoreSurvey(existing: existing)
        guard batch.isDefined else { return survey }
        survey.commitments = shard.tombstones.commitments(of: batch.keys[0], from: batch.moment)
        // They matter for the places of claims. The leaderboard follows them anyway when it arrives.
        if survey.commitments?.contains(where: { !$0.seasons.isEmpty }) == true {
            survey.projectBans = shard.usage[batch.keys[0].project]?.bannedNames ?? []
        }
        return survey
    }

    private func copyKey(of key: LeaderboardKey, deletedAt: Timestamp?) -> LeaderboardKey? {
        deletedAt == nil ? key : shard.numbers.trash.copies(of: key).first { $0.deletedAt == deletedAt }?.trashKey
    }

    private func notePage(of leaderboard: Leaderboard, from first: [UInt8]) -> [ValueField] {
        var (page, byteCount) = ([ValueField](), 0)
        for prefix in [Note.strikeResults, Note.seasons] + VerifiedRuns.verdictPrefixes {
            let start = first.lexicographicallyPrecedes(prefix) ? prefix : first
            leaderboard.members.notes.forEach(from: start) { key, value in
                guard key.starts(with: prefix), byteCount < Self.notePageByteCount else { return false }
                page.append(ValueField(Array(key), Array(value)))
                byteCount += key.count + value.count
                return true
            }
        }
        return page
    }
}

extension Shard {
    package var partialRestore: PartialRestore { PartialRestore(shard: self) }
}
