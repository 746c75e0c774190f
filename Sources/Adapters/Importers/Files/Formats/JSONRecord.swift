import Formats

/// The members of one object as cells. Nested members are named like `Entity.Id` and `scores.1`.
struct JSONRecord {
    static let nameCountMax = 1000
    static let tooManyNames = ImportProblem(
        "The records have more than \(nameCountMax) different members, or 1 MiB of names once unpacked.")
    /// The column with the names of an object's members, if those are the rows.
    static let keyName = "key"

    private(set) var fields: [(name: String, cell: Cell)] = []
    private var nameByteCount = 0
    private let options: ImportOptions

    init(_ scanner: inout JSONScanner, key: String?, _ options: ImportOptions, _ budget: ReadBudget) throws {
        self.options = options
        guard try scanner.kind() == .object else { throw scanner.wrongKind("an object") }
        try flatten(&scanner, as: "", budget)
        if let key, !fields.contains(where: { $0.name == Self.keyName }) { fields.append((Self.keyName, .text(key))) }
    }

    private mutating func flatten(_ scanner: inout JSONScanner, as name: String, _ budget: ReadBudget) throws {
        try budget.spend(name.utf8.count)
        nameByteCount += name.utf8.count
        guard fields.count < Self.nameCountMax, nameByteCount <= FileLimits.rowByteCountMax else {
            throw Self.tooManyNames
        }
        var isFirst = true
        switch try scanner.kind() {
        case .object where name.lowercased() != "metadata":
            try scanner.beginObject()
            while let member = try scanner.nextName(&isFirst)?.string {
                try flatten(&scanner, as: name.isEmpty ? member : "\(name).\(member)", budget)
            }
        // speedrun.com lists the players of a run.
        case .array where name.lowercased() == "scores" || name == "run.players" || options.namesElement(of: name):
            try scanner.beginArray()
            var count = 0
            while try scanner.nextElement(&isFirst) {
                count += 1
                try flatten(&scanner, as: "\(name).\(count)", budget)
            }
        default: fields.append((name, try Cell(reading: &scanner)))
        }
    }
}

extension Cell {
    /// Takes the next value. An object or an array becomes its text.
    init(reading scanner: inout JSONScanner) throws {
        let kind = try scanner.kind()
        guard kind != .string else {
            self = .text(try scanner.wholeString())
            return
        }
        let start = scanner.offset
        try scanner.skipValue()
        let text = kind == .null ? "" : String(decoding: scanner.bytes[start..<scanner.offset], as: UTF8.self)
        self = kind == .number ? .number(text) : .text(text)
    }
}
