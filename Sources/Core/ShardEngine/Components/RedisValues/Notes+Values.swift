import Leaderboards
import ShardModel

// The notes of a value store, as values.
extension Notes {
    func head(of id: String) -> ValueHead? { read(ValueNote.head(of: id), ValueHead.init) }

    /// Those that have expired and are still there count, too.
    var valueCounts: KeyCounts {
        var counts = KeyCounts()
        for database in counts.byDatabase.indices.dropFirst() { counts.byDatabase[database] = keyCount(of: database) }
        counts.byDatabase[0] = totals.keyCount - counts.total
        return counts
    }

    /// Precondition: the database isn't 0.
    private func keyCount(of database: Int) -> Int {
        read(ValueNote.keyCount(ofDatabase: database)) { Int(clamping: ValueNote.number(in: $0)) } ?? 0
    }

    /// The first values of a database, hidden ones too.
    func valueIDs(inDatabase database: Int, countMax: Int) -> [String] {
        var ids: [String] = []
        let start = ValueNote.heads(from: LeaderboardKey.scanPlaces(ofDatabase: database).lowerBound).dropFirst()
        for prefix in [ValueNote.hiddenHeads, ValueNote.heads] {
            forEach(from: prefix + start) { key, _ in
                guard ids.count < countMax, key.starts(with: prefix), case let id = ValueNote.id(ofHead: key),
                    LeaderboardKey.database(of: id.utf8) == database
                else { return false }
                ids.append(id)
                return true
            }
        }
        return ids
    }

    /// Of all values, hidden ones too.
    var valueIDs: [String] {
        var ids: [String] = []
        for prefix in [ValueNote.hiddenHeads, ValueNote.heads] {
            forEachNote(withPrefix: prefix) { key, _ in ids.append(ValueNote.id(ofHead: key)) }
        }
        return ids
    }

    /// Calls `body` for the keys with a deadline, the earliest first, until it returns false.
    func forEachDeadline(_ body: (_ time: Timestamp, _ id: String) -> Bool) {
        forEach(from: ValueNote.deadlines) { key, _ in
            guard key.starts(with: ValueNote.deadlines) else { return false }
            let (time, id) = ValueNote.deadline(in: key)
            return body(time, id)
        }
    }

    /// - Parameter listsDeadlines: whether `forEachDeadline` is to find them
    mutating func apply(_ change: ValueChange, to id: String, listsDeadlines: Bool) {
        let old = head(of: id)
        var new = old
        switch change {
        case .remove: new = nil
        case .setString(let bytes):
            var string = ValueHead(.string)
            (string.deadline, string.packed) = (old?.deadline, bytes)
            new = string
        case .patch(let offset, let bytes):
            var string = old ?? ValueHead(.string)
            string.packed += repeatElement(0, count: max(0, offset + bytes.count - string.packed.count))
            string.packed.replaceSubrange(offset..<offset + bytes.count, with: bytes)
            new = string
        case .putFields(let kind, let fields): new = putting(fields, into: old ?? ValueHead(kind))
        case .removeFields(let names): new = old.flatMap { removing(names, from: $0) }
        case .setDeadline(let deadline): new?.deadline = deadline
        case .rename(let other):
            replace(old, by: nil, of: id, listsDeadlines)
            return replace(nil, by: old, of: other, listsDeadlines)
        }
        if let large = old?.large, new?.large == nil { removeAll(withPrefix: ValueNote.fields(of: large.number)) }
        replace(old, by: new, of: id, listsDeadlines)
    }

    private mutating func replace(_ old: ValueHead?, by new: ValueHead?, of id: String, _ listsDeadlines: Bool) {
        self[ValueNote.head(of: id)] = new?.encoded
        if (old == nil) != (new == nil), !LeaderboardKey.isHidden(id) {
            let (step, database) = (new == nil ? -1 : 1, LeaderboardKey.database(of: id.utf8))
            changeTotals { $0.keyCount += step }
            if database != 0, case let count = keyCount(of: database) + step {
                self[ValueNote.keyCount(ofDatabase: database)] =
                    count > 0 ? ValueNote.bytes(of: UInt64(count), count: 8) : nil
            }
        }
        guard listsDeadlines, old?.deadline != new?.deadline else { return }
        var id = id
        id.withUTF8 { moveDeadline(of: Bytes($0), from: old?.deadline, to: new?.deadline) }
    }

    /// Updates the list of deadlines.
    mutating func moveDeadline(of id: Bytes, from old: Timestamp?, to new: Timestamp?) {
        if let old { set(deadline: old, of: id, to: nil) }
        if let new { set(deadline: new, of: id, to: Bytes(start: nil, count: 0)) }
    }

    private mutating func set(deadline: Timestamp, of id: Bytes, to value: Bytes?) {
        FixedWriter.with(capacity: id.count + 9) { key in
            ValueNote.write(deadline: deadline, of: id, to: &key)
            set(key.bytes, to: value)
        }
    }

    // MARK: Fields

    private mutating func putting(_ fields: [ValueField], into head: ValueHead) -> ValueHead {
        var (head, rest) = (head, fields[...])
        while head.large == nil, let field = rest.popFirst() {
            let (place, count) = head.find(field.name)
            var writer = ByteWriter(capacity: field.name.count + field.value.count + 16)
            field.write(to: &writer)
            head.packed.replaceSubrange(place ?? head.packed.count..<head.packed.count, with: writer.bytes)
            if (place == nil && count >= ValueHead.packedCountMax) || head.packed.count > ValueHead.packedByteCountMax {
                rest = (head.packedFields + rest)[...]
                (head.large, head.packed) = ((totals.nextNumber, 0), [])
                changeTotals { $0.nextNumber += 1 }
            }
        }
        guard var large = head.large else { return head }
        for field in rest {
            let key = ValueNote.field(field.name, of: large.number)
            if read(key, { _ in true }) == nil { large.count += 1 }
            self[key] = field.value
        }
        head.large = large
        return head
    }

    /// Nil if none is left.
    private mutating func removing(_ names: [[UInt8]], from head: ValueHead) -> ValueHead? {
        var head = head
        guard var large = head.large else {
            for name in names { if let place = head.find(name).place { head.packed.removeSubrange(place) } }
            return head.packed.isEmpty ? nil : head
        }
        for key in names.map({ ValueNote.field($0, of: large.number) }) where read(key, { _ in true }) != nil {
            self[key] = nil
            large.count -= 1
        }
        head.large = large
        return large.count == 0 ? nil : head
    }

    private var totals: (keyCount: Int, nextNumber: UInt64) {
        ValueNote.totals.withUnsafeBytes { Self.totals(in: value(of: $0)) }
    }

    @inline(__always)
    mutating func changeTotals(_ change: (inout (keyCount: Int, nextNumber: UInt64)) -> Void) {
        withUnsafeBytes(of: ValueNote.totals[0]) { key in
            let location = locate(key)
            var totals = Self.totals(in: location.value)
            change(&totals)
            FixedWriter.with(capacity: 20) { note in
                note.writeVarint(UInt64(clamping: totals.keyCount))
                note.writeVarint(totals.nextNumber)
                set(key, to: note.bytes, at: location)
            }
        }
    }

    private static func totals(in note: Bytes?) -> (keyCount: Int, nextNumber: UInt64) {
        guard var reader = note.map(ByteReader.init) else { return (0, 0) }
        return (try? (reader.readCount(), reader.readVarint())) ?? (0, 0)
    }
}

extension ValueHead {
    /// The place of a packed field, and how many are before it.
    fileprivate func find(_ name: [UInt8]) -> (place: Range<Int>?, count: Int) {
        let found = packed.withUnsafeBytes { name.withUnsafeBytes(ByteStrings($0).find) }
        return (found.place.isEmpty ? nil : found.place, found.index)
    }

    fileprivate var packedFields: [ValueField] {
        var fields: [ValueField] = []
        forEachPacked { fields.append(ValueField(Array($0), Array($1))) }
        return fields
    }

    func forEachPacked(_ body: (_ name: Notes.Bytes, _ value: Notes.Bytes) -> Void) {
        packed.withUnsafeBytes { packed in
            var runs = ByteStrings(packed)
            while let name = runs.next(), let value = runs.next() { body(name, value) }
        }
    }
}
