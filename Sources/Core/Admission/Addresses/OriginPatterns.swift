/// Matches a browser's origin against the entries of `cors_origins`.
package enum OriginPatterns {
    package static let byteCountMax = 255

    /// Whether a list has the origin, or a wildcard for it: `*`, `https://*.example.com` or `http://localhost:*`.
    ///
    /// It looks up each pattern that could match, so the cost doesn't grow with the number of projects.
    package static func allow(_ origin: String, isListed: (String) -> Bool) -> Bool {
        if isListed(origin) || isListed("*") { return true }
        guard origin.utf8.count <= byteCountMax, let slash = origin.lastIndex(of: "/") else { return false }
        let (scheme, authority) = (origin[...slash], origin[slash...].dropFirst())
        let colon = authority.last == "]" ? nil : authority.lastIndex(of: ":")
        if isListed("\(origin[..<(colon ?? origin.endIndex)]):*") { return true }
        return authority.indices.dropFirst().contains {
            authority[$0] == "." && isListed("\(scheme)*\(authority[$0...])")
        }
    }
}
