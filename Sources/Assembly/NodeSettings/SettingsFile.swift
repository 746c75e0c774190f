import Yams

/// A file of settings in YAML, with one `key: value` per line.
struct SettingsFile {
    private(set) var entries: [(key: String, text: String)] = []
    private(set) var problems: [String] = []

    init(_ text: String) {
        let document: Node?
        do {
            document = try Yams.compose(yaml: text)
        } catch {
            problems = [Self.cause(in: text) ?? Self.reason(error)]
            return
        }
        guard let document else { return }
        guard case .mapping(let mapping) = document else {
            // A file with nothing but comments has no settings, which is fine.
            let isEmpty = document.scalar?.string.isEmpty == true
            problems = isEmpty ? [] : [Self.cause(in: text) ?? "is not a list of keys and values"]
            return
        }
        for (key, value) in mapping {
            guard let name = key.string, let text = Self.text(of: value) else {
                problems.append("\(key.string ?? "a key") has no simple value")
                continue
            }
            entries.append((name, text))
        }
    }

    /// The items of a YAML list are joined with commas, as settings with several values expect them.
    private static func text(of value: Node) -> String? {
        guard case .sequence(let items) = value else { return value.scalar?.string }
        let texts = items.compactMap { $0.scalar?.string }
        return texts.count == items.count && !texts.contains("") ? texts.joined(separator: ",") : nil
    }

    /// Finds the invisible mistakes that people make in such files. The parser would complain about a later place.
    private static func cause(in text: String) -> String? {
        for (index, line) in text.split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
            let words = line.drop { $0 == " " || $0 == "\t" }
            if words.isEmpty || words.hasPrefix("#") || line.hasPrefix("---") || line.hasPrefix("...") { continue }
            if let problem = problem(of: line, words) { return "line \(index + 1): \(problem)" }
        }
        return nil
    }

    private static func problem(of line: Substring, _ words: Substring) -> String? {
        if line.prefix(line.count - words.count).contains("\t") {
            return "begins with a tab, which YAML doesn't allow: begin the line with the key"
        }
        if let space = line.first(where: { $0.isWhitespace && $0 != " " && $0 != "\t" }) {
            let code = String(space.unicodeScalars.first!.value, radix: 16, uppercase: true)
            return "has a special space (U+\(code)), probably copied from a web page or a word processor: type it again"
        }
        guard !words.hasPrefix("- ") else { return nil }
        guard let colon = words.firstIndex(where: { $0 == ":" || $0 == "=" }) else { return "is not 'key: value'" }
        let key = words[..<colon].trimmingPrefix(" ")
        let rest = words[words.index(after: colon)...]
        guard words[colon] == ":", rest.isEmpty || rest.first == " " || rest.first == "\t" else {
            let name = key.replacing(#/ +$/#, with: "")
            return "is not 'key: value': write '\(name): …', with a space after the colon"
        }
        if rest.allSatisfy({ "- ".contains($0) }), rest.contains("-") {
            return "a single - needs quotes: \(key): \"-\""
        }
        return line.first == " " ? "begins with a space: begin the line with the key" : nil
    }

    /// Doesn't quote the line, which may contain a secret.
    private static func reason(_ error: any Error) -> String {
        switch error as? YamlError {
        case .scanner(_, let problem, let mark, _), .parser(_, let problem, let mark, _),
            .composer(_, let problem, let mark, _):
            "line \(mark.line): is not YAML: \(problem)"
        case .duplicatedKeysInMapping(let keys, _): "\(keys.sorted().joined(separator: ", ")): is given twice"
        case .reader(let problem, _, _, _): "is not YAML: \(problem)"
        default: "is not YAML"
        }
    }
}
