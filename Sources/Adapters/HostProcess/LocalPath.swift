/// Tells paths from URLs. The system would take `s3://bucket/game` for a path below a local directory named `s3:`.
package enum LocalPath {
    package struct Refusal: Error, CustomStringConvertible {
        package let description: String
    }

    /// What is wrong with the text, as a sentence without its subject. Nil if it is a path.
    package static func problem(_ text: String) -> String? {
        // The pattern is compiled on each use, and metrics read many files.
        guard text.utf8.contains(UInt8(ascii: ":")) else { return nil }
        guard text.prefixMatch(of: #/\s*[A-Za-z][A-Za-z0-9+.:_-]*:\/\//#) != nil else { return nil }
        return "is a URL, but a path on this machine is required"
    }

    /// Returns the text, unless it is a URL.
    @Sendable package static func checked(_ text: String) throws -> String {
        if let problem = problem(text) { throw Refusal(description: "it \(problem)") }
        return text
    }
}
