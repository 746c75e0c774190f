import Synchronization

/// A Swift source without its comments and string literals, so that words in them are not taken for code.
struct SwiftCode {
    let text: String

    /// Several checks read the same files.
    private static let stripped = Mutex<[String: String]>([:])
    private static let imported = Mutex<[String: [String]]>([:])

    init(_ source: String) {
        text = Self.stripped.withLock { stripped in
            if let known = stripped[source] { return known }
            var stripper = Stripper(source)
            let text = stripper.run()
            stripped[source] = text
            return text
        }
    }

    /// The modules that the file imports, in order.
    var imports: [String] {
        let head = text.lines(throughLast: "import ")
        if let known = Self.imported.withLock({ $0[head] }) { return known }
        let modules = head.matches(of: /(?m)^ *(?:(?:@\w+|\w+) +)*import +(?:[a-z]+ +)?(\w+)/).map { String($0.1) }
        Self.imported.withLock { $0[head] = modules }
        return modules
    }

    /// The types that the file declares, nested ones as well.
    var declaredTypes: [String] {
        text.matches(of: /\b(?:struct|class|enum|actor|protocol|typealias)[ \t]+([A-Z]\w*)/).map { String($0.1) }
    }
}

/// Leaves line ends where they are and keeps a literal's quotes. Works on bytes, because characters are slow without optimization.
private struct Stripper {
    private let bytes: [UInt8]
    private var index = 0
    private var output: [UInt8] = []

    private let slash = UInt8(ascii: "/")
    private let hash = UInt8(ascii: "#")
    private let quote = UInt8(ascii: "\"")
    private let backslash = UInt8(ascii: "\\")
    private let newline = UInt8(ascii: "\n")

    init(_ source: String) { bytes = Array(source.utf8) }

    mutating func run() -> String {
        while index < bytes.count {
            let byte = bytes[index]
            if byte == slash, starts("//") {
                while index < bytes.count, bytes[index] != newline { index += 1 }
            } else if byte == slash, starts("/*") {
                skipBlockComment()
            } else if byte == hash || byte == quote, let hashes = stringStart() {
                skipString(hashes: hashes)
            } else {
                output.append(byte)
                index += 1
            }
        }
        return String(decoding: output, as: UTF8.self)
    }

    private func starts(_ word: String, at offset: Int = 0) -> Bool {
        var place = index + offset
        for byte in word.utf8 {
            guard place < bytes.count, bytes[place] == byte else { return false }
            place += 1
        }
        return true
    }

    private mutating func skipBlockComment() {
        var depth = 0
        repeat {
            if starts("/*") {
                depth += 1
                index += 2
            } else if starts("*/") {
                depth -= 1
                index += 2
            } else {
                if bytes[index] == newline { output.append(newline) }
                index += 1
            }
        } while depth > 0 && index < bytes.count
    }

    /// How many hash signs stand before the quote, if a string literal begins here.
    private func stringStart() -> Int? {
        var hashes = 0
        while starts("#", at: hashes) { hashes += 1 }
        return starts("\"", at: hashes) ? hashes : nil
    }

    private mutating func skipString(hashes: Int) {
        index += hashes
        let isMultiline = starts("\"\"\"")
        let quotes = isMultiline ? "\"\"\"" : "\""
        let end = quotes + String(repeating: "#", count: hashes)
        let escape = "\\" + String(repeating: "#", count: hashes)
        output.append(quote)
        index += quotes.count
        while index < bytes.count, bytes[index] != quote || !starts(end) {
            if bytes[index] == backslash, starts(escape) { index += escape.count }
            // A literal that does not end on its line is none: a quote in a regex, say.
            guard index < bytes.count, isMultiline || bytes[index] != newline else { return }
            if bytes[index] == newline { output.append(newline) }
            index += 1
        }
        output.append(quote)
        index += end.count
    }
}
