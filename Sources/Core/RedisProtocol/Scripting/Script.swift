internal import CLua

/// The source of a Lua script, and the options in its first line (`#!lua flags=…`).
package struct Script: Sendable {
    package let source: [UInt8]
    /// The SHA-1 of the source, in lower-case hexadecimal.
    package let digest: String
    /// Whether it has the flag `no-writes`.
    package let isReadOnly: Bool

    package init(source: [UInt8]) throws(ScriptError) {
        self.source = source
        isReadOnly = try Self.flags(of: source).contains("no-writes")
        digest = unsafe String(unsafeUninitializedCapacity: 40) { digits in
            unsafe sandbox_digest(source, source.count, digits.baseAddress)
            return 40
        }
    }

    private static let knownFlags: Set<Substring> = [
        "no-writes", "allow-oom", "allow-stale", "no-cluster", "allow-cross-slot-keys",
    ]
    private static let shebangBytesMax = 1024

    private static func flags(of source: [UInt8]) throws(ScriptError) -> [Substring] {
        guard source.starts(with: "#!".utf8) else { return [] }
        guard let end = source.prefix(shebangBytesMax).firstIndex(of: UInt8(ascii: "\n")) else {
            throw ScriptError(message: "ERR Invalid script shebang")
        }
        let words = String(decoding: source[..<end], as: UTF8.self).split(whereSeparator: \.isWhitespace)
        guard words[0] == "#!lua" else {
            throw ScriptError(message: "ERR Unexpected engine in script shebang: \(words[0])")
        }
        if let option = words.dropFirst().first(where: { !$0.hasPrefix("flags=") }) {
            throw ScriptError(message: "ERR Unknown lua shebang option: \(option)")
        }
        let flags = words.dropFirst().flatMap { $0.dropFirst("flags=".count).split(separator: ",") }
        if let flag = flags.first(where: { !knownFlags.contains($0) }) {
            throw ScriptError(message: "ERR Unexpected flag in script shebang: \(flag)")
        }
        return flags
    }
}

/// Why a script can't be loaded.
package struct ScriptError: Error, Hashable {
    /// The error reply, starting with its code.
    package let message: String
}
