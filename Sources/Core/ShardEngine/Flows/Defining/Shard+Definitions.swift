package import Leaderboards
import RankTrees
package import ShardModel

extension Shard {
    /// Creates a leaderboard. `seed` is a random number, which becomes part of the record.
    package func create(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, seed: UInt64, into record: inout RecordBuilder
    ) throws(Refusal) -> LeaderboardDescription {
        keyspace.deleteIfExpired(key, into: &record)
        if numbers[key] != nil { throw .leaderboardExists }
        try propose(.creation(key), into: &record)
        let problems = definition.problems()
        if !problems.isEmpty { throw .invalidDefinition(problems) }
        try requireRoomForLeaderboard(in: key.project)
        try quotas.requireBudget(forLeaderboard: key)
        try quotas.requireNoExcess(in: key.project)
        try reviews.reserveRoom(toTakeOver: key, &record)
        var definition = definition
        definition.version = 1
        definition.expiry.idleSince = 0
        definition.clockOffsetMilliseconds = 0
        apply(
            log(DefineOperation(leaderboard: nextNumber, key: key, seed: seed, definition: definition), into: &record))
        reviews.takeOverCases(under: key, &record)
        return try resident(key, at: record.time).description
    }

    /// Replaces a definition if its version is still the one that the caller has seen. Anything that affects the order
    /// of entries can't change, because that would require all runs ever submitted, not just the current scores.
    package func update(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, replacing version: UInt32,
        into record: inout RecordBuilder
    ) throws(Refusal) -> LeaderboardDescription {
        let leaderboard = try resident(key, at: record.time)
        let current = leaderboard.definition
        if current.version != version { throw .versionConflict(current: current.version) }
        // A plain set doesn't store enough about its entries.
        if current.isPlainSet { throw .immutable(field: "definition of a plain sorted set") }
        let problems = definition.problems()
        if !problems.isEmpty { throw .invalidDefinition(problems) }
        let moved = current.eventsMoved(by: definition)
        try checkUnchanged(current, definition, except: moved)
        for event in moved { try checkDates(of: event, in: leaderboard, at: record.time) }
        try checkReturning(definition, leaderboard)
        try checkEvents(addedBy: definition, to: leaderboard, at: record.time)
        try checkWindows(removedBy: definition, from: leaderboard)
        try reserveRoom(toRedefine: leaderboard, as: definition, moving: moved, &record)
        try propose(.redefinition(leaderboard, definition), into: &record)
        var definition = definition
        definition.version = current.version + 1
        definition.clockOffsetMilliseconds = current.clockOffsetMilliseconds
        // Idle time counts from now: it isn't known for existing members.
        definition.expiry.idleSince =
            current.expiry.idleDays == nil && definition.expiry.idleDays != nil
            ? current.time(at: record.time).day : current.expiry.idleSince
        let operation = RedefineOperation(leaderboard: leaderboard.number, definition: definition)
        begin(moved.isEmpty ? .redefine : .reschedule, in: &record)
        operation.write(to: &record.writer)
        apply(operation)
        for event in moved { reschedule(event, in: leaderboard, into: &record) }
        return leaderboard.description
    }

    private func reserveRoom(
        toRedefine leaderboard: Leaderboard, as definition: LeaderboardDefinition, moving moved: [MovedEvent],
        _ record: inout RecordBuilder
    ) throws(Refusal) {
        if moved.isEmpty { return }
        var count = record.measure(RedefineOperation(leaderboard: .max, definition: definition))
        for event in moved {
            guard let slot = leaderboard.seasons.first(where: { $0.window == event.name }) else { continue }
            count += byteCount(toSetEndOf: slot.name, in: leaderboard, &record)
        }
        // The rest is for notes about leagues, groups and snapshots.
        try record.reserve(count + settings.records.scoreByteCountMax)
    }

    /// Numbers are never used twice. The last ones are left for what has begun already.
    package func requireUnusedNumber() throws(Refusal) {
        let limit = UInt32.max - (1 << 20)
        if nextNumber >= limit { throw .limitReached(what: "keys that a shard ever had", limit: Int(limit)) }
    }

    /// - Parameter others: how many more keys the command creates
    package func requireRoomForLeaderboard(in project: String, besides others: Int = 0) throws(Refusal) {
        try requireUnusedNumber()
        let limit = settings.leaderboardCountMax - others
        if leaderboards.count < limit || numbers.keyCount(of: project) < limit { return }
        throw .limitReached(what: "leaderboards of a shard", limit: settings.leaderboardCountMax)
    }

    /// Deletes a leaderboard with all its boards. If `version` is given, only if the definition still has it.
    package func delete(
        _ key: LeaderboardKey, ifVersion version: UInt32? = nil, into record: inout RecordBuilder
    ) throws(Refusal) {
        guard let number = numbers[key], leaderboards[number]!.kind.isAddressable, !isExpired(key, at: record.time)
        else {
            throw .unknownLeaderboard
        }
        if let version {
            let current = residentLeaderboard(number).definition.version
            if current != version { throw .versionConflict(current: current) }
        }
        // Other leaderboards may have yet to learn what this one has decided.
        if case .resident(let leaderboard)? = leaderboards[number], leaderboard.promises.contains(where: \.isDecided) {
            throw .objection(.busy)
        }
        let isTrashed = try trash.moveToTrash(key, into: &record)
        if case .resident(let whole)? = leaderboards[number], whole.kind.mayOwnParts {
            broadcast(.deletion(whole), into: &record)
        }
        if isTrashed { return }
        if inMemory(key)?.kind.policy.events == .ifAdopted { adoptions.noteDeletion(of: key, &record) }
        deleteParts(of: number, into: &record)
        discard(number, into: &record)
    }

    func apply(_ operation: DefineOperation) {
        savepoint?.willDefine(operation.leaderboard)
        nextNumber = max(nextNumber, operation.leaderboard + 1)
        let account = account(of: operation.key.project)
        // All keys share one copy of the project's name.
        let key = LeaderboardKey(project: account.project, id: operation.key.id)
        let leaderboard = Leaderboard(
            number: operation.leaderboard, key: key, seed: operation.seed, definition: operation.definition,
            createdAt: time, updatedAt: time, limits: limits)
        account.countCreation(of: key, leaderboard.kind)
        leaderboard.join(account)
        leaderboards[operation.leaderboard] = .resident(leaderboard)
        numbers.insert(key, leaderboard.kind, number: leaderboard.number)
        bookkeeping.addedKeyCount &+= 1
        values.watches.noteChange(of: key)
        recent.removeAll()
        changed(leaderboard)
    }

    func apply(_ operation: RedefineOperation) {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        // Outcomes belong to the whole leaderboard. Searching them for thousands of parts would take long.
        if leaderboard.kind.policy.isListed {
            idempotencyKeys.rewriteOutcomes(of: leaderboard, for: operation.definition)
        }
        leaderboard.redefine(operation.definition, at: time)
        changed(leaderboard)
        // Something may be due earlier now.
        leaderboard.enlist()
    }

    /// - Parameter isCounted: false if the leaderboard goes on in another shard
    func applyDeletion(of number: UInt32, isCounted: Bool = true) {
        guard let residency = leaderboards.removeValue(forKey: number) else { return }
        numbers.remove(residency.key)
        dimensionValues.sweeps[number] = nil
        deadlines[number] = nil
        let size: LeaderboardSize
        switch residency {
        case .resident(let leaderboard):
            savepoint?.willDelete(leaderboard)
            checkpoints.pendingRetirements += leaderboard.stored?.all ?? []
            size = leaderboard.countedSize
            usage.residents.leave(leaderboard)
        case .stored(let stored):
            bookkeeping.storedCount -= 1
            size = stored.size
        }
        let account = usage.account(of: residency.key.project)
        if isCounted {
            account.countDeletion(of: residency.key, residency.kind)
        } else {
            account.count(residency.kind, -1)
        }
        if residency.kind.policy.counted != .nothing { account.count(LeaderboardSize(), insteadOf: size) }
        if residency.kind == .valueStore { account.scratch = ScratchSpace() }
        quotas.dropScratch(of: residency.key)
        recent.removeAll()
        isDirty = true
    }

    /// A window that was removed and comes back must have the same seasons as before, because they are still stored
    /// under its name.
    private func checkReturning(
        _ new: LeaderboardDefinition, _ leaderboard: Leaderboard
    ) throws(Refusal) {
        for window in new.windows where !leaderboard.definition.windows.contains(where: { $0.name == window.name }) {
            for slot in leaderboard.seasons where slot.window == window.name {
                if !window.has(slot.season) { throw .immutable(field: "windows.\(window.name)") }
            }
        }
    }

    func checkUnchanged(
        _ current: LeaderboardDefinition, _ new: LeaderboardDefinition, except moved: [MovedEvent] = []
    ) throws(Refusal) {
        func shape(_ column: Column) -> Column {
            Column(
                name: column.name, type: column.type, order: column.order, operator: column.operator,
                decimals: column.decimals)
        }
        if current.columns.map(shape) != new.columns.map(shape) { throw .immutable(field: "columns") }
        if current.cohortWindow != new.cohortWindow { throw .immutable(field: "tournament.cohort_size") }
        if current.tie != new.tie { throw .immutable(field: "tie") }
        if current.dimensions != new.dimensions || current.runDimensions != new.runDimensions {
            throw .immutable(field: "dimensions")
        }
        for window in new.windows {
            if let old = current.windows.first(where: { $0.name == window.name }),
                (old.schedule != window.schedule && !moved.contains { $0.name == window.name })
                    || old.timeZone != window.timeZone
                    || (old.snapshotsKept == nil) != (window.snapshotsKept == nil)
            {
                throw .immutable(field: "windows.\(window.name)")
            }
        }
    }
}

extension Refusal {
    static func invalid(_ field: String, _ code: String, _ message: String) -> Refusal {
        .invalidDefinition([DefinitionProblem(field: field, code: code, message: message)])
    }
}
