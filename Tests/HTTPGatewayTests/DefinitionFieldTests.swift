import Formats
import Foundation
import Leaderboards
import ShardModel
import Testing
import UseCases

@testable import HTTPGateway

@Suite("The table of a definition's fields")
struct DefinitionFieldTests {
    private let properties = DefinitionField.allCases.flatMap(\.properties)
    private let plain = LeaderboardDefinition(columns: [
        Column(name: "a", type: .integer, order: .ascending, operator: .sum)
    ])

    /// Differs from `plain` in everything that a user can set.
    private func full() throws -> LeaderboardDefinition {
        let text = """
            {"title": "Cup", "columns": [{"name": "b", "type": "integer", "format": "number"}], "tie": "last",
             "windows": [{"name": "week", "every": "week"}],
             "dimensions": [{"name": "clan", "values": ["red"]}, {"name": "track", "of": "run"}],
             "expire": {"idle_days": 30, "seasons_kept": 5, "attachment_days": 7}, "max_attachment_bytes": 100,
             "builds": {"refused": ["1.0"], "required": true}, "tournament": {"attempts": 3},
             "rewards": [{"name": "gold", "rank": 1}], "hold_claims": "reviews", "groups": [{"dimension": "clan"}],
             "standings": {"points": [3, 1]}, "runs": {"required": true}, "main_ranking": "clans",
             "rankings_off": ["all-time"], "only_declared_levels": true}
            """
        return try read(Array(text.utf8).withUnsafeBytes { try JSONValue($0) })
    }

    private func read(_ json: JSONValue) throws -> LeaderboardDefinition {
        try ObjectReader.read(json) { $0.leaderboard().definition }
    }

    /// Its stored properties by path, and those of the structs that only group some.
    private func stored(_ value: Any, in prefix: String = "") -> [String: String] {
        var found: [String: String] = [:]
        for (label, child) in Mirror(reflecting: value).children {
            let path = prefix + (label ?? "")
            let isGroup = child is Expiry || child is Contest || child is BuildRule
            found.merge(isGroup ? stored(child, in: path + ".") : [path: "\(child)"]) { $1 }
        }
        return found
    }

    @Test("It has each stored property once, except those that only the shard sets")
    func storedProperties() throws {
        let (full, before) = (try full(), stored(plain))
        var covered = ["clockOffsetMilliseconds", "expiry.idleSince", "version"]
        for property in properties {
            var changed = plain
            property.copy(full, &changed)
            #expect(!property.isEqual(plain, changed) && property.isEqual(full, changed))
            covered += stored(changed).filter { before[$0] != $1 }.keys
        }
        #expect(covered.sorted() == before.keys.sorted())
    }

    @Test("JSON, the log and a merge keep every field")
    func roundTrips() throws {
        let full = try full()
        #expect(try read(full.json) == full)
        #expect(try LeaderboardDefinition.decode(full.encoded) == full)
        #expect(plain.merging(full, since: plain) == full)
        let others = DefinitionField.allCases.filter { !$0.decidesRankings }.map(\.rawValue)
        #expect(Set(plain.otherFieldsChanged(by: full)) == Set(others + ["builds", "format"]))
    }

    @Test("OpenAPI describes the same fields")
    func openAPI() throws {
        let file = URL(filePath: #filePath).appending(path: "../../../docs/openapi.yaml").standardized
        let lines = try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n")
        let schema = lines.drop { $0 != "    Definition:" }.dropFirst().prefix { $0.hasPrefix("      ") }
        func names(atDepth depth: Int) -> Set<String> {
            Set(
                schema.compactMap { $0.prefixMatch(of: /(\ +)(\w+):/) }.filter { $0.1.count == depth }.map {
                    String($0.2)
                })
        }
        #expect(names(atDepth: 8) == Set(DefinitionField.allCases.map(\.rawValue)))
        #expect(names(atDepth: 12) == Set(properties.compactMap(\.member)))
    }
}
