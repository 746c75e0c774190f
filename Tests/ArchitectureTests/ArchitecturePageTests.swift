import Testing

/// The architecture pages follow requests through the files, and say where new code goes.
enum ArchitecturePage {
    static let document = "docs/ARCHITECTURE.md"

    /// In a drawing, the files of a module stand indented below its name.
    static func problems(in repository: Repository, document: String = document) -> [String] {
        guard let text = repository.texts[document] else { return ["\(document) is missing"] }
        let sources = repository.files(in: "Sources", ".swift").map { $0.path.split(separator: "/") }
        let modules = Set(sources.compactMap { $0.dropFirst(2).first })
        var problems: [String] = []
        var module: Substring?
        for line in text.split(separator: "\n") {
            if let name = line.prefixMatch(of: /\w+/)?.output, modules.contains(name) { module = name }
            let drawn = line.prefixMatch(of: /\ \ ([\w+]+\.swift)/)?.output.1
            for name in line.matches(of: /[\w+]+\.swift/).map(\.output) {
                let isThere = sources.contains { $0.last == name && (name != drawn || $0.dropFirst(2).first == module) }
                if !isThere { problems.append("\(document): there is no \(name) in \(module ?? "Sources")") }
            }
        }
        return problems
    }
}

@Suite("The architecture's page")
struct ArchitecturePageTests {
    @Test(
        "The files that it names exist, in the modules that it draws",
        arguments: [ArchitecturePage.document, "docs/internals/request-paths.md"])
    func files(document: String) { #expect(ArchitecturePage.problems(in: .here, document: document) == []) }

    @Test(
        "Canary: a file that is gone, or in another module, is found",
        arguments: [("Trees\n  Leaf.swift  a\n", 0), ("Trees\n  Twig.swift  a\n", 1), ("Logs\n  Leaf.swift  a\n", 1)])
    func canary(text: String, problems: Int) {
        let files = [
            ArchitecturePage.document: text, "Sources/Core/Trees/Leaf.swift": "", "Sources/Ports/Logs/Log.swift": "",
        ]
        #expect(ArchitecturePage.problems(in: Repository(files)).count == problems)
    }

    @Test(
        "New code may go where the page says",
        arguments: [
            ("Sources/Runtime/Jobs", "import ControlPlane\nimport EventHistories\nimport Leaderboards"),
            ("Sources/Services/Dashboard/Pages", "import ControlPlane\nimport EventHistories\nimport NodeCalls"),
            ("Sources/Core/Leaderboards/Windows", ""),
        ])
    func newCode(folder: String, imports: String) {
        var files = Repository.here.texts
        #expect(files[ArchitecturePage.document]?.contains("`\(folder)`") == true)
        files["\(folder)/SomethingNew.swift"] = imports + "\n"
        #expect(Layering.problems(in: Repository(files)) == [])
    }
}
