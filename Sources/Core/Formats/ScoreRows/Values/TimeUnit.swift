import Leaderboards

/// A unit that a cell or a heading names. The raw value is its symbol.
enum TimeUnit: String, CaseIterable {
    case days = "d"
    case hours = "h"
    case minutes = "min"
    case seconds = "s"
    case hundredths = "cs"
    case milliseconds = "ms"

    /// - Parameter word: in lowercase
    init?(word: Substring) {
        switch word {
        case "d", "day", "days": self = .days
        case "h", "hr", "hrs", "hour", "hours", "時間", "小时", "시간": self = .hours
        case "m", "min", "mins", "minute", "minutes", "分", "분": self = .minutes
        case "s", "sec", "secs", "second", "seconds", "秒", "초": self = .seconds
        case "cs", "centiseconds", "hundredths": self = .hundredths
        case "ms", "msec", "msecs", "millis", "millisec", "millisecs", "millisecond", "milliseconds", "thousandths":
            self = .milliseconds
        default: return nil
        }
    }

    var inMilliseconds: Double {
        switch self {
        case .days: 86_400_000
        case .hours: 3_600_000
        case .minutes: 60_000
        case .seconds: 1000
        case .hundredths: 10
        case .milliseconds: 1
        }
    }
}

extension DurationUnit {
    func value(_ value: Column.Value, countedIn unit: TimeUnit) -> Column.Value {
        switch unit {
        case .seconds: self.value(value, from: .seconds)
        case .milliseconds: self.value(value, from: .milliseconds)
        default: self.value(ofMilliseconds: value.double * unit.inMilliseconds)
        }
    }

    /// Rounds to nanoseconds, which removes the error of a multiplication.
    func value(ofMilliseconds count: Double) -> Column.Value {
        let whole = count.rounded()
        let exact = abs(count - whole) < 1e-6 ? whole : (count * 1e6).rounded() / 1e6
        return value(Int64(exactly: exact).map { .integer($0) } ?? .decimal(exact), from: .milliseconds)
    }

    func value(_ value: Column.Value, from unit: DurationUnit) -> Column.Value {
        if unit == self { return value }
        // Scaled as text, because 1.001 * 1000 isn't 1001.
        let scaled =
            ClientNumber.decimal("\(value.double)e\(self == .seconds ? -3 : 3)", in: ClientNumber.finiteDecimals)
            ?? value.double * (self == .seconds ? 0.001 : 1000)
        return Int64(exactly: scaled).map { .integer($0) } ?? .decimal(scaled)
    }
}
