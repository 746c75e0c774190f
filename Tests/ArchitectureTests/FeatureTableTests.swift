import Testing

@Suite("The table of features")
struct FeatureTableTests {
    private func unproven(in repository: Repository) -> [Substring] {
        let tests = Set(
            repository.paths.filter { $0.hasPrefix("Tests/") }.compactMap {
                $0.split(separator: "/").last?.prefix { $0 != "." }
            })
        return repository.texts["docs/start/features.md"]!.split(separator: "\n").filter { row in
            let named = row.matches(of: /`(\w+)`/).map(\.1)
            return row.contains(/\| (yes|partly) \|/) && (named.isEmpty || !tests.isSuperset(of: named))
        }
    }

    @Test("Each that is there names tests that exist")
    func tests() { #expect(unproven(in: .here) == []) }

    @Test("Canary: a feature without a test, or with one that is gone, is found")
    func canary() {
        let page = "| a | yes | `A` |\n| b | partly | `B` |\n| c | yes | |\n| d | no | |"
        #expect(unproven(in: Repository(["docs/start/features.md": page, "Tests/A.swift": ""])).count == 2)
    }
}
