import AdminUseCases
import ControlPlane
import Formats
import Leaderboards
import PageParts
import UseCases

/// A form field for one member of a JSON document of the admin API. An empty field stands for null.
struct SettingField {
    enum Kind {
        case line(FieldFormat<JSONValue>)
        /// Gets a row of its own.
        case longLine(FieldFormat<JSONValue>)
        /// The first option is shown if the member is missing.
        case choice([FormBinder.Choice<JSONValue>])
        /// A checkbox for each string that the array may contain.
        case checkboxes([(value: String, label: HTML)])
        /// Never shown, not even after a refusal. An empty field keeps the secret.
        case secret(isRemovable: Bool)

        static func toggle(_ usual: Bool, _ usualLabel: String, or otherLabel: String) -> Self {
            .choice([(usual, usualLabel), (!usual, otherLabel)].map { ($0 ? "yes" : "no", .boolean($0), $1) })
        }

        static func words(_ options: KeyValuePairs<String, String>) -> Self {
            .choice(options.map { ($0.key, .string($0.key), $0.value) })
        }
    }

    /// Such as `["sessions", "guests"]`.
    let path: [String]
    /// Unique in its form.
    let name: String
    let label: String
    let kind: Kind
    let hint: String?

    init(_ path: String, named name: String? = nil, _ label: String, _ kind: Kind, _ hint: String? = nil) {
        self.path = path.split(separator: ".").map(String.init)
        self.name = name ?? self.path[self.path.count - 1]
        self.label = label
        self.kind = kind
        self.hint = hint
    }

    static var leaderboards: Self {
        Self(
            "leaderboards", "Restrict to leaderboards", .longLine(.strings),
            "Comma-separated IDs or prefixes, such as ranked-*. Leave empty for all leaderboards.")
    }
}

extension FieldFormat<JSONValue> {
    static var string: Self { wrapping(.plain, JSONValue.string) { $0.asString } }
    static var strings: Self { wrapping(.names, JSONValue.strings) { $0.asArray.compactMap(\.asString) } }
    static var integer: Self { wrapping(FieldFormat<Int>.count, { .integer($0) }) { $0.asInteger } }

    static var seconds: Self {
        let span = FieldFormat<Int>.span
        let format = FieldFormat<Int>(text: { $0 == 0 ? "0s" : span.text($0) }, parse: span.parse)
        return wrapping(format, { .integer($0) }) { $0.asInteger }
    }

    static var utcTime: Self {
        wrapping(FieldFormat<Timestamp>.time(in: .utc), { .string($0.description) }) {
            $0.asString.flatMap { Timestamp(rfc3339: $0) }
        }
    }

    static var rate: Self {
        wrapping(FieldFormat<Rate>.rate, { $0.json }) { Rate.read(ObjectReader(["rate": $0], Findings()), "rate") }
    }

    private static func wrapping<Typed>(
        _ format: FieldFormat<Typed>, _ encode: @escaping (Typed) -> JSONValue,
        decode: @escaping (JSONValue) -> Typed?
    ) -> Self {
        Self(
            attributes: format.attributes, text: { decode($0).map(format.text) ?? "" },
            parse: { $0.isEmpty ? .null : encode(try format.parse($0)) })
    }
}

extension JSONValue {
    var asString: String? { if case .string(let text) = self { text } else { nil } }
    var asArray: [JSONValue] { if case .array(let elements) = self { elements } else { [] } }
    fileprivate var asInteger: Int? { if case .integer(let number) = self { Int(number) } else { nil } }

    /// Unlike a merge, it keeps a null.
    func setting(_ path: ArraySlice<String>, to value: JSONValue) -> JSONValue {
        guard let name = path.first else { return value }
        let others: [Member] = if case .object(let members) = self { members.filter { $0.name != name } } else { [] }
        return .object(others + [Member(name, (self[name] ?? .null).setting(path.dropFirst(), to: value))])
    }
}

extension FieldFormat<Rate> {
    private static let periods = ["second": 1, "minute": 60, "hour": 3600, "day": 86_400]

    /// `60 per minute, 20 at once`. Without the second part, all may come at once.
    fileprivate static var rate: Self {
        Self(text: words, parse: rate(in:))
    }

    private static func words(for rate: Rate) -> String {
        let period = periods.first { $0.value == rate.seconds }?.key ?? "\(rate.seconds) seconds"
        return "\(rate.requests) per \(period)" + (rate.burst == rate.requests ? "" : ", \(rate.burst) at once")
    }

    private static func rate(in text: String) throws -> Rate {
        func number(_ digits: Substring) -> Int { ClientNumber.integer(digits, in: 1...10_000_000) ?? 0 }
        if text.utf8.count < 100,
            let match = text.lowercased().wholeMatch(
                of: /(\d+) *(?:per|an?|\/) *(\d+)? *([a-z]+?)s?(?:,? +(\d+) at once)?/),
            let period = periods[String(match.3)],
            case let rate = Rate(
                requests: number(match.1), seconds: period * number(match.2 ?? "1"), burst: number(match.4 ?? match.1)),
            rate.isValid
        {
            return rate
        }
        throw AdminProblem(
            .invalidFields, "Enter a rate such as “5 per second” or “60 per minute, 20 at once”, for at most a day.")
    }
}
