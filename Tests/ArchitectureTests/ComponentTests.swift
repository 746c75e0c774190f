import Foundation
import Testing

/// `Tests/Engine` checks who names what. These rules need no compiler.
@Suite("The shard's components")
struct ComponentTests {
    private static let engine = "Sources/Core/ShardEngine"

    /// The code of each folder in `Components`.
    private func components(in repository: Repository) -> [String: [Substring]] {
        var lines: [String: [Substring]] = [:]
        for (path, text) in repository.files(in: "\(Self.engine)/Components", ".swift") {
            lines[String(path.split(separator: "/")[4]), default: []] += SwiftCode(text).text.split(separator: "\n")
        }
        return lines
    }

    private func decidesEachEvent(_ lines: [Substring]) -> Bool {
        let handler = lines.drop { !$0.hasPrefix("    func handle(") }.prefix { $0 != "    }" }
        return handler.contains("        switch event {") && !handler.contains { $0.hasPrefix("        default") }
    }

    @Test("Each is listed, and decides about each event")
    func complete() throws {
        let components = components(in: .here)
        let file = try #require(Repository.here.texts["\(Self.engine)/ComponentList.swift"])
        let list = try #require(file.components(separatedBy: "func timedWork").first)
        #expect(Set(list.matches(of: /(\w+)\.self/).map { String($0.1) }) == Set(components.keys))
        #expect(components.filter { !decidesEachEvent($0.value) }.keys.sorted() == [])
    }

    @Test("Canary: a default is found", arguments: ["case .purge: break", "default: break"])
    func canary(line: String) {
        let handler = "    func handle() {\n        switch event {\n        \(line)\n    }\n"
        let found = components(in: Repository(["\(Self.engine)/Components/Bans/Bans.swift": handler]))
        #expect(found.mapValues(decidesEachEvent) == ["Bans": line.hasPrefix("case")])
    }
}
