import Foundation
import Testing

/// The shard is a small kernel, and components that neither share state nor depend on each other in a circle.
///
/// A component's *state* is its property of `ComponentStates`, the keys of its notes, and what it keeps in a kernel type.
/// It *depends* on another if it names that one's view, one of its types, or a member that nothing else declares.
struct ComponentRules {
    static let engine = "Sources/Core/ShardEngine"
    private static let embeddedState = [
        "members.reviews": "Reviews", "members.attachments": "Attachments", "members.renames": "Profiles",
        "members.nextSettling": "AtomicSubmissions", "members.erasedCache": "Results", "board.exports": "Exports",
        "account.banned": "Bans", "account.adoptions": "Adoptions",
    ]

    /// Lines of code by component. The kernel has the empty name.
    private var lines: [String: [Substring]] = [:]
    private var stateOwners = embeddedState
    private var declarers: [String: Set<String>] = [:]

    init(_ repository: Repository) {
        for (path, text) in repository.files(in: Self.engine, ".swift") {
            let folders = path.split(separator: "/")
            let component = folders[3] == "Components" ? String(folders[4]) : ""
            lines[component, default: []] += SwiftCode(text).text.split(separator: "\n")
        }
        for (component, lines) in lines { addDeclarations(in: lines, of: component) }
    }

    var problems: [String] {
        var problems: [String] = []
        var uses: [String: Set<String>] = [:]
        for (component, lines) in lines where !component.isEmpty {
            let names = Set(lines.flatMap(Self.names))
            for name in names where stateOwners[name, default: component] != component {
                problems.append("\(component) names \(name)")
            }
            let owners = names.compactMap { declarers[$0] }.filter { $0.count == 1 }
            uses[component] = Set(owners.joined()).subtracting([component, ""])
            let handler = lines.drop { !$0.hasPrefix("    func handle(") }.prefix { $0 != "    }" }
            if !handler.contains("        switch event {")
                || handler.contains(where: { $0.hasPrefix("        default") })
            {
                problems.append("\(component) doesn't decide about each event")
            }
        }
        // Removes those that use none of the others, or that none of them uses, until only cycles are left.
        while let free = uses.first(where: { name, used in
            used.isDisjoint(with: uses.keys) || !uses.values.contains { $0.contains(name) }
        }) {
            uses[free.key] = nil
        }
        return (problems + uses.keys.map { "\($0) is in a cycle" }).sorted()
    }

    var componentNames: Set<String> { Set(lines.keys).subtracting([""]) }

    private mutating func addDeclarations(in lines: [Substring], of component: String) {
        var extended: Substring?
        for line in lines {
            let words = Self.words(line)
            if line.first != " " { extended = words.first == "extension" ? words[1] : nil }
            for (keyword, name) in zip(words, words.dropFirst()) {
                switch keyword {
                case "struct", "class", "enum":
                    declarers[String(name), default: []].insert(line.first == " " ? "" : component)
                case "var" where line.hasSuffix("(shard: self) }"):
                    let view = String(words[words.count - 3])
                    declarers["shard.\(name)"] = self.lines[view] == nil ? [""] : [view]
                    stateOwners["states.\(name)"] = view
                case "func", "var", "let", "case":
                    let isMember = extended != nil && !line.hasPrefix("     ") && !words[0].hasSuffix("private")
                    declarers[".\(name)", default: []].insert(isMember ? component : "")
                    guard isMember, !component.isEmpty else { break }
                    if extended == "Note" { stateOwners["Note.\(name)"] = component }
                    if extended == "SeasonNote" { stateOwners["note.\(name)"] = component }
                default: break
                }
            }
        }
    }

    private static func words(_ line: Substring) -> [Substring] { line.split { !$0.isLetter && !$0.isNumber } }

    /// For `a?.b`: `a`, `.b` and `a.b`.
    private static func names(in line: Substring) -> [String] {
        let paths = line.split { !$0.isLetter && !$0.isNumber && !".?!".contains($0) }.map(words)
        var names: [String] = []
        for path in paths {
            if let first = path.first { names.append(String(first)) }
            for (base, member) in zip(path, path.dropFirst()) {
                names.append(".\(member)")
                names.append("\(base).\(member)")
            }
        }
        return names
    }
}

@Suite("The shard's components")
struct ComponentTests {
    @Test("Each is registered, none names another's state, and there is no cycle between them")
    func independent() throws {
        let rules = ComponentRules(.here)
        #expect(rules.problems == [])
        let list = try #require(Repository.here.texts["\(ComponentRules.engine)/ComponentList.swift"])
        #expect(Set(list.matches(of: /(\w+)\.self/).map { String($0.1) }) == rules.componentNames)
    }

    @Test("The kernel stays small")
    func kernel() throws {
        let files = Repository.here.files(in: "Sources", ".swift").filter { $0.text.contains("\nextension Shard {") }
        #expect((1...40).contains(files.count))
        #expect(files.map(\.path).filter { $0.contains("/Components/") } == [])
        let shard = try #require(Repository.here.texts["\(ComponentRules.engine)/Kernel/Shard.swift"])
        let body = SwiftCode(shard).text.split(separator: "\n").prefix { $0 != "}" }
        let stored = body.filter { $0.prefixMatch(of: /\ {4}(\S+\ )*?(var|let)\ [^{]*(=|$)/) != nil }
        #expect((1...25).contains(stored.count))
    }

    @Test(
        "Canary: shared state, a cycle and an undecided event are found",
        arguments: [
            ("_ = shard.states.bans", []), ("_ = shard.states.trash", ["Bans names states.trash"]),
            ("shard.trash.empty()", ["Bans is in a cycle", "Trash is in a cycle"]),
            ("_ = TrashItem()", ["Bans is in a cycle", "Trash is in a cycle"]),
            ("_ = Note.absences", ["Bans is in a cycle", "Bans names Note.absences", "Trash is in a cycle"]),
            ("default: break", ["Bans doesn't decide about each event"]),
        ])
    func canary(line: String, problems: [String]) {
        func handler(_ line: String) -> String {
            "    func handle() {\n        switch event {\n        \(line)\n    }\n"
        }
        let engine = ComponentRules.engine
        let files = [
            "\(engine)/Kernel/Views.swift":
                "    var bans: Bans { Bans(shard: self) }\n    var trash: Trash { Trash(shard: self) }",
            "\(engine)/Components/Bans/Bans.swift": handler(line),
            "\(engine)/Components/Trash/Trash.swift": handler("shard.bans.lift()")
                + "struct TrashItem {}\nextension Note {\n    static let absences = 0\n}",
        ]
        #expect(ComponentRules(Repository(files)).problems == problems)
    }
}
