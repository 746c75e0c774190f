package import Leaderboards
import ShardModel

// Precondition: the record isn't full, and no argument points into the value store.
extension OpenValueStore {
    package typealias Field = (name: Bytes, value: Bytes)

    /// Replaces a slot's value and its deadline, which is in the future. False if it declines.
    package func set(_ slot: Slot, to string: Bytes, until deadline: Timestamp?, into record: inout RecordBuilder)
        -> Bool
    {
        guard slot.value?.large == nil, hasRoom(for: slot.id.count + string.count) else { return false }
        let byteCount = members.notes.byteCount
        begin(.setString, of: slot, &record)
        record.writer.writeRun(string)
        ValueView(.string, deadline: deadline, packed: string).withNote { store($0.bytes, in: slot) }
        if deadline?.milliseconds != slot.deadline?.milliseconds { list(deadline, of: slot, &record) }
        finish(slot, entryCount: 1, byteCountBefore: byteCount)
        return true
    }

    /// Precondition: the slot has a value, and the deadline is in the future.
    package func expire(_ slot: Slot, at deadline: Timestamp, into record: inout RecordBuilder) {
        guard var value = slot.value else { preconditionFailure("only a value can expire") }
        let byteCount = members.notes.byteCount
        value.deadline = deadline
        value.withNote { store($0.bytes, in: slot) }
        list(deadline, of: slot, &record)
        finish(slot, entryCount: 0, byteCountBefore: byteCount)
    }

    /// Sets fields of a hash, or adds members to a set. Returns how many are new, or nil if it declines.
    ///
    /// Precondition: the slot has no value of another kind.
    package func put(
        _ kind: ValueKind, in slot: Slot, into record: inout RecordBuilder, count: Int, _ field: (Int) -> Field
    ) -> Int? {
        var room = 0
        for index in 0..<count {
            let (name, value) = field(index)
            room += name.count + value.count + 8
        }
        guard hasRoom(for: slot.id.count + room) else { return nil }
        let (value, byteCount) = (slot.value ?? ValueView(kind), members.notes.byteCount)
        let added =
            if let large = value.large { putLarge(large.number, value, slot, count, field) } else {
                putPacked(value, slot, count, field, room: room)
            }
        guard let added, added > 0 || kind == .hash else { return added }
        begin(.putFields, of: slot, &record)
        record.writer.write(kind.rawValue)
        record.writer.writeVarint(UInt64(count))
        for index in 0..<count {
            let (name, value) = field(index)
            record.writer.writeRun(name)
            record.writer.writeRun(value)
        }
        finish(slot, entryCount: count, byteCountBefore: byteCount)
        return added
    }

    /// Declines if the value becomes large.
    private func putPacked(_ old: ValueView, _ slot: Slot, _ count: Int, _ field: (Int) -> Field, room: Int) -> Int? {
        old.withNote(room: room) { note in
            let start = note.count - old.packed.count
            var added = 0
            for index in 0..<count {
                let (name, value) = field(index)
                let found = ByteStrings(note.bytes, from: start).find(name)
                if found.value == nil { added += 1 }
                note.replace(found.place, with: name, value)
                guard found.index < ValueHead.packedCountMax, note.count - start <= ValueHead.packedByteCountMax else {
                    return nil
                }
            }
            if added > 0 || old.kind == .hash { store(note.bytes, in: slot) }
            return added
        }
    }

    private func putLarge(_ number: UInt64, _ old: ValueView, _ slot: Slot, _ count: Int, _ field: (Int) -> Field)
        -> Int?
    {
        var added = 0
        for index in 0..<count {
            let (name, value) = field(index)
            FixedWriter.with(capacity: name.count + 16) { key in
                ValueNote.write(field: name, of: number, to: &key)
                let location = members.notes.locate(key.bytes)
                if location.value == nil { added += 1 }
                if location.value == nil || old.kind == .hash { members.notes.set(key.bytes, to: value, at: location) }
            }
        }
        var new = ValueView(old.kind, deadline: old.deadline, large: old.large)
        new.large?.count += added
        // The slot's location is outdated.
        if added > 0 { new.withNote { members.notes.set(slot.key, to: $0.bytes) } }
        return added
    }

    /// Whether the record and the plan have room even if all bytes are new.
    private func hasRoom(for byteCount: Int) -> Bool {
        guard byteCount + 32 <= shard.settings.records.commandByteCountMax,
            let account = store.account
        else { return false }
        return account.charged.storedBytes + byteCount + 16 <= account.ceiling.storedBytes
    }

    private func begin(_ tag: ValueOperation.Tag, of slot: Slot, _ record: inout RecordBuilder) {
        shard.begin(.changeValue, in: &record)
        record.writer.writeVarint(UInt64(store.number))
        record.writer.writeRun(slot.id)
        record.writer.write(tag.rawValue)
    }

    private func store(_ note: Bytes, in slot: Slot) {
        members.notes.set(slot.key, to: note, at: slot.location)
        if slot.value == nil { members.notes.changeTotals { $0.keyCount += 1 } }
    }

    /// Logs and lists a deadline that the value's note has already.
    private func list(_ deadline: Timestamp?, of slot: Slot, _ record: inout RecordBuilder) {
        begin(.setDeadline, of: slot, &record)
        record.writer.writeOptional(deadline)
        members.notes.moveDeadline(of: slot.id, from: slot.deadline, to: deadline)
        if let deadline { store.nextExpiry = min(store.nextExpiry ?? deadline, deadline) }
    }

    private func finish(_ slot: Slot, entryCount: Int, byteCountBefore: Int) {
        if shard.values.watches.isWatching {
            let id = String(decoding: slot.id, as: UTF8.self)
            shard.values.watches.noteChange(of: LeaderboardKey(project: store.key.project, id: id))
        }
        members.size.storedBytes += members.notes.byteCount - byteCountBefore
        store.account?.counters.setEntriesChanged &+= UInt64(entryCount)
        shard.changed(store)
        store.enlist()
    }
}
