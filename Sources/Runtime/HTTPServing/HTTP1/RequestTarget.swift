import Formats
import NIOHTTP1

extension HTTPRequestHead {
    /// Replaces a complete URL, which clients send to a proxy, by its path. Returns the URL's host, which takes
    /// precedence over the header (RFC 9112, 3.2.2). Anything else stays unchanged, and is refused later.
    mutating func resolveTarget() -> String? {
        if uri.utf8.first == UInt8(ascii: "/") { return nil }
        guard let colon = uri.utf8.firstIndex(of: UInt8(ascii: ":")) else { return nil }
        let scheme = uri[..<colon].lowercased()
        var rest = uri[uri.utf8.index(after: colon)...]
        guard scheme == "http" || scheme == "https", rest.hasPrefix("//") else { return nil }
        rest = rest.dropFirst(2)
        let end = rest.utf8.firstIndex { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "?") } ?? rest.endIndex
        let authority = rest[..<end]
        guard !authority.isEmpty, authority.utf8.allSatisfy(isHostByte) else { return nil }
        let path = rest[end...]
        uri = path.utf8.first == UInt8(ascii: "/") ? String(path) : "/\(path)"
        return String(authority)
    }
}
