import Foundation
import Testing

@testable import Dashboard

@Suite struct AuditWordsTests {
    private static let sources = URL(filePath: #filePath + "/../../../Sources").standardized.path

    /// Texts of the form `noun.verb`: all in the use cases, and elsewhere those in lines that make a note.
    private func actionsInSources() throws -> Set<String> {
        var actions: Set<String> = []
        let action = /"([a-z-]+\.(?:[a-z_-]+|\\\([^"]*))"/
        let runtime = ["Runtime/UseCases", "Runtime/AdminUseCases", "Runtime/Jobs", "Runtime/Tenancy"]
        for folder in runtime + ["Adapters/ControlDatabase", "Services/Dashboard", "Assembly", "Executables"] {
            let root = Self.sources + "/" + folder
            for path in try FileManager.default.subpathsOfDirectory(atPath: root) where path.hasSuffix(".swift") {
                let isChange = ["Accounts/", "Decisions/", "Administration/", "Leaderboards/", "Sessions/"].contains {
                    path.hasPrefix($0)
                }
                for line in try String(contentsOfFile: root + "/" + path, encoding: .utf8).split(separator: "\n")
                where isChange || line.contains("note(") || line.contains("action: ") {
                    for match in line.matches(of: action) {
                        actions.insert(String(match.1))
                    }
                }
            }
        }
        return actions
    }

    @Test("Every action of the audit log has words, and all words have an action")
    func everyAction() throws {
        let differing = try actionsInSources().symmetricDifference(AuditWords.ofAction.keys)
        #expect(differing.sorted() == [])
    }
}
