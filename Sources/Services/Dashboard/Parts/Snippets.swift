import Leaderboards
import PageParts

/// Code that submits a valid score to one leaderboard when it is pasted.
struct Snippets {
    typealias Example = (language: String, code: HTML)

    private let api: String
    private let key: HTML
    /// The JSON members of a submission, except for the user. JavaScript and Python read them as they are.
    private let fields: String
    /// The path to which a player's id is appended to join. Nil if scores need no joining.
    private let joinPath: String?

    /// Precondition: `board` is a valid id, so it needs no quoting.
    init(board: String, _ definition: LeaderboardDefinition, url: String, key: String) {
        api = url + "/v1"
        self.key = "<mark>\(key)</mark>"
        let values = definition.columns.indices.map { Words.plain(definition.sampleValue(column: $0)) }
        let score = values.count == 1 ? "\"score\":\(values[0])" : "\"scores\":[\(values.joined(separator: ","))]"
        let build = definition.contest.builds.isRequired ? ",\"build\":\"example\"" : ""
        fields = "\"leaderboard\":\"\(board)\",\(score)\(build)"
        joinPath =
            definition.contest.tournament?.needsJoining == true ? "/leaderboards/\(board)/tournament/players/" : nil
    }

    /// For a publishable key: each signs a guest in first.
    var forDevices: [Example] { [("JavaScript", guestJavaScript), ("curl", guestShell), ("Python", guestPython)] }

    private var guestJavaScript: HTML {
        let join: HTML? = joinPath.map { "await call('PUT', '\($0)' + user, token)\n" }
        return """
            const key = '\(key)'
            const call = (method, path, credential, body) =>
              fetch('\(api)' + path, {
                method,
                headers: { Authorization: 'Bearer ' + credential, 'Content-Type': 'application/json' },
                body: JSON.stringify(body)
              }).then(response => response.json())

            const { user, token } = await call('POST', '/sessions', key, {})
            \(join)const score = {user,\(fields)}
            console.log(await call('POST', '/scores/update', token, score))
            """
    }

    private var guestShell: HTML {
        let join: HTML? = joinPath.map { "call \"$(field token)\" -X PUT \"$API\($0)$(field user)\" >/dev/null\n" }
        return #"""
            API='\#(api)'
            KEY=\#(key)
            call() { curl -sS -H 'Content-Type: application/json' --oauth2-bearer "$@"; }
            field() { echo "$GUEST" | sed -E 's/.*"'$1'":"([^"]*)".*/\1/'; }

            GUEST=$(call $KEY "$API/sessions" -d '{}')
            \#(join)call "$(field token)" "$API/scores/update" \
              -d '{"user":"'"$(field user)"'",\#(fields)}'
            """#
    }

    private var guestPython: HTML {
        let join: HTML? = joinPath.map { "call('PUT', '\($0)' + guest['user'], guest['token'], {})\n" }
        return """
            import json, urllib.request

            def call(method, path, credential, body):
                headers = {'Authorization': 'Bearer ' + credential, 'Content-Type': 'application/json'}
                request = urllib.request.Request('\(api)' + path,
                    json.dumps(body).encode(), headers, method=method)
                return json.load(urllib.request.urlopen(request))

            key = '\(key)'
            guest = call('POST', '/sessions', key, {})
            \(join)score = {"user":guest['user'],\(fields)}
            print(call('POST', '/scores/update', guest['token'], score))
            """
    }

    /// For a secret key.
    var forServers: [Example] {
        let (address, body) = (api + "/scores/update", "{\"user\":\"ann\",\(fields)}")
        return [
            (
                "curl",
                """
                curl \(address) \\
                  -H 'X-Api-Key: \(key)' \\
                  -H 'Content-Type: application/json' \\
                  -d '\(body)'
                """
            ),
            (
                "JavaScript",
                """
                const answer = await fetch('\(address)', {
                  method: 'POST',
                  headers: { 'X-Api-Key': '\(key)', 'Content-Type': 'application/json' },
                  body: JSON.stringify(\(body))
                })
                console.log((await answer.json()).rank)
                """
            ),
            (
                "Python",
                """
                import json, urllib.request

                score = \(body)
                request = urllib.request.Request('\(address)', json.dumps(score).encode(),
                    {'X-Api-Key': '\(key)', 'Content-Type': 'application/json'})
                print(json.load(urllib.request.urlopen(request))['rank'])
                """
            ),
            (
                "Swift",
                """
                import Foundation

                var request = URLRequest(url: URL(string: "\(address)")!)
                request.httpMethod = "POST"
                request.allHTTPHeaderFields = ["X-Api-Key": "\(key)", "Content-Type": "application/json"]
                request.httpBody = Data(#"\(body)"#.utf8)
                let (answer, _) = try await URLSession.shared.data(for: request)
                print(String(decoding: answer, as: UTF8.self))
                """
            ),
            (
                "C#",
                """
                using System.Text;

                var http = new HttpClient();
                http.DefaultRequestHeaders.Add("X-Api-Key", "\(key)");
                var score = "\(body.replacing("\"", with: "\\\""))";
                var answer = await http.PostAsync("\(address)", new StringContent(score, Encoding.UTF8, "application/json"));
                Console.WriteLine(await answer.Content.ReadAsStringAsync());
                """
            ),
        ]
    }
}

extension LeaderboardDefinition {
    /// 120 points or two minutes, moved into the column's range.
    fileprivate func sampleValue(column index: Int) -> Column.Value {
        let usual = 120 * (formatter(column: index).unitsPerSecond ?? 1)
        if let minimum = columns[index].minimum, usual < minimum.double { return minimum }
        if let maximum = columns[index].maximum, usual > maximum.double { return maximum }
        return .decimal(usual)
    }
}
