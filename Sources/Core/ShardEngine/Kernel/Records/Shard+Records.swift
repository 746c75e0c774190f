package import Leaderboards
import ShardModel

extension Shard {
    /// Starts an operation. The shard's time is that of its last record, so it advances only when something is logged:
    /// a command without effect must not leave a trace that a replay wouldn't reproduce.
    func begin(_ tag: OperationTag, in record: inout RecordBuilder) {
        advanceTime(to: record.time)
        record.begin(tag)
        // A division relies on it, whatever the operation does.
        isDirty = true
    }

    /// Writes an operation, and returns it for the caller to apply.
    @discardableResult @inline(__always)
    func log<Operation: LoggedOperation>(_ operation: Operation, into record: inout RecordBuilder) -> Operation {
        begin(operation.tag, in: &record)
        operation.write(to: &record.writer)
        return operation
    }

    func advanceTime(to now: Timestamp) {
        guard now > time else { return }
        time = now
        // What follows can't be rolled back, so it waits until the changes are kept.
        if savepoint != nil { return }
        Components.didAdvanceTime(to: now, in: self)
        if let end = moves.parcel?.expiresAt, end <= now { moves.parcel = nil }
    }

    /// Like `makeRecord(at:)`, in the memory of a record that is no longer needed.
    package func makeRecord(at now: Timestamp, reusing record: consuming RecordBuilder) -> RecordBuilder {
        RecordBuilder(time: max(now, time), clockTime: now, room: settings.records, reusing: record.writer)
    }

    package func noteTie(_ number: UInt64, into record: inout RecordBuilder) {
        begin(.tie, in: &record)
        TieOperation(number: number).write(to: &record.writer)
    }

    /// Lets other shards' changes count. They don't within a step, so that a command which was admitted runs to its end.
    package func beginStep() { usage.residents.stepNumber &+= 1 }

    /// Deletes one key for good. Precondition: it's in memory, or its pieces have been retired.
    func discard(_ number: UInt32, into record: inout RecordBuilder) {
        begin(.deleteLeaderboard, in: &record)
        record.writer.writeVarint(UInt64(number))
        applyDeletion(of: number)
    }

    /// Logs and applies an operation.
    func carryOut(_ operation: some SimpleOperation, into record: inout RecordBuilder) {
        apply(log(operation, into: &record))
    }

    func apply(_ operation: some SimpleOperation) {
        let leaderboard = residentLeaderboard(operation.leaderboard)
        operation.apply(to: leaderboard)
        mayHaveNotes = true
        operation.didApply(to: leaderboard, in: self)
        changed(leaderboard)
        leaderboard.enlist()
    }

    /// Nil removes all notes whose keys begin with `key`.
    func setNote(_ key: [UInt8], _ value: [UInt8]?, in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        carryOut(NoteOperation(leaderboard: leaderboard.number, key: key, value: value), into: &record)
    }

    func removeNotes(_ prefix: [UInt8], of leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        if leaderboard.members.notes.contains(prefix: prefix) { setNote(prefix, nil, in: leaderboard, &record) }
    }

    /// Writes a note, or removes it.
    func note<Value: ByteCoded>(
        _ key: NoteKey<Value>, _ value: Value?, in leaderboard: Leaderboard, _ record: inout RecordBuilder
    ) {
        if value == nil, leaderboard.members.notes[key.bytes] == nil { return }
        setNote(key.bytes, value?.encoded, in: leaderboard, &record)
    }
}
