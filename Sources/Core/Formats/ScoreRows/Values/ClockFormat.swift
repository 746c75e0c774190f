/// What the fields of a duration with colons mean.
package enum ClockFormat: String, Sendable, CaseIterable {
    /// Two fields are minutes and seconds.
    case standard = "h:mm:ss"
    case hoursAndMinutes = "h:mm"
    case hundredths = "m:ss:cc"
    /// Excel takes a typed 24:01 for hours and saves `24:01:00`. Other programs also save `19:45:00`.
    case padded = "m:ss:00"

    /// Reads `Time (hh:mm)`.
    init?(heading: String) {
        let pattern = heading.lowercased().split { !$0.isLetter && $0 != ":" }.last { $0.contains(":") }
        switch String(pattern?.split(separator: ":").compactMap(\.first) ?? []) {
        case "hms": self = .standard
        case "hm": self = .hoursAndMinutes
        case "msc", "msh", "msm", "mss": self = .hundredths
        default: return nil
        }
    }

    func standardized(_ text: String) -> String {
        let fields = text.split(separator: ":", omittingEmptySubsequences: false)
        return switch self {
        case .hoursAndMinutes where fields.count == 2: text + ":00"
        case .hundredths where fields.count == 3: "\(fields[0]):\(fields[1]).\(fields[2])"
        // 1:02:00 is a slow runner's time.
        case .padded where fields.count == 3 && fields[2] == "00" && fields[0].trimmingPrefix("0").count > 1:
            String(text.dropLast(3))
        default: text
        }
    }
}

/// What a duration without a fraction shows about its file's `ClockFormat`.
enum ClockShape {
    /// `19:45`
    case short
    /// `1:02:03`
    case long
    /// `24:01:00`
    case padded
    /// `24:01:07`
    case overADay
    /// `1:23:78`
    case hundredths

    init?(_ text: String) {
        guard text.scanned({ $0.has(":") && !$0.has(".") }) else { return nil }
        let fields = text.split(separator: ":")
        guard let first = fields.first, let last = fields.last, last.count == 2, fields.count <= 3 else { return nil }
        let isOverADay = first.count == 2 && first >= "24"
        self =
            fields.count < 3
            ? .short : last >= "60" ? .hundredths : !isOverADay ? .long : last == "00" ? .padded : .overADay
    }

    /// The other format that a value of this shape may have, given the shapes in its file.
    func alternative(among shapes: Set<ClockShape>) -> ClockFormat? {
        if self != .short, shapes.contains(.hundredths) { return .hundredths }
        return self == .padded && shapes.contains(.short) && !shapes.contains(.overADay) ? .padded : nil
    }
}
