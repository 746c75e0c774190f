import Formats
import Leaderboards
import PageParts
import ShardModel

/// Code that submits a valid score to one leaderboard when it is pasted.
struct Snippets {
    typealias Example = (language: String, code: HTML)

    let url: String
    let project: String
    let board: String
    let key: HTML
    /// One for each column.
    let values: [String]
    let dimensions: [(name: String, value: String)]
    let needsJoining: Bool
    let startsRun: Bool
    /// The fields of a response that lead to its rank, if a ranking is off.
    let rankPath: [String]
    private let needsBuild: Bool

    /// Precondition: the leaderboard has a valid id, which needs no quoting.
    ///
    /// - Parameter levels: one that exists, for each dimension that has any
    init(
        _ leaderboard: LeaderboardDescription, rules: [ReviewRule], levels: [String: String] = [:], url: String,
        key: String
    ) {
        let definition = leaderboard.definition
        (self.url, project, board) = (url, leaderboard.key.project, leaderboard.key.id)
        self.key = "<mark>\(key)</mark>"
        let best = rules.first { $0.kind == .beyond }?.number
        values = definition.columns.indices.map {
            Words.plain(definition.sampleValue(column: $0, best: $0 == 0 ? best : nil))
        }
        dimensions = definition.dimensionsOfScores.map {
            ($0, levels[$0] ?? definition.allowedValues[$0]?.first ?? "example")
        }
        needsJoining = definition.contest.tournament?.needsJoining == true
        needsBuild = definition.contest.builds.isRequired
        startsRun = definition.contest.runs != nil
        let off = definition.contest.rankingsOff
        rankPath = (off.contains(.scores) ? ["levels"] : []) + (off.contains(.allTime) ? ["windows"] : [])
    }

    var rank: String { rankPath.map { "\($0)[0]." }.joined() + "rank" }

    /// A number, or an array if there are several columns.
    var score: String { values.count == 1 ? values[0] : "[\(values.joined(separator: ", "))]" }

    /// The optional arguments of a submission, in the syntax that the closures supply. Nil if there are none.
    func details(
        pair: (String, String) -> String = { "\($0): \($1)" }, dimensions list: (String) -> String,
        build: (String) -> String
    ) -> String? {
        let pairs = dimensions.map { pair(Self.quoted($0.name), Self.quoted($0.value)) }
        var parts = pairs.isEmpty ? [] : [list(pairs.joined(separator: ", "))]
        if needsBuild { parts.append(build(Self.quoted("example"))) }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }

    /// A JSON string, which all the languages accept as a literal.
    private static func quoted(_ text: String) -> String { JSONValue.string(text).description }

    /// For a secret key.
    var forServers: [Example] {
        let address = url + "/v1/scores/update"
        let fields = [
            "\"user\":\"ann\",\"leaderboard\":\"\(board)\",\"\(values.count == 1 ? "score" : "scores")\":\(score)",
            details(pair: { "\($0):\($1)" }, dimensions: { "\"dimensions\":{\($0)}" }, build: { "\"build\":\($0)" }),
        ]
        let body = "{\(fields.compactMap(\.self).joined(separator: ","))}"
        return [
            (
                "curl",
                """
                curl \(address) \\
                  -H 'X-Api-Key: \(key)' \\
                  -H 'Content-Type: application/json' \\
                  -d '\(body.unicodeScalars.map { $0 == "'" ? "'\\''" : String($0) }.joined())'
                """
            ),
            (
                "JavaScript",
                """
                const response = await fetch('\(address)', {
                  method: 'POST',
                  headers: { 'X-Api-Key': '\(key)', 'Content-Type': 'application/json' },
                  body: JSON.stringify(\(body))
                })
                console.log((await response.json()).\(rank))
                """
            ),
            (
                "Python",
                """
                import json, urllib.request

                score = \(body)
                request = urllib.request.Request('\(address)', json.dumps(score).encode(),
                    {'X-Api-Key': '\(key)', 'Content-Type': 'application/json'})
                print(json.load(urllib.request.urlopen(request))\(rankPath.map { "['\($0)'][0]" }.joined())['rank'])
                """
            ),
            (
                "Swift",
                """
                import Foundation

                var request = URLRequest(url: URL(string: "\(address)")!)
                request.httpMethod = "POST"
                request.allHTTPHeaderFields = ["X-Api-Key": "\(key)", "Content-Type": "application/json"]
                request.httpBody = Data(\(Self.quoted(body)).utf8)
                let (response, _) = try await URLSession.shared.data(for: request)
                print(String(decoding: response, as: UTF8.self))
                """
            ),
            (
                "C#",
                """
                using System.Text;

                var http = new HttpClient();
                http.DefaultRequestHeaders.Add("X-Api-Key", "\(key)");
                var score = \(Self.quoted(body));
                var response = await http.PostAsync("\(address)", new StringContent(score, Encoding.UTF8, "application/json"));
                Console.WriteLine(await response.Content.ReadAsStringAsync());
                """
            ),
        ]
    }
}

extension LeaderboardDefinition {
    /// Those whose values a game sends, and Laurel doesn't choose.
    var dimensionsOfScores: [String] { dimensions.filter { !isCohort($0) && $0 != contest.runs?.options.dimension } }

    /// 120 points or two minutes, moved into the column's range and well short of the best believable score.
    fileprivate func sampleValue(column index: Int, best: Double?) -> Column.Value {
        var usual = 120 * (formatter(column: index).unitsPerSecond ?? 1)
        if let best, abs(best) < 1e15 {
            let margin = abs(best) / 2
            usual =
                prefersLowerScores
                ? max(usual, (best + margin).rounded(.up)) : min(usual, (best - margin).rounded(.down))
        }
        if let minimum = columns[index].minimum, usual < minimum.double { return minimum }
        if let maximum = columns[index].maximum, usual > maximum.double { return maximum }
        return .decimal(usual)
    }
}
