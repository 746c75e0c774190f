import Admission

/// The origin of a web page, as browsers send it in `Origin`: scheme, host, and the port unless it is the default.
enum Origin {
    private static let defaultPorts: [Substring: UInt16] = ["http": 80, "https": 443]
    private static let loopbackHosts: Set<Substring> = ["localhost", "127.0.0.1", "[::1]"]
    /// No page is served over these. Apps choose their own schemes, such as `capacitor`.
    private static let excludedSchemes: Set<Substring> = ["ftp", "ws", "wss"]

    /// The error in a text; nil if it is an origin or one of the patterns of `OriginPatterns`.
    static func problem(with text: String) -> String? {
        // A page opened from a file sends `null`, or `file://` in some web views.
        if ["*", "null", "file://"].contains(text) { return nil }
        let expected = "An origin is written as https://play.example, with :port unless it is the default, or as *."
        let scheme: Substring = text.prefix { $0.isASCII && ($0.isLowercase || $0.isNumber || "+-.".contains($0)) }
        if scheme == "file" { return "The origin of a page opened from a file is null." }
        guard scheme.first?.isLetter == true, !excludedSchemes.contains(scheme),
            text[scheme.endIndex...].hasPrefix("://")
        else { return expected }
        var rest = text[scheme.endIndex...].dropFirst(3)
        if rest.hasSuffix(":*") {
            return loopbackHosts.contains(rest.dropLast(2))
                ? nil : "Only localhost, 127.0.0.1 and [::1] can have the port *."
        }
        if let colon = rest.lastIndex(of: ":"), !rest.hasSuffix("]") {
            let digits = rest[rest.index(after: colon)...]
            guard let port = UInt16(digits), port > 0, String(port) == digits else { return expected }
            guard port != defaultPorts[scheme] else { return "Leave out the default port, as browsers do." }
            rest = rest[..<colon]
        }
        if rest.hasPrefix("*.") {
            rest = rest.dropFirst(2)
            guard let dot = rest.lastIndex(of: "."), rest[dot...].contains(where: \.isLetter) else {
                return "A wildcard stands for the subdomains of a domain, as in https://*.itch.zone."
            }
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
                    && label.allSatisfy { $0.isASCII && ($0.isLowercase || $0.isNumber || "-_~".contains($0)) }
            }
    }
}
