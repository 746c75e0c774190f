package import Leaderboards

/// The time in the form of a `Date` header, such as `Sun, 06 Nov 1994 08:49:37 GMT` (RFC 9110, 5.6.7).
///
/// Keeps the text for as long as it is true, since every answer needs it.
package struct HTTPDate {
    private var second = Int64.min
    private var text = ""

    package init() {}

    package mutating func text(at now: Timestamp) -> String {
        let second = now.milliseconds / 1000
        if second != self.second {
            self.second = second
            text = Self.text(of: CivilTime(now))
        }
        return text
    }

    private static let months = [
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
    ]
    private static let days = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]

    /// Reads that form; nil for any other.
    package static func time(_ text: some StringProtocol) -> Timestamp? {
        let parts = text.split(separator: " ")
        guard parts.count == 6, parts[5] == "GMT", let month = months.firstIndex(of: String(parts[2])) else {
            return nil
        }
        return Timestamp(rfc3339: "\(parts[3])-\(zeroPadded(month + 1, 2))-\(parts[1])T\(parts[4])Z")
    }

    private static func text(of time: CivilTime) -> String {
        let date = "\(zeroPadded(time.day, 2)) \(months[time.month - 1]) \(zeroPadded(time.year, 4))"
        let clock = "\(zeroPadded(time.hour, 2)):\(zeroPadded(time.minute, 2)):\(zeroPadded(time.second, 2))"
        return "\(days[time.weekday.rawValue - 1]), \(date) \(clock) GMT"
    }
}

extension HTTPDate {
    /// The time that `Retry-After` names, in seconds or as a date.
    package static func time(retryAfter text: String, at now: Timestamp) -> Timestamp? {
        if let seconds = ClientNumber.integer(text, in: 0...1_000_000) { return now.advanced(by: .seconds(seconds)) }
        return time(text)
    }
}
