import Formats
import Leaderboards
import ShardModel
import UseCases

/// The words for a definition's choices in JSON.
enum DefinitionWords {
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
    static let periods: [(String, CalendarCycle.Period)] = CalendarCycle.Period.allCases.map { ($0.rawValue, $0) }
    /// Whether the score is an average, and whether a switch counts from the next season on.
    static let groupScores = [("sum", false), ("average", true)]
    static let switchings = [("at_once", false), ("next_season", true)]
    /// Whether places earn points.
    static let standings = [("sum", false), ("points", true)]
    static let claimHolds: [(String, ClaimHold)] = [("reviews", .reviews), ("confirmation", .confirmation)]
    static let seeds: [(String, RunRule.Seed)] = [("fresh", .fresh), ("season", .season)]
    static let verifiers: [(String, RunRule.Verifier)] = [("server", .server), ("moderator", .moderator)]
    /// Whether recordings are withheld, and whether starting a run uses its attempt.
    static let recordings = [("public", false), ("after_season", true)]
    static let attempts = [("score", false), ("start", true)]
}

/// Reads a leaderboard's definition from JSON, and reports all of its mistakes together.
extension ObjectReader {
    /// The column of a definition without columns: one score, of which the highest counts.
    private static let defaultColumn = Column(name: "score", type: .decimal, order: .descending, operator: .best)

    /// Returns the id, if the document has one, and the definition. Both are valid only if there are no findings.
    func leaderboard() -> (id: String?, definition: LeaderboardDefinition) {
        let id = text("id")
        var definition = LeaderboardDefinition(columns: [Self.defaultColumn])
        for field in DefinitionField.allCases { read(field, into: &definition) }
        definition.nameClans()
        if definition.cohortWindow != nil, !definition.dimensions.contains(Tournament.cohortDimension) {
            definition.dimensions.append(Tournament.cohortDimension)
        }
        // Clients send the response of a dry run back as a definition.
        _ = take("warnings")
        refuseRest()
        if let id, !LeaderboardDefinition.isID(Array(id.utf8)) {
            problem("id", .invalidName, "An id has 1 to 128 of the characters A-Z a-z 0-9 _ - . :")
        }
        // Otherwise this would complain about fields that were replaced by defaults.
        if findings.problems.isEmpty {
            for problem in definition.problems() { findings.add(problem.field, code: problem.code, problem.message) }
        }
        return (id, definition)
    }

    /// Applies the remaining members as a merge patch to the definition as `GET` shows it.
    func patching(_ current: LeaderboardDefinition, id: String) throws(Problem) -> LeaderboardDefinition {
        let patch = JSONValue.object(takeRest())
        if let other = patch["id"], other != .null, other != .string(id) {
            throw Problem(Refusal.immutable(field: "id"))
        }
        var definition = ObjectReader(current.json.merged(with: patch), findings).leaderboard().definition
        definition.keepSpelling(of: current)
        return definition
    }

    /// A field's defaults depend on the fields before it.
    private func read(_ field: DefinitionField, into definition: inout LeaderboardDefinition) {
        let (name, window) = (field.rawValue, definition.usualBoard.window ?? "")
        let type = definition.columns.first?.type ?? .decimal
        switch field {
        case .title: definition.title = text(name)
        case .columns:
            guard let listed = list(name, countMax: Score.columnCountMax) else { return }
            let columns = listed.map { name, value in object(value, at: name) { $0.column(isOnly: listed.count == 1) } }
            definition.columns = columns.map { $0.column }
            for (index, read) in columns.enumerated() { definition.notations[index] = read.notation }
        case .tie: definition.tie = choice(name, DefinitionWords.ties) ?? .first
        case .windows:
            definition.windows = objects(name, countMax: LeaderboardDefinition.windowCountMax) { $0.window() }
        case .dimensions:
            for (name, value) in list(name, countMax: LeaderboardDefinition.dimensionCountMax) ?? [] {
                guard case (let dimension?, let describesRun, let values) = dimension(value, at: name) else { continue }
                definition.dimensions.append(dimension)
                definition.allowedValues[dimension] = values
                if describesRun { definition.runDimensions.insert(dimension) }
            }
        case .expire: definition.expiry = object(name) { $0.expiry() } ?? Expiry()
        case .attachmentLimit: definition.attachmentByteCountMax = integer(name)
        case .builds: definition.contest.builds = object(name) { $0.builds() } ?? BuildRule()
        case .tournament:
            definition.contest.tournament = object(name) { $0.tournament(in: window, type) }
        case .rewards:
            let window = definition.contest.tournament?.window ?? window
            definition.contest.rewards = objects(name, countMax: Reward.countMax) { $0.reward(in: window, type) }
        case .claimHold: definition.contest.claimHold = choice(name, DefinitionWords.claimHolds)
        case .groups:
            definition.contest.groups = objects(name, countMax: LeaderboardDefinition.dimensionCountMax) { $0.group() }
        case .standings:
            let levels = definition.runDimensions.count == 1 ? definition.runDimensions.first : nil
            definition.contest.standings = object(name) { $0.standings(across: levels) }
        case .runs:
            definition.contest.runs = object(name) { $0.runs(in: window) }
        case .onlyDeclaredLevels: definition.contest.allowsOnlyDeclaredLevels = flag(name)
        case .mainRanking: definition.contest.mainRanking = ranking(name)
        case .rankingsOff:
            let listed = list(name, countMax: RankingsOff.words.count) ?? []
            definition.contest.rankingsOff = RankingsOff(
                listed.compactMap { required(choice($1, at: $0, RankingsOff.words), at: $0) })
        }
    }

    /// A single column needs no name.
    private func column(isOnly: Bool) -> (column: Column, notation: Notation?) {
        let name = text("name") ?? (isOnly ? Self.defaultColumn.name : nil)
        let type = choice("type", DefinitionWords.types) ?? .decimal
        let column = Column(
            name: required(name, at: "name") ?? "", type: type,
            order: choice("order", DefinitionWords.orders) ?? .descending,
            operator: choice("operator", DefinitionWords.operators) ?? .best, minimum: bound("min", type),
            maximum: bound("max", type), decimals: integer("decimals"))
        return (column, Notation(format: choice("format", DefinitionWords.formats), unit: text("unit")))
    }

    /// The lowest or highest value of a column. Like a score it may be a string, and a decimal column rounds it.
    func bound(_ name: String, _ type: Column.ValueType?) -> Column.Value? {
        let value = take(name)
        let bound: Column.Value?
        if case .string(let text)? = value {
            do { bound = try numberWritten(as: text) } catch {
                return refuse(name, ProblemCode(error.code), error.message)
            }
        } else {
            bound = number(value, at: name)
        }
        switch (type, bound) {
        case (.decimal, .integer(let integer)?) where Double(exactly: integer) == nil: return .decimal(Double(integer))
        case (.integer, .decimal?):
            return refuse(name, .wrongType, "The column takes whole numbers from \(Int64.min) to \(Int64.max).")
        default: return bound
        }
    }

    /// A dimension that is only a name describes the player.
    private func dimension(_ value: JSONValue, at name: String) -> (
        name: String?, describesRun: Bool, values: [String]?
    ) {
        guard case .object = value else { return (required(text(value, at: name), at: name), false, nil) }
        return object(value, at: name) {
            ($0.requiredText("name"), $0.choice("of", DefinitionWords.owners) ?? false, $0.allowedValues())
        }
    }

    private func allowedValues() -> [String]? {
        list("values", countMax: LeaderboardDefinition.allowedValueCountMax)?.compactMap {
            required(text($0.value, at: $0.name), at: $0.name)
        }
    }

    private func expiry() -> Expiry {
        var expiry = Expiry()
        for (name, path) in Expiry.limits { expiry[keyPath: path] = integer(name) }
        return expiry
    }

    private func window() -> WindowDefinition? {
        let name = requiredText("name")
        let timeZone = text("timezone") ?? "UTC"
        let grace = integer("grace") ?? 0
        let snapshots = integer("snapshots")
        guard let schedule = schedule(), let name else { return nil }
        return WindowDefinition(
            name: name, schedule: schedule, timeZone: timeZone, grace: .seconds(grace), keepingSnapshots: snapshots)
    }

    /// `every`, `cron`, or `from` and `until`.
    private func schedule() -> WindowSchedule? {
        if let every = take("every") { return cycle(every) }
        if let cron = take("cron") {
            guard let text = text(cron, at: "cron") else { return nil }
            do { return .cron(try CronExpression(text)) } catch {
                return refuse("cron", .invalidValue, error.description)
            }
        }
        let (from, until) = (time("from", or: .invalidValue), time("until", or: .invalidValue))
        if let from, let until { return .fixed(from: from, until: until) }
        findings.add(path, .missing, "A window needs every, or cron, or from and until.")
        return nil
    }

    private func cycle(_ every: JSONValue) -> WindowSchedule? {
        if every == .string("all_time") { return .allTime }
        let count = integer("count") ?? 1
        let anchor: CivilDate? = parsed("starting", "A date is written 2026-11-23.", CivilDate.init)
        let time: TimeOfDay = parsed("at", "A time of day is written 04:00.", TimeOfDay.init) ?? .midnight
        let weekday = choice("weekday", DefinitionWords.weekdays) ?? .monday
        let day = integer("day") ?? 1
        let month = integer("month") ?? 1
        guard let period = choice(every, at: "every", DefinitionWords.periods) else { return nil }
        return .every(
            CalendarCycle(period, count: count, anchor: anchor, at: time, weekday: weekday, day: day, month: month))
    }
}

/// Values by type. A wrong one is reported and then counts as absent. Null counts as absent, too.
extension ObjectReader {
    private static let windowFields = [
        "every", "count", "starting", "at", "weekday", "day", "month", "cron", "from", "until", "snapshots",
    ]

    /// Reads a whole document, and throws all of its mistakes.
    static func read<Value>(_ document: JSONValue, _ read: (ObjectReader) throws -> Value) throws -> Value {
        let findings = Findings()
        let value = try read(ObjectReader(document, findings))
        guard findings.problems.isEmpty else { throw Problem(Refusal.invalidDefinition(findings.problems)) }
        return value
    }

    func problem(_ name: String, _ code: ProblemCode, _ message: String) {
        findings.add(field(name), code: code.rawValue, message)
    }

    func refuse<Value>(_ name: String, _ code: ProblemCode, _ message: String) -> Value? {
        problem(name, code, message)
        return nil
    }

    /// Reports the fields that are left over. Null is allowed for the fields of other kinds of windows.
    func refuseRest() {
        for member in takeRest() where member.value != .null || !Self.windowFields.contains(member.name) {
            problem(member.name, .unknownField, "There is no field of this name here.")
        }
    }

    func required<Value>(_ value: Value?, at name: String) -> Value? {
        if value != nil || findings.problems.contains(where: { $0.field == field(name) }) { return value }
        return refuse(name, .missingField, "The field is required.")
    }

    func object<Value>(_ value: JSONValue, at name: String, _ read: (ObjectReader) -> Value) -> Value {
        let inner = ObjectReader(value, at: field(name), findings)
        defer { inner.refuseRest() }
        return read(inner)
    }

    func object<Value>(_ name: String, _ read: (ObjectReader) -> Value) -> Value? {
        take(name).map { object($0, at: name, read) }
    }

    func objects<Value>(_ name: String, countMax: Int, _ read: (ObjectReader) -> Value?) -> [Value] {
        (list(name, countMax: countMax) ?? []).compactMap { object($0.value, at: $0.name, read) }
    }

    /// Elements beyond `countMax` are ignored, since their number is already an error.
    func list(_ name: String, countMax: Int) -> [(name: String, value: JSONValue)]? {
        guard let value = take(name) else { return nil }
        guard case .array(let elements) = value else { return wrongType(name, "an array", value) }
        if elements.count > countMax { problem(name, .tooMany, "At most \(countMax) are allowed.") }
        return elements.prefix(countMax).enumerated().map { ("\(name)[\($0)]", $1) }
    }

    func text(_ name: String) -> String? { text(take(name), at: name) }

    func requiredText(_ name: String) -> String? { text(take(name, required: true), at: name) }

    func text(_ value: JSONValue?, at name: String) -> String? {
        switch value {
        case .string(let text): text
        case nil, .null: nil
        case let value?: wrongType(name, "a string", value)
        }
    }

    func number(_ value: JSONValue?, at name: String) -> Column.Value? {
        switch value {
        case .integer(let integer): .integer(integer)
        case .decimal(let decimal): .decimal(decimal)
        case nil: nil
        case let value?: wrongType(name, "a number", value)
        }
    }

    /// The range of each field lies within 32 bits, and is checked by `LeaderboardDefinition.problems`. Until then, a number
    /// beyond them must not overflow anything.
    func integer(_ name: String) -> Int? { integer(take(name), at: name) }

    func integer(_ value: JSONValue?, at name: String) -> Int? {
        switch number(value, at: name) {
        case .integer(let integer): Int(Int32(clamping: integer))
        case .decimal: refuse(name, .wrongType, "Expected a whole number.")
        case nil: nil
        }
    }

    func choice<Value>(_ name: String, _ words: [(String, Value)]) -> Value? { choice(take(name), at: name, words) }

    func choice<Value>(_ value: JSONValue?, at name: String, _ words: [(String, Value)]) -> Value? {
        guard let text = text(value, at: name) else { return nil }
        if let choice = words.first(where: { $0.0 == text }) { return choice.1 }
        return refuse(name, .invalidValue, "It must be one of \(words.map(\.0).joined(separator: ", ")).")
    }

    private func parsed<Value>(_ name: String, _ message: String, _ parse: (String) -> Value?) -> Value? {
        text(name).flatMap { parse($0) ?? refuse(name, .invalidValue, message) }
    }

    func time(_ name: String, or code: ProblemCode) -> Timestamp? {
        text(name).flatMap { Timestamp(rfc3339: $0) ?? refuse(name, code, Array($0.utf8).withUnsafeBytes(timeMessage)) }
    }
}
