import Formats
import Leaderboards

/// Reads a leaderboard's definition from JSON, and reports all of its mistakes together.
struct DefinitionReader {
    private(set) var problems: [DefinitionProblem] = []

    /// Returns the id, if the document has one, and the definition. Both are valid only if `problems` is empty.
    mutating func read(_ document: JSONValue) -> (id: String?, definition: LeaderboardDefinition) {
        var fields = fields(of: document, at: "")
        let id = text(fields.take("id"), at: "id")
        let columns = elements(fields.take("columns"), at: "columns", countMax: Score.columnCountMax)
        let described = columns?.enumerated().map { column($1, at: "columns[\($0)]", isOnly: columns?.count == 1) }
        var definition = LeaderboardDefinition(
            columns: described?.map { $0.column } ?? [Self.defaultColumn],
            tie: choice(fields.take("tie"), at: "tie", Self.ties) ?? .first,
            windows: elements(
                fields.take("windows"), at: "windows", countMax: LeaderboardDefinition.windowCountMax)?.enumerated()
                .compactMap {
                    window($1, at: "windows[\($0)]")
                } ?? [])
        let dimensions = elements(
            fields.take("dimensions"), at: "dimensions", countMax: LeaderboardDefinition.dimensionCountMax)
        for (index, value) in (dimensions ?? []).enumerated() {
            dimension(value, at: "dimensions[\(index)]", in: &definition)
        }
        definition.title = text(fields.take("title"), at: "title")
        for (index, part) in (described ?? []).enumerated() { definition.notations[index] = part.notation }
        definition.expiry = expiry(fields.take("expire"), at: "expire")
        readContest(&fields, into: &definition)
        // Clients send the response of a dry run back as a definition.
        _ = fields.take("warnings")
        refuse(fields, at: "")
        if let id, !LeaderboardDefinition.isID(Array(id.utf8)) {
            problem("id", .invalidName, "An id has 1 to 128 of the characters A-Z a-z 0-9 _ - . :")
        }
        // Otherwise this would complain about fields that were replaced by defaults.
        if problems.isEmpty { problems = definition.problems() }
        return (id, definition)
    }

    /// How many problems are reported: a document can have as many as it has bytes.
    static let problemCountMax = 100

    /// The column of a definition without columns: one score, of which the highest counts.
    static let defaultColumn = Column(name: "score", type: .decimal, order: .descending, operator: .best)

    static let types: [(String, Column.ValueType)] = [("integer", .integer), ("decimal", .decimal)]
    static let formats: [(String, Notation.Format)] = Notation.Format.allCases.map { ($0.rawValue, $0) }
    static let orders: [(String, Column.Order)] = [("desc", .descending), ("asc", .ascending)]
    static let operators: [(String, Column.Operator)] = [
        ("best", .best), ("latest", .latest), ("sum", .sum), ("min", .min), ("max", .max), ("count", .count),
    ]
    static let ties: [(String, TieRule)] = [
        ("first", .first), ("last", .last), ("shared_with_gap", .sharedWithGap), ("shared_dense", .sharedDense),
        ("member", .member),
    ]
    /// Whether a dimension describes the player or (true) the run.
    static let owners = [("player", false), ("run", true)]
    static let weekdays: [(String, Weekday)] = Weekday.allCases.map { ("\($0)", $0) }
    private static let windowFields = [
        "every", "count", "starting", "at", "weekday", "day", "month", "cron", "from", "until", "snapshots",
    ]
    static let periods: [(String, CalendarCycle.Period)] = CalendarCycle.Period.allCases.map { ($0.rawValue, $0) }
}

extension DefinitionReader {
    /// A single column needs no name.
    private mutating func column(_ value: JSONValue, at path: String, isOnly: Bool) -> (
        column: Column, notation: Notation?
    ) {
        var fields = fields(of: value, at: path)
        let name = text(fields.take("name"), at: "\(path).name") ?? (isOnly ? Self.defaultColumn.name : nil)
        let type = choice(fields.take("type"), at: "\(path).type", Self.types) ?? .decimal
        let column = Column(
            name: required(name, at: "\(path).name") ?? "", type: type,
            order: choice(fields.take("order"), at: "\(path).order", Self.orders) ?? .descending,
            operator: choice(fields.take("operator"), at: "\(path).operator", Self.operators) ?? .best,
            minimum: bound(fields.take("min"), at: "\(path).min", type),
            maximum: bound(fields.take("max"), at: "\(path).max", type),
            decimals: integer(fields.take("decimals"), at: "\(path).decimals"))
        let format = choice(fields.take("format"), at: "\(path).format", Self.formats)
        let unit = text(fields.take("unit"), at: "\(path).unit")
        refuse(fields, at: path)
        return (column, Notation(format: format, unit: unit))
    }

    /// The lowest or highest value of a column. Like a score it may be a string, and a decimal column rounds it.
    mutating func bound(_ value: JSONValue?, at path: String, _ type: Column.ValueType) -> Column.Value? {
        var bound: Column.Value?
        if case .string(let text)? = value {
            do throws(JSONError) {
                bound = try numberWritten(as: text)
            } catch {
                problem(path, ProblemCode(error.code), error.message)
                return nil
            }
        } else {
            bound = number(value, at: path)
        }
        switch (type, bound) {
        case (.decimal, .integer(let integer)?) where Double(exactly: integer) == nil: return .decimal(Double(integer))
        case (.integer, .decimal?):
            problem(path, .wrongType, "The column takes whole numbers from \(Int64.min) to \(Int64.max).")
            return nil
        default: return bound
        }
    }

    /// A dimension that is only a name describes the player.
    private mutating func dimension(_ value: JSONValue, at path: String, in definition: inout LeaderboardDefinition) {
        guard case .object = value else {
            if let name = required(text(value, at: path), at: path) { definition.dimensions.append(name) }
            return
        }
        var fields = fields(of: value, at: path)
        let name = required(text(fields.take("name"), at: "\(path).name"), at: "\(path).name")
        let describesRun = choice(fields.take("of"), at: "\(path).of", Self.owners) ?? false
        refuse(fields, at: path)
        guard let name else { return }
        definition.dimensions.append(name)
        if describesRun { definition.runDimensions.insert(name) }
    }

    private mutating func expiry(_ value: JSONValue?, at path: String) -> Expiry {
        guard let value else { return Expiry() }
        var fields = fields(of: value, at: path)
        defer { refuse(fields, at: path) }
        return Expiry(
            idleDays: integer(fields.take("idle_days"), at: "\(path).idle_days"),
            seasonsKept: integer(fields.take("seasons_kept"), at: "\(path).seasons_kept"))
    }

    private mutating func window(_ value: JSONValue, at path: String) -> WindowDefinition? {
        var fields = fields(of: value, at: path)
        let name = required(text(fields.take("name"), at: "\(path).name"), at: "\(path).name")
        let timeZone = text(fields.take("timezone"), at: "\(path).timezone") ?? "UTC"
        let grace = integer(fields.take("grace"), at: "\(path).grace") ?? 0
        let snapshots = integer(fields.take("snapshots"), at: "\(path).snapshots")
        let schedule = schedule(&fields, at: path)
        refuse(fields, at: path)
        guard let name, let schedule else { return nil }
        return WindowDefinition(
            name: name, schedule: schedule, timeZone: timeZone,
            grace: .seconds(grace), keepingSnapshots: snapshots)
    }

    /// `every`, `cron`, or `from` and `until`.
    private mutating func schedule(_ fields: inout [JSONValue.Member], at path: String) -> WindowSchedule? {
        if let every = fields.take("every") { return cycle(every, &fields, at: path) }
        if let cron = fields.take("cron") {
            guard let text = text(cron, at: "\(path).cron") else { return nil }
            do {
                return .cron(try CronExpression(text))
            } catch {
                problem("\(path).cron", .invalidValue, error.description)
                return nil
            }
        }
        let from = time(fields.take("from"), at: "\(path).from")
        let until = time(fields.take("until"), at: "\(path).until")
        if let from, let until { return .fixed(from: from, until: until) }
        problem(path, .missingField, "A window needs every, or cron, or from and until.")
        return nil
    }

    private mutating func cycle(
        _ every: JSONValue, _ fields: inout [JSONValue.Member], at path: String
    ) -> WindowSchedule? {
        if every == .string("all_time") { return .allTime }
        let count = integer(fields.take("count"), at: "\(path).count") ?? 1
        let anchor: CivilDate? = parsed(
            fields.take("starting"), at: "\(path).starting", "A date is written 2026-11-23.", CivilDate.init)
        let time: TimeOfDay? = parsed(
            fields.take("at"), at: "\(path).at", "A time of day is written 04:00.", TimeOfDay.init)
        let weekday = choice(fields.take("weekday"), at: "\(path).weekday", Self.weekdays)
        let day = integer(fields.take("day"), at: "\(path).day") ?? 1
        let month = integer(fields.take("month"), at: "\(path).month") ?? 1
        guard let period = choice(every, at: "\(path).every", Self.periods) else { return nil }
        return .every(
            CalendarCycle(
                period, count: count, anchor: anchor, at: time ?? .midnight, weekday: weekday ?? .monday, day: day,
                month: month))
    }
}

/// Values by type. A wrong one is reported and then counts as absent. Null counts as absent, too.
extension DefinitionReader {
    mutating func problem(_ field: String, _ code: ProblemCode, _ message: String) {
        guard problems.count < Self.problemCountMax else { return }
        problems.append(DefinitionProblem(field: field, code: code.rawValue, message: message))
    }

    private mutating func wrongType(_ value: JSONValue, at field: String, _ expected: JSONKind) {
        problem(field, .wrongType, "Expected \(expected.rawValue), not \(value.kind.rawValue).")
    }

    mutating func fields(of value: JSONValue, at path: String) -> [JSONValue.Member] {
        if case .object(let members) = value { return members }
        wrongType(value, at: path, .object)
        return []
    }

    /// Reports the fields that are left over. Null is allowed for the fields of other kinds of windows.
    mutating func refuse(_ fields: [JSONValue.Member], at path: String) {
        for field in fields where field.value != .null || !Self.windowFields.contains(field.name) {
            problem(
                path.isEmpty ? field.name : "\(path).\(field.name)", .unknownField,
                "There is no field of this name here.")
        }
    }

    mutating func required<Value>(_ value: Value?, at field: String) -> Value? {
        if value == nil, !problems.contains(where: { $0.field == field }) {
            problem(field, .missingField, "The field is required.")
        }
        return value
    }

    /// Elements beyond `countMax` are ignored, since their number is already an error.
    mutating func elements(_ value: JSONValue?, at field: String, countMax: Int) -> [JSONValue]? {
        switch value {
        case .array(let elements):
            if elements.count > countMax { problem(field, .tooMany, "At most \(countMax) are allowed.") }
            return Array(elements.prefix(countMax))
        case nil, .null: return nil
        case let value?:
            wrongType(value, at: field, .array)
            return nil
        }
    }

    mutating func text(_ value: JSONValue?, at field: String) -> String? {
        switch value {
        case .string(let text): return text
        case nil, .null: return nil
        case let value?:
            wrongType(value, at: field, .string)
            return nil
        }
    }

    mutating func number(_ value: JSONValue?, at field: String) -> Column.Value? {
        switch value {
        case .integer(let integer): return .integer(integer)
        case .decimal(let decimal): return .decimal(decimal)
        case nil, .null: return nil
        case let value?:
            wrongType(value, at: field, .number)
            return nil
        }
    }

    /// The range of each field lies within 32 bits, and is checked by `LeaderboardDefinition.problems`. Until then, a number
    /// beyond them must not overflow anything.
    mutating func integer(_ value: JSONValue?, at field: String) -> Int? {
        switch number(value, at: field) {
        case .integer(let integer): return Int(Int32(clamping: integer))
        case .decimal:
            problem(field, .wrongType, "Expected a whole number.")
            return nil
        case nil: return nil
        }
    }

    mutating func choice<Value>(
        _ value: JSONValue?, at field: String, _ choices: [(String, Value)]
    ) -> Value? {
        guard let text = text(value, at: field) else { return nil }
        if let choice = choices.first(where: { $0.0 == text }) { return choice.1 }
        problem(field, .invalidValue, "It must be one of \(choices.map(\.0).joined(separator: ", ")).")
        return nil
    }

    private mutating func parsed<Value>(
        _ value: JSONValue?, at field: String, _ message: String, _ parse: (String) -> Value?
    ) -> Value? {
        guard let text = text(value, at: field) else { return nil }
        if let value = parse(text) { return value }
        problem(field, .invalidValue, message)
        return nil
    }

    private mutating func time(_ value: JSONValue?, at field: String) -> Timestamp? {
        guard let text = text(value, at: field) else { return nil }
        if let time = Timestamp(rfc3339: text) { return time }
        problem(field, .invalidValue, Array(text.utf8).withUnsafeBytes(timeMessage))
        return nil
    }
}

extension [JSONValue.Member] {
    /// Nil also for null, which many languages write for a field that isn't set.
    mutating func take(_ name: String) -> JSONValue? {
        guard let index = firstIndex(where: { $0.name == name }) else { return nil }
        let value = remove(at: index).value
        return value == .null ? nil : value
    }
}
