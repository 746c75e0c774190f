private import Foundation

/// The parts of a URL as libpq reads it: unlike with Foundation, user and port may be given without a host. Missing and
/// empty parts are nil; percent escapes are decoded.
struct URLParts {
    let scheme: String
    private(set) var user: String?
    private(set) var password: String?
    /// Several hosts are separated by commas, and so are their ports, some of which may be empty.
    private(set) var host: String?
    private(set) var port: String?
    /// Without the slash.
    private(set) var path: String?
    private(set) var options: [(name: String, value: String)] = []

    /// Nil if it isn't a URL. A `#` must be escaped.
    init?(_ url: String) {
        guard !url.contains("#"), let mark = url.firstRange(of: "://") else { return nil }
        scheme = String(url[..<mark.lowerBound])
        let (front, query) = Self.cut(url[mark.upperBound...], at: "?")
        let (authority, path) = Self.cut(front, at: "/")
        do {
            self.path = try path.flatMap(Self.decoded)
            var place = authority
            if let sign = authority.lastIndex(of: "@") {
                let (user, password) = Self.cut(authority[..<sign], at: ":")
                self.user = try Self.decoded(user)
                self.password = try password.flatMap(Self.decoded)
                place = authority[authority.index(after: sign)...]
            }
            let servers = place.split(separator: ",", omittingEmptySubsequences: false).map(Self.server)
            if servers.count > 1, servers.contains(where: \.host.isEmpty) { return nil }
            host = try Self.decoded(servers.map(\.host).joined(separator: ",")[...])
            if servers.contains(where: { !$0.port.isEmpty }) {
                port = try Self.decoded(servers.map(\.port).joined(separator: ",")[...])
            }
            for option in (query ?? "").split(separator: "&") {
                let (name, value) = Self.cut(option, at: "=")
                options.append((try Self.decoded(name) ?? "", try value.flatMap(Self.decoded) ?? ""))
            }
        } catch { return nil }
    }

    private struct Malformed: Error {}

    private static func server(_ text: Substring) -> (host: Substring, port: Substring) {
        if text.hasPrefix("["), let end = text.firstIndex(of: "]") {
            // An IPv6 address, whose colons are not the port's. Its zone follows a percent sign.
            let address = text[..<end].dropFirst().replacing("%25", with: "%").replacing("%", with: "%25")
            return (address, cut(text[end...], at: ":").1 ?? "")
        }
        let (host, port) = cut(text, at: ":")
        return (host, port ?? "")
    }

    private static func cut(_ text: Substring, at mark: Character) -> (Substring, Substring?) {
        guard let place = text.firstIndex(of: mark) else { return (text, nil) }
        return (text[..<place], text[text.index(after: place)...])
    }

    private static func decoded(_ text: Substring) throws(Malformed) -> String? {
        guard let text = String(text).removingPercentEncoding else { throw Malformed() }
        return text.isEmpty ? nil : text
    }
}
