/// `https://host[:port]/path?query`, or the same with `http`: without user, password or fragment.
package struct WebAddress: Hashable, Sendable {
    package let text: String
    package let isSecure: Bool
    /// A name or an IP address, in lower case and without brackets. The address that it resolves to must be checked
    /// before anything is sent there.
    package let host: String
    package let port: Int
    /// The path with the query.
    package let path: String
    /// What precedes the path, in lower case.
    package let origin: String

    package static let byteCountMax = 2000

    package init?(_ text: String) {
        let isSecure = text.prefix(8).lowercased() == "https://"
        guard isSecure || text.prefix(7).lowercased() == "http://", text.utf8.count <= Self.byteCountMax,
            text.utf8.allSatisfy({ 0x21...0x7E ~= $0 && $0 != UInt8(ascii: "#") && $0 != UInt8(ascii: "\\") })
        else { return nil }
        let rest = text.dropFirst(isSecure ? 8 : 7)
        let authority = rest.prefix { $0 != "/" && $0 != "?" }
        let path = rest[authority.endIndex...]
        guard let (host, port) = Self.parts(of: authority) else { return nil }
        self.text = text
        self.isSecure = isSecure
        self.host = host.lowercased()
        self.port = port ?? (isSecure ? 443 : 80)
        self.path = path.first == "/" ? String(path) : "/\(path)"
        origin = text[..<authority.endIndex].lowercased()
    }

    /// The URL of something below this path, with the same query.
    package func appending(_ component: String) -> String {
        let folder = path.prefix { $0 != "?" }
        return "\(origin)\(folder)\(folder.last == "/" ? "" : "/")\(component)\(path[folder.endIndex...])"
    }

    /// The text with percent-encoding for what RFC 3986 doesn't allow in a path or query. Escapes stay as they are.
    /// Foundation, if it finds one such character, encodes the escapes beside it a second time.
    package var encodedText: String {
        guard text.utf8.count > origin.utf8.count else { return origin }
        let bytes = Array(path.utf8)
        var encoded = origin
        for (index, byte) in bytes.enumerated() {
            let character = Character(Unicode.Scalar(byte))
            let digits = bytes.dropFirst(index + 1).prefix(2).filter { Character(Unicode.Scalar($0)).isHexDigit }
            let isAllowed = character == "%" ? digits.count == 2 : !"\"<>[]^`{|}".utf8.contains(byte)
            encoded += isAllowed ? String(character) : "%" + String(byte, radix: 16, uppercase: true)
        }
        return encoded
    }

    private static func parts(of authority: Substring) -> (host: Substring, port: Int?)? {
        var host = authority
        var port: Substring?
        if authority.first == "[" {
            guard let end = authority.firstIndex(of: "]") else { return nil }
            host = authority[..<end].dropFirst()
            let rest = authority[end...].dropFirst()
            guard IPAddress(host) != nil, host.contains(":"), rest.isEmpty || rest.first == ":" else { return nil }
            if !rest.isEmpty { port = rest.dropFirst() }
        } else {
            if let colon = authority.firstIndex(of: ":") {
                host = authority[..<colon]
                port = authority[colon...].dropFirst()
            }
            guard 1...253 ~= host.utf8.count, host.utf8.allSatisfy(isHostByte), host.first != ".", host.first != "-"
            else { return nil }
        }
        guard let port else { return (host, nil) }
        guard 1...5 ~= port.utf8.count, port.utf8.allSatisfy(\.isDigit), let number = UInt16(port), number > 0 else {
            return nil
        }
        return (host, Int(number))
    }
}

private func isHostByte(_ byte: UInt8) -> Bool {
    byte.isLetter || byte.isDigit || "-._~".utf8.contains(byte)
}
