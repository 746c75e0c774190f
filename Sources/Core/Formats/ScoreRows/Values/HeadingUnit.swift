/// What a heading says about the unit of the plain numbers below it.
enum HeadingUnit: Equatable {
    case absent
    case known(TimeUnit)
    /// It has two readings, as `time_min` and `Le Mans 24 Hours` do, or names a unit that Laurel can't convert.
    case unclear

    /// In `best_min` and `best of day`, they aren't units.
    private static let vague: Set<Substring> = ["d", "day", "h", "hour", "m", "min", "minute", "second"]
    private static let plurals: Set<Substring> = ["hours", "minutes", "seconds", "milliseconds"]
    private static let unknown: Set<Substring> = [
        "tenths", "ticks", "frames", "us", "µs", "μs", "micro", "micros", "microseconds", "ns", "nano", "nanos",
        "nanoseconds",
    ]

    var unit: TimeUnit? { if case .known(let unit) = self { unit } else { nil } }

    init(_ heading: String) {
        let spaced = zip(" " + heading, heading).map {
            ($0.isLowercase || $0.isNumber) && $1.isUppercase ? " \($1)" : "\($1)"
        }
        let words = spaced.joined().lowercased().split { !$0.isLetter && !$0.isNumber && !"'’".contains($0) }
        self = words.contains("per") || heading.contains(":") ? .absent : Self.read(words, of: heading)
    }

    /// Reads `time_seconds`, `lapMs`, `Time (min)`, `Time/s` and `seconds survived`, but no rate such as `m/s`.
    private static func read(_ words: [Substring], of heading: String) -> Self {
        guard let last = words.last else { return .absent }
        if words.contains("milli") || words.contains("thousandths") { return .known(.milliseconds) }
        if words.contains("centi") || words.contains("hundredths") { return .known(.hundredths) }
        if unknown.contains(last) { return .unclear }
        let before = words.dropLast().last ?? ""
        let followsTime = before == "time" || before == "duration"
        let isBracketed = heading.last == ")" || heading.last == "]"
        let isMarked = words.count == 1 || isBracketed || before == "in"
        guard let unit = TimeUnit(word: last), isMarked || !vague.contains(last) else {
            guard let index = words.firstIndex(where: plurals.contains),
                let plural = TimeUnit(word: words[index])
            else { return followsTime && vague.contains(last) ? .unclear : .absent }
            return index > 0 && words[index - 1].allSatisfy(\.isNumber) ? .unclear : .known(plural)
        }
        let followsNumber = !before.isEmpty && before.allSatisfy(\.isNumber)
        if heading.contains("/"), !followsTime { return followsNumber ? .unclear : .absent }
        // As in `min.sec`, `mSec` and `microSeconds`.
        let isCompound = TimeUnit(word: before) == .minutes || words.contains(where: unknown.contains)
        if unit == .seconds, isCompound { return .unclear }
        return followsNumber && !isBracketed && unit.inMilliseconds > 1000 ? .unclear : .known(unit)
    }
}
