import Formats
import Leaderboards
import PageParts
import UseCases

/// Converts between a value and the text of a form field.
struct FieldFormat<Value> {
    /// Attributes of the `input` element.
    var attributes: HTML = ""
    let text: (Value) -> String
    /// Throws an `AdminProblem` that says what to enter.
    let parse: (String) throws -> Value

    /// The same format, in which an empty field means nil.
    var optional: FieldFormat<Value?> {
        FieldFormat<Value?>(
            attributes: attributes, text: { $0.map(text) ?? "" }, parse: { $0.isEmpty ? nil : try parse($0) })
    }
}

private func require<Value>(_ value: Value?, _ advice: String) throws -> Value {
    guard let value else { throw AdminProblem(.invalidFields, advice) }
    return value
}

extension FieldFormat<String> {
    static var plain: Self { Self(text: { $0 }, parse: { $0 }) }
}

extension FieldFormat<[String]> {
    static var names: Self {
        Self(
            text: { $0.joined(separator: ", ") },
            parse: { $0.split(separator: ",").map { $0.split(separator: " ").joined(separator: " ") } })
    }

    /// Like `names`, or a JSON array if that would change a value, such as one with a comma.
    static var dimensionValues: Self {
        func written(_ values: [String]) -> String {
            let isPlain = values.allSatisfy { value in
                !value.contains(",") && !value.hasPrefix("[")
                    && value.split(whereSeparator: \.isWhitespace).joined(separator: " ") == value
            }
            return isPlain ? names.text(values) : JSONValue.strings(values).description
        }
        return Self(text: written) { text in
            guard text.hasPrefix("[") else { return try names.parse(text) }
            let problem = AdminProblem(
                .invalidFields, "Enter values with commas between them, or a JSON array of strings.")
            guard case .array(let elements)? = Array(text.utf8).withUnsafeBytes({ try? JSONValue($0) }) else {
                throw problem
            }
            return try elements.map { if case .string(let value) = $0 { value } else { throw problem } }
        }
    }
}

extension FieldFormat<Int> {
    static var count: Self {
        Self(
            attributes: " inputmode=\"numeric\"", text: { String($0) },
            parse: { try require(ClientNumber.integer($0, in: ClientNumber.safeIntegers), "Enter a whole number.") })
    }

    /// Millionths, as a percentage.
    static var percent: Self {
        Self(attributes: " inputmode=\"decimal\"", text: { Words.plain(.decimal(Double($0) / 10_000)) }) { text in
            let share = ClientNumber.decimal(text, in: -1e9...1e9).map { Int(($0 * 10_000).rounded()) }
            return try require(share, "Enter a number, such as 10 or 0.5.")
        }
    }

    static var thousandths: Self {
        Self(attributes: " inputmode=\"decimal\"", text: { Words.plain(Thousandths.value($0)) }) { text in
            try require(
                ClientNumber.decimal(text, in: -1e9...1e9).flatMap(Thousandths.of),
                "Enter a number with up to three decimals.")
        }
    }

    /// Seconds, as in `2d 12h`.
    static var span: Self {
        Self(text: spanText) { try require(seconds(in: $0), "Enter a duration, such as 30m, 12h or 2d 6h.") }
    }

    private static let units: [(sign: Character, seconds: Int)] = [("d", 86400), ("h", 3600), ("m", 60), ("s", 1)]

    private static func spanText(_ seconds: Int) -> String {
        var (rest, parts) = (seconds, [String]())
        for unit in units where rest >= unit.seconds {
            parts.append("\(rest / unit.seconds)\(unit.sign)")
            rest %= unit.seconds
        }
        return parts.joined(separator: " ")
    }

    private static func seconds(in text: String) -> Int? {
        var (rest, total) = (text.lowercased().filter { $0 != " " }[...], 0)
        for unit in units {
            guard let end = rest.firstIndex(of: unit.sign) else { continue }
            guard let number = ClientNumber.integer(rest[..<end], in: 0...Int(UInt32.max)) else { return nil }
            total += number * unit.seconds
            rest = rest[end...].dropFirst()
        }
        return rest.isEmpty || rest == "0" ? total : nil
    }
}

extension FieldFormat<Column.Value> {
    /// A number, or a time such as `1:05.000` if the column holds durations.
    static func score(of column: Column, _ notation: Notation?) -> Self {
        // The column may come from a form, and a formatter needs valid decimals.
        let isValid = (0...Column.decimalsMax).contains(column.decimals ?? 0)
        let formatter = isValid ? ValueFormatter(notation, of: column) : ValueFormatter()
        func written(_ value: Column.Value) -> String {
            // After a change of the column's type, the field has to be parsed again.
            column.bits(of: value) == nil ? "\(value.double)" : formatter.exactDuration(value) ?? Words.plain(value)
        }
        return Self(text: written) { typed in
            let text = typed.filter { !$0.isWhitespace }
            if let duration = notation?.format?.value(ofDuration: text) {
                if column.type == .decimal { return .decimal(duration.double) }
                if case .integer = duration { return duration }
            }
            if column.type == .integer, let number = ClientNumber.opaque(text, as: Int64.self) {
                return .integer(number)
            }
            if column.type == .decimal, let number = ClientNumber.decimal(text, in: ClientNumber.finiteDecimals) {
                return .decimal(number)
            }
            if let second = formatter.unitsPerSecond, let example = formatter.exactDuration(.decimal(65 * second)) {
                throw AdminProblem(.invalidFields, "“\(text)” isn’t a time such as \(example).")
            }
            let example = column.type == .integer ? "1000" : "38.5"
            throw AdminProblem(.invalidFields, "“\(text)” isn’t a number such as \(example).")
        }
    }
}

extension FieldFormat<[UInt8]> {
    static var jsonObject: Self {
        Self(text: { String(decoding: $0, as: UTF8.self) }) { text in
            let value = Array(text.utf8).withUnsafeBytes { try? JSONValue($0) }
            let object = try require(
                value?.kind == .object ? value : nil, "Enter a JSON object, such as {\"coins\":500}.")
            return Array(object.description.utf8)
        }
    }
}

extension FieldFormat<Timestamp> {
    static func time(in zone: TimeZoneRules) -> Self {
        Self(
            attributes: " type=\"datetime-local\" step=\"any\"",
            text: { time in
                // As browsers send it back, so that an unchanged field can be recognized.
                let text = zone.local(at: time).asUTC.description
                return String(text.prefix(time.milliseconds % 60_000 == 0 ? 16 : text.count - 1))
            },
            parse: { text in
                let local = Timestamp(rfc3339: text + "Z") ?? Timestamp(rfc3339: text + ":00Z")
                return zone.timestamp(
                    ofLocal: CivilTime(try require(local, "“\(text)” isn’t a time such as 2031-03-03T18:00.")))
            })
    }
}

extension FieldFormat<TimeOfDay> {
    static var timeOfDay: Self {
        Self(attributes: " type=\"time\"", text: \.description) {
            try require(TimeOfDay($0), "Enter a time of day, such as 04:00.")
        }
    }
}

extension FieldFormat<CivilDate> {
    static var date: Self {
        Self(attributes: " type=\"date\"", text: \.description) {
            try require(CivilDate($0), "Enter a date, such as 2031-03-03.")
        }
    }
}

extension FieldFormat<CronExpression> {
    static var cron: Self {
        Self(text: \.text) { text in
            do { return try CronExpression(text) } catch { throw AdminProblem(.invalidFields, "\(error)") }
        }
    }
}
