/// The generated parts of docs/reference/configuration.md: the table of all settings, and the line of facts under each setting's heading.
///
/// The rest of the page is written by hand. `make settings` brings the generated parts up to date.
package enum SettingsPage {
    /// The heading above the table.
    static let title = "## All settings"

    /// The page with its generated parts renewed. Settings without a section of their own get none.
    package static func updated(_ page: String) -> String {
        var lines: [Substring] = []
        var rest = page.split(separator: "\n", omittingEmptySubsequences: false)[...]
        /// Puts a paragraph in the place of the next one, if that is an older version of it.
        func replaceParagraph(with paragraph: [String], _ isOlder: (Substring) -> Bool) {
            rest = rest.drop(while: \.isEmpty)
            rest = rest.drop(while: isOlder).drop(while: \.isEmpty)
            lines += [""] + paragraph.map { $0[...] } + [""]
        }
        while let line = rest.popFirst() {
            lines.append(line)
            if line == title {
                replaceParagraph(with: table) { $0.hasPrefix("|") }
            } else if let key = key(ofSection: line), let setting = Setting.all.first(where: { $0.key == key }) {
                replaceParagraph(with: [setting.facts]) { $0.contains(" · default `") }
            }
        }
        return lines.joined(separator: "\n")
    }

    /// What must be changed by hand: settings without a section, and sections without a setting.
    package static func problems(in page: String) -> [String] {
        let sections = page.split(separator: "\n").compactMap(key(ofSection:))
        let keys = Setting.all.map(\.key)
        return keys.filter { !sections.contains($0) }.map { "\($0) has no section" }
            + sections.filter { !keys.contains($0) }.map { "\($0) has a section and doesn't exist" }
            + (page.contains("\n\(title)\n") ? [] : ["there is no section '\(title)'"])
    }

    private static var table: [String] {
        ["| setting | default | description |", "|---|---|---|"]
            + Setting.all.map { "| [`\($0.key)`](#\($0.key)) | `\($0.defaultText)` | \($0.meaning) |" }
    }

    /// ### `http`
    private static func key(ofSection line: Substring) -> String? {
        line.wholeMatch(of: /### `([^`]+)`/).map { String($0.1) }
    }
}

extension Setting {
    /// `integer, bytes · 1024 to 3145728 · default `1048576` · node`
    fileprivate var facts: String {
        ([type] + (values.isEmpty ? [] : [values]) + ["default `\(defaultText)`", scope.rawValue])
            .joined(separator: " · ")
    }
}
