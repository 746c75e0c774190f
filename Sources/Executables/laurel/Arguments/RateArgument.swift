import ArgumentParser
import Formats

/// A rate as people type it: `100/s`, `50/10s:200`, `1000/m`; or `none`.
struct RateArgument: ExpressibleByArgument {
    var value: JSONValue

    init?(argument: String) {
        if argument == "none" {
            value = .null
            return
        }
        let parts = argument.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        let rate = parts[0].split(separator: "/", omittingEmptySubsequences: false)
        guard rate.count == 2, let requests = Int64(rate[0]), let seconds = Self.seconds(rate[1]) else { return nil }
        guard let burst = parts.count == 2 ? Int64(parts[1]) : requests else { return nil }
        value = ["requests": .integer(requests), "seconds": .integer(seconds), "burst": .integer(burst)]
    }

    private static func seconds(_ text: Substring) -> Int64? {
        let units: [Character: Int64] = ["s": 1, "m": 60, "h": 3600]
        guard let last = text.last, let unit = units[last] else { return nil }
        let digits = text.dropLast()
        guard let count = digits.isEmpty ? 1 : Int64(digits), (1...86_400).contains(count) else { return nil }
        return count * unit
    }
}

/// A number, or `unlimited`.
struct LimitArgument: ExpressibleByArgument {
    var value: JSONValue

    init?(argument: String) {
        if argument == "unlimited" {
            value = .null
        } else if let number = Int64(argument), number >= 0 {
            value = .integer(number)
        } else {
            return nil
        }
    }
}
