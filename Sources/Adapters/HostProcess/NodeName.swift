internal import Glibc
internal import Leaderboards

/// A node's name: 1 to 64 letters, digits, `_`, `.` and `-`, so that it fits into log lines, file names and URLs.
package enum NodeName {
    package static func isValid(_ text: String) -> Bool { 1...64 ~= text.utf8.count && text.utf8.allSatisfy(isAllowed) }

    /// The host's name, with `-` in place of other characters.
    package static let ofThisHost: String = {
        var name = [CChar](repeating: 0, count: 256)
        // Foundation's function would query the name servers.
        guard gethostname(&name, name.count - 1) == 0 else { return made(of: "") }
        return made(of: String(decoding: name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }, as: UTF8.self))
    }()

    package static func made(of text: String) -> String {
        let name = text.unicodeScalars.prefix(64).map { scalar in
            scalar.isASCII && isAllowed(UInt8(scalar.value)) ? Character(scalar) : "-"
        }
        return name.isEmpty ? "node" : String(name)
    }

    private static func isAllowed(_ byte: UInt8) -> Bool { byte.isNameByte || byte == UInt8(ascii: ".") }
}
