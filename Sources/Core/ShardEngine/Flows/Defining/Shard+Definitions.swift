package import Leaderboards
package import ShardModel

extension Shard {
    /// Creates a leaderboard. `seed` is a random number, which becomes part of the record.
    package func create(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, seed: UInt64, into record: inout RecordBuilder
    ) throws(Refusal) -> LeaderboardDescription {
        values.deleteIfExpired(key, into: &record)
        if numbers[key] != nil { throw .leaderboardExists }
        try propose(.creation(key), into: &record)
        let problems = definition.problems()
        if !problems.isEmpty { throw .invalidDefinition(problems) }
        guard mayWrite(revision: definition.logRevision) else { throw .objection(.olderNodes) }
        try requireRoomForLeaderboard(in: key.project)
        try quotas.requireBudget(forLeaderboard: key)
        try quotas.requireNoExcess(in: key.project)
        try adoptions.reserveRoom(toTakeOver: key, &record)
        var definition = definition
        definition.version = 1
        definition.expiry.idleSince = 0
        definition.clockOffsetMilliseconds = 0
        apply(
            log(DefineOperation(leaderboard: nextNumber, key: key, seed: seed, definition: definition), into: &record))
        adoptions.takeOverCases(under: key, &record)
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
        guard mayWrite(revision: definition.logRevision) else { throw .objection(.olderNodes) }
        let moved = current.eventsMoved(by: definition)
        try checkUnchanged(current, definition, except: moved)
        for event in moved { try checkDates(of: event, in: leaderboard, at: record.time) }
        try checkReturning(definition, leaderboard)
        try checkEvents(addedBy: definition, to: leaderboard, at: record.time)
        try results.checkWindows(removedBy: definition, from: leaderboard, at: record.time)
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
        LevelUpdates(shard: self).start(in: leaderboard, after: current, &record)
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
        let isTrashed = try deleting.moveToTrash(key, into: &record)
        if case .resident(let whole)? = leaderboards[number], whole.kind.mayOwnLevels {
            broadcast(.deletion(whole), into: &record)
        }
        if isTrashed { return }
        if inMemory(key)?.kind.policy.events == .ifAdopted { adoptions.noteDeletion(of: key, &record) }
        deleteLevels(of: number, into: &record)
        discard(number, into: &record)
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
