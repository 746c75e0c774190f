import Testing

/// The manifest names exactly those of our modules that a target imports. The compiler finds a missing one only in
/// `make check`, and a needless one never.
enum Dependencies {
    static func problems(in repository: Repository) -> [String] {
        let targets = targets(in: repository.texts["Package.swift"] ?? "")
        let ours = Set(targets.map(\.name))
        return targets.flatMap { target -> [String] in
            let files = repository.files(in: target.folder, ".swift")
            let imported = ours.intersection(files.flatMap { SwiftCode($0.text).imports })
            let declared = ours.intersection(target.dependencies)
            return imported.subtracting(declared).sorted().map { "\(target.name) imports \($0) without declaring it" }
                + declared.subtracting(imported).sorted().map { "\(target.name) declares \($0) without importing it" }
        }
    }

    static func targets(in manifest: String) -> [(name: String, folder: String, dependencies: [String])] {
        manifest.matches(of: /(target|headers|shim)\(\s*("[^)]*)\)/).map { call in
            let words = call.2.matches(of: /"([^"]+)"/).map { String($0.1) }
            guard call.1 == "target" else { return (words[0], "Sources/System/" + words[0], []) }
            return (String(words[0].split(separator: "/").last!), words[0], Array(words.dropFirst()))
        }
    }
}

@Suite("Dependencies of targets")
struct DependencyTests {
    @Test("Each target declares the modules that it imports, and no others")
    func declared() {
        #expect(Dependencies.targets(in: Repository.here.texts["Package.swift"] ?? "").count > 100)
        #expect(Dependencies.problems(in: .here) == [])
    }

    @Test("Canary: an import that isn't declared, and a dependency that isn't imported, are found")
    func canary() {
        func problems(declaring list: String, _ source: String) -> [String] {
            let manifest = #"target("A/Trees"), target("Tests/Tests", \#(list))"#
            return Dependencies.problems(in: Repository(["Package.swift": manifest, "Tests/Tests/A.swift": source]))
        }
        #expect(problems(declaring: #""Trees", "Logging""#, "import Logging\nimport Trees") == [])
        #expect(problems(declaring: "", "import Trees") == ["Tests imports Trees without declaring it"])
        #expect(problems(declaring: #""Trees""#, "") == ["Tests declares Trees without importing it"])
    }
}
