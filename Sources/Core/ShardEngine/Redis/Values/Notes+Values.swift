import Leaderboards
import ShardModel

// The notes of a shelf, as values.
extension Notes {
    func head(of id: String) -> ValueHead? { read(ValueNote.head(of: id), ValueHead.init) }

    /// Those that have expired and are still there count, too.
    var valueCount: Int { totals.keyCount }

    /// Of all values, hidden ones too.
    var valueIDs: [String] {
        var ids: [String] = []
        for prefix in [ValueNote.hiddenHeads, ValueNote.heads] {
            forEach(from: prefix) { key, _ in
                if key.starts(with: prefix) { ids.append(ValueNote.id(ofHead: key)) }
                return key.starts(with: prefix)
            }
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
        if (old == nil) != (new == nil), !LeaderboardKey.isHidden(id) { totals.keyCount += new == nil ? -1 : 1 }
        guard listsDeadlines, old?.deadline != new?.deadline else { return }
        if let deadline = old?.deadline { self[ValueNote.deadline(deadline, of: id)] = nil }
        if let deadline = new?.deadline { self[ValueNote.deadline(deadline, of: id)] = [] }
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
                totals.nextNumber += 1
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
        get {
            read(ValueNote.totals) { bytes in
                var reader = ByteReader(bytes)
                return try? (reader.readCount(), reader.readVarint())
            } ?? (0, 0)
        }
        set {
            var writer = ByteWriter(capacity: 16)
            writer.writeCount(newValue.keyCount)
            writer.writeVarint(newValue.nextNumber)
            self[ValueNote.totals] = writer.bytes
        }
    }
}

extension ValueHead {
    /// The place of a packed field, and how many are before it.
    fileprivate func find(_ name: [UInt8]) -> (place: Range<Int>?, count: Int) {
        var (found, count) = (Range<Int>?.none, 0)
        NotePage(packed).forEach { other, _, place in
            if other.count == name.count, other.elementsEqual(name) { found = place } else { count += 1 }
            return found == nil
        }
        return (found, count)
    }

    fileprivate var packedFields: [ValueField] {
        var fields: [ValueField] = []
        NotePage(packed).forEach { name, value, _ in
            fields.append(ValueField(Array(name), Array(value)))
            return true
        }
        return fields
    }
}
