import Formats
import NIOHTTP1

extension HTTPRequestHead {
    /// Replaces a complete URL, which clients send to a proxy, by its path. Returns the URL's host, which takes
    /// precedence over the header (RFC 9112, 3.2.2). Anything else stays unchanged, and is refused later.
    mutating func resolveTarget() -> String? {
        guard uri.utf8.first != UInt8(ascii: "/"), let (authority, path) = Self.parts(ofURL: uri) else { return nil }
        uri = path
        return authority
    }

    /// Host and port, and the path with its query.
    private static func parts(ofURL url: String) -> (authority: String, path: String)? {
        guard let colon = url.utf8.firstIndex(of: UInt8(ascii: ":")) else { return nil }
        let scheme = url[..<colon].lowercased()
        var rest = url[url.utf8.index(after: colon)...]
        guard scheme == "http" || scheme == "https", rest.hasPrefix("//") else { return nil }
        rest = rest.dropFirst(2)
        let end = rest.utf8.firstIndex { $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "?") } ?? rest.endIndex
        let authority = rest[..<end]
        guard !authority.isEmpty, authority.utf8.allSatisfy(isHostByte) else { return nil }
        let path = rest[end...]
        return (String(authority), path.utf8.first == UInt8(ascii: "/") ? String(path) : "/\(path)")
    }
}
