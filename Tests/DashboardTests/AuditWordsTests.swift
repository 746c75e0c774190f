import Foundation
import Testing

@testable import Dashboard

@Suite struct AuditWordsTests {
    private static let sources = URL(filePath: #filePath + "/../../../Sources").standardized.path

    /// The actions that the sources put together from a field of a form, and what each can be.
    private static let composed: [String: [String]] = [
        #"review.\(action)"#: ["review.keep", "review.hide", "review.reopen"],
        #"player.\(action)"#: ["player.hide", "player.show"],
        #"leaderboard.\(action)"#: ["refuse-build", "allow-build", "advance", "fill"].map { "leaderboard." + $0 },
        #"leaderboard.\(form["#: ["replay", "adopt-replay", "undo-replay", "drop-replay"].map { "leaderboard." + $0 },
    ]

    /// Texts of the form `noun.verb`: all in the admin API's changes, and elsewhere those in lines that make a note.
    private func actionsInSources() throws -> Set<String> {
        var actions: Set<String> = []
        let action = /"([a-z]+\.(?:[a-z_-]+|\\\([^"]*))"/
        for folder in ["Runtime/UseCases", "Services/Dashboard", "Executables"] {
            let root = Self.sources + "/" + folder
            for path in try FileManager.default.subpathsOfDirectory(atPath: root) where path.hasSuffix(".swift") {
                let isChange = path.hasPrefix("Decisions/") || path.hasPrefix("Administration/")
                for line in try String(contentsOfFile: root + "/" + path, encoding: .utf8).split(separator: "\n")
                where isChange || line.contains("note(") || line.contains("action: ") {
                    for match in line.matches(of: action) {
                        actions.formUnion(Self.composed[String(match.1)] ?? [String(match.1)])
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
