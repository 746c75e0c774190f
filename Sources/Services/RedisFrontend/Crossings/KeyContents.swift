internal import Leaderboards
internal import ShardEngine
internal import ShardModel

/// A page of what a key has, on its way to another shard:
///
///   u8      0 nothing, a `ValueKind`, or 4 a sorted set
///   varint  members of the whole; optional deadline; optional cursor of the next page; u8 whether scores are exact
///   varint  fields, then two runs for each
struct KeyContents: Hashable, FieldCoded {
    enum Kind: Hashable, Sendable {
        case nothing
        case sortedSet
        case value(ValueKind)
    }

    private struct Marks: OptionSet {
        let rawValue: UInt8

        /// An adopted set hides the member.
        static let hidden = Marks(rawValue: 1)
        /// The key that receives the member inherits a ban, if either node is too old for `HidingCause`s.
        static let carriesBan = Marks(rawValue: 2)
    }

    var kind = Kind.nothing
    var count = 0
    var deadline: Timestamp?
    var next: Int?
    /// False if a double can't hold one of the scores.
    var isExact = true
    /// The value of a sorted set's member is its score, after a byte with its `Marks` and the list of its causes if it's hidden.
    /// A string is the name of one field.
    var fields: [ValueField] = []

    static let layout = Layout(
        Self.init, .value(\.kind), .count(\.count), .optionalTime(\.deadline), .optionalCount(\.next), .flag(\.isExact),
        .value(\.fields)
    ).checking("score") { page in page.kind != .sortedSet || !page.fields.contains { score(of: $0).isNaN } }

    /// As a record counts a field.
    func byteCount(of field: ValueField) -> Int { field.name.count + field.value.count + 24 }

    mutating func add(_ entry: ScoredMember, isHidden: Bool = false, causes: [HidingCause] = []) {
        if !entry.isDouble { isExact = false }
        fields.append(ValueField(entry.member, withUnsafeBytes(of: entry.score.bitPattern.bigEndian) { Array($0) }))
        guard isHidden || !causes.isEmpty else { return }
        let marks: Marks = [isHidden ? .hidden : [], causes.withoutOrigins.isEmpty ? [] : .carriesBan]
        fields[fields.count - 1].value.insert(contentsOf: [marks.rawValue] + causes.encoded, at: 0)
    }

    private func marks(of field: ValueField) -> Marks {
        kind == .sortedSet && field.value.count > 8 ? Marks(rawValue: field.value[0]) : []
    }

    var hiddenFields: [ValueField] { kind == .sortedSet ? fields.filter { $0.value.count > 8 } : [] }

    /// Like `Adoptions.causes(from:among:isStore:at:)`.
    func causes(isStore: Bool) -> [HidingCause] {
        hiddenFields.flatMap { field in
            let (marks, listed) = (marks(of: field), try? [HidingCause].decode(Array(field.value[1...].dropLast(8))))
            let causes = listed ?? (marks.contains(.carriesBan) ? [HidingCause(banOf: field.name)] : [])
            return isStore && marks.contains(.hidden) ? causes + [.concealment] : causes
        }
    }

    var withoutHidden: KeyContents {
        var page = self
        page.fields.removeAll { marks(of: $0).contains(.hidden) }
        return page
    }

    static func score(of field: ValueField) -> Double {
        Double(bitPattern: field.value.reduce(0) { $0 << 8 | UInt64($1) })
    }

    /// At least one. A part is larger only if it is a single field of a hash.
    func parts(byteCountMax: Int) -> [KeyContents] {
        if fields.isEmpty { return [self] }
        var pieces = fields
        if kind == .value(.string), let bytes = fields.first?.name, bytes.count > byteCountMax {
            pieces = bytes.chunks(of: byteCountMax).map { ValueField($0) }
        }
        return pieces[...].chunks(weighing: byteCountMax, byteCount(of:)).map {
            KeyContents(kind: kind, count: count, deadline: deadline, next: next, isExact: isExact, fields: Array($0))
        }
    }
}

extension KeyContents.Kind: ByteCoded {
    func write(to writer: inout ByteWriter) {
        switch self {
        case .nothing: writer.write(UInt8(0))
        case .value(let kind): writer.write(kind.rawValue)
        case .sortedSet: writer.write(UInt8(4))
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let number: UInt8 = try reader.read()
        guard number <= 4 else { throw .invalid("type of a key") }
        self = ValueKind(rawValue: number).map(Self.value) ?? (number == 0 ? .nothing : .sortedSet)
    }
}
