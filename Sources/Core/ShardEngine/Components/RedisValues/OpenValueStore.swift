package import Leaderboards
import ShardModel

/// A project's value store during one step, for commands that work on a request's bytes (docs/internals/redis.md).
///
/// It handles only the usual cases. Where it declines, nothing has changed, and `Shard.value` and `Shard.change` decide.
/// Invariant: both ways give the same records and the same state.
package struct OpenValueStore {
    package typealias Bytes = UnsafeRawBufferPointer

    let shard: Shard
    let store: Leaderboard
    let members: Members
    package let now: Timestamp

    /// A key's place in the value store, with its value if it has one. Valid until the value store changes.
    package struct Slot {
        let key: Bytes
        let location: Notes.Location
        let value: ValueView?

        var id: Bytes { Bytes(rebasing: key[8...]) }
        package var kind: ValueKind? { value?.kind }
        package var deadline: Timestamp? { value?.deadline }
        /// Precondition: it has no other kind of value.
        package var string: Bytes? { value?.packed }

        /// Names and values in turn. Nil for a large value.
        package var packedFields: ByteStrings? {
            value?.large == nil ? ByteStrings(value?.packed ?? Bytes(start: nil, count: 0)) : nil
        }

        package var fieldCount: Int {
            guard var runs = packedFields else { return value?.large?.count ?? 0 }
            var count = 0
            while runs.next() != nil { count &+= 1 }
            return count / 2
        }
    }

    /// Nil if the project has no value store in memory.
    package init?(of project: String, in shard: Shard, at now: Timestamp) {
        guard let store = shard.values.valueStore(ofProject: project) else { return nil }
        store.lastUse = now
        self.shard = shard
        self.store = store
        self.now = now
        members = store.members
    }

    /// Declines if the key has a sorted set, a value store of its own or an expired value.
    ///
    /// - Parameters:
    ///   - id: that of a visible key
    ///   - memory: 8 bytes more than the id, which the slot uses
    package func slot(of id: Bytes, at scanPlace: UInt64, using memory: UnsafeMutableRawBufferPointer) -> Slot? {
        if shard.numbers.number(of: id, project: store.key.project) != nil { return nil }
        var key = FixedWriter(memory)
        ValueNote.write(headOf: id, at: scanPlace, to: &key)
        let location = members.notes.locate(key.bytes)
        guard let note = location.value else { return Slot(key: key.bytes, location: location, value: nil) }
        guard let value = ValueView(note), value.deadline?.milliseconds ?? .max > now.milliseconds else { return nil }
        return Slot(key: key.bytes, location: location, value: value)
    }

    /// The value of a field. Precondition: the slot has no string.
    package func field(_ name: Bytes, in slot: Slot) -> Bytes? {
        guard let value = slot.value else { return nil }
        guard let large = value.large else { return ByteStrings(value.packed).find(name).value }
        return FixedWriter.with(capacity: name.count + 16) { key in
            ValueNote.write(field: name, of: large.number, to: &key)
            return members.notes.value(of: key.bytes)
        }
    }
}
