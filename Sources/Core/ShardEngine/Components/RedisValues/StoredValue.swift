package import Leaderboards

/// A string, a hash or a set as in Redis. Valid until the shard changes.
package struct StoredValue {
    package typealias Bytes = UnsafeRawBufferPointer

    let store: Leaderboard
    let head: ValueHead

    package var kind: ValueKind { head.kind }
    package var deadline: Timestamp? { head.deadline }
    /// Precondition: it is one.
    package var string: [UInt8] { head.packed }
    /// If not, its fields are in the order in which they came.
    package var isLarge: Bool { head.large != nil }

    /// Of fields.
    package var count: Int {
        if let large = head.large { return large.count }
        var count = 0
        forEach { _, _ in count += 1 }
        return count
    }

    /// The value of a field. O(log n).
    package subscript(name: [UInt8]) -> [UInt8]? {
        if let large = head.large { return store.members.notes[ValueNote.field(name, of: large.number)] }
        return head.packed.withUnsafeBytes { name.withUnsafeBytes(ByteStrings($0).find).value.map { Array($0) } }
    }

    package var fields: [ValueField] {
        var fields: [ValueField] = []
        forEach { fields.append(ValueField(Array($0), Array($1))) }
        return fields
    }

    /// The change that makes an equal value, without the deadline.
    package var making: ValueChange { kind == .string ? .setString(string) : .putFields(kind, fields) }

    package func forEach(_ body: (_ name: Bytes, _ value: Bytes) -> Void) { _ = scan(from: 0, countMax: .max, body) }

    /// Calls `body` for about `countMax` fields from a cursor on, or for all if they are few. Returns the next cursor, or nil at
    /// the end. A field that is there during a whole scan is returned once.
    package func scan(from cursor: UInt32, countMax: Int, _ body: (_ name: Bytes, _ value: Bytes) -> Void) -> UInt32? {
        guard let large = head.large else {
            head.forEachPacked(body)
            return nil
        }
        let prefix = ValueNote.fields(of: large.number)
        var (count, last, next) = (0, cursor, UInt32?.none)
        store.members.notes.forEach(from: ValueNote.fields(of: large.number, from: cursor)) { key, value in
            guard key.starts(with: prefix) else { return false }
            let place = UInt32(ValueNote.number(in: key[prefix.count..<prefix.count + 4]))
            if count >= countMax, place != last {
                next = place
                return false
            }
            (count, last) = (count + 1, place)
            body(Bytes(rebasing: key[(prefix.count + 4)...]), value)
            return true
        }
        return next
    }

    /// One of the 32 fields after a random place: the first one alone would favour those behind wide gaps.
    package func randomField(using chance: inout some RandomNumberGenerator) -> ValueField {
        var (left, found) = (Int(chance.next() % UInt64(isLarge ? 32 : count)), ValueField([]))
        var cursor = UInt32(truncatingIfNeeded: chance.next())
        while left >= 0 {
            cursor =
                scan(from: cursor, countMax: left + 1) { name, value in
                    if left == 0 { found = ValueField(Array(name), Array(value)) }
                    left -= 1
                } ?? 0
        }
        return found
    }

    /// Its size in memory. That of a large one is estimated from some of its fields.
    package var byteCount: Int {
        guard isLarge else { return head.packed.count + 16 }
        var (bytes, seen) = (0, 0)
        _ = scan(from: 0, countMax: 64) { (bytes, seen) = (bytes + $0.count + $1.count + 8, seen + 1) }
        return 32 + bytes * count / max(seen, 1)
    }
}
