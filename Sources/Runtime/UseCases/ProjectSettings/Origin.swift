import Admission

/// The origin of a web page, as browsers send it in `Origin`: scheme, host, and the port unless it is the default.
enum Origin {
    /// The error in a text; nil if it is an origin or `*`.
    static func problem(with text: String) -> String? {
        if text == "*" { return nil }
        let expected = "An origin is written as https://play.example, with :port unless it is the default, or as *."
        let scheme: Substring
        var rest = text[...]
        if rest.hasPrefix("https://") {
            scheme = "https"
        } else if rest.hasPrefix("http://") {
            scheme = "http"
        } else {
            return expected
        }
        rest = rest.dropFirst(scheme.count + 3)
        if let colon = rest.lastIndex(of: ":"), !rest.hasSuffix("]") {
            let digits = rest[rest.index(after: colon)...]
            guard let port = UInt16(digits), port > 0, String(port) == digits else { return expected }
            guard port != (scheme == "https" ? 443 : 80) else {
                return "Leave out the default port, as browsers do."
            }
            rest = rest[..<colon]
        }
        return isHost(rest) ? nil : expected
    }

    /// Browsers write hosts in lower case, and IPv6 addresses in brackets.
    static func isHost(_ text: Substring) -> Bool {
        if text.hasPrefix("["), text.hasSuffix("]") {
            let address = text.dropFirst().dropLast()
            return address.contains(":") && IPAddress(address) != nil
        }
        let labels = text.split(separator: ".", omittingEmptySubsequences: false)
        return text.utf8.count <= 253
            && labels.allSatisfy { label in
                (1...63).contains(label.utf8.count) && label.first != "-" && label.last != "-"
                    && label.utf8.allSatisfy {
                        (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0)
                            || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) || "-_~".utf8.contains($0)
                    }
            }
    }
}
