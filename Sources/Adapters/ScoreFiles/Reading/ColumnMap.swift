package import ScoreImports

/// Which column is what. Names are compared by their letters and digits alone, so `Player ID` is `player_id`.
package struct ColumnMap {
    package enum Role: String {
        case user, score
    }

    let names: [String]
    let user: Int
    let scores: [Int]
    let leaderboard: Int?
    let time: Int?
    /// A JSON object.
    let metadata: Int?
    let extras: [(name: String, index: Int)]
    let dimensions: [(name: String, index: Int)]

    // The first that is there counts. Ids come before names, which players can change.
    private static let displayNames = ["username", "displayname", "playername", "nickname", "name"]
    private static let users =
        ["userid", "ownerid", "memberid", "playfabid", "entityid", "playerid", "user", "member", "player"]
        + displayNames
    private static let scores = ["score", "scores1", "statvalue", "highscore", "points"]
    private static let times = ["at", "updatedat", "updatetime", "lastupdated", "timestamp", "datetime", "date"]

    /// What a person has to name before a table can be read.
    package static func missing(in names: [String], _ options: ImportOptions) -> Role? {
        if find(options.user.map { [$0] } ?? users, in: names) == nil { return .user }
        return find(options.scores.isEmpty ? scores : options.scores, in: names) == nil ? .score : nil
    }

    init(_ names: [String], _ options: ImportOptions) throws {
        let list = "The columns are \(names.filter { !$0.isEmpty }.prefix(30).map(quoted).joined(separator: ", "))."
        func column(_ given: String?, or usual: [String] = [], _ option: String) throws -> Int {
            guard let index = Self.find(given.map { [$0] } ?? usual, in: names) else {
                if let given { throw ImportProblem("There is no column \(quoted(given)). \(list)") }
                throw ImportProblem(
                    "Name a column with --\(option). \(list)",
                    inDashboard: "Choose the \(option == "user" ? "player" : option) column. \(list)")
            }
            if names.count(where: { $0 == names[index] }) > 1 {
                throw ImportProblem("Two columns are named \(quoted(names[index])). Rename one.")
            }
            return index
        }
        self.names = names
        let user = try column(options.user, or: Self.users, "user")
        self.user = user
        let further = ["subscore", "scores2", "scores3", "scores4", "scores5"].compactMap { Self.find([$0], in: names) }
        scores =
            try options.scores.isEmpty
            ? [column(nil, or: Self.scores, "score")] + further : options.scores.map { try column($0, "score") }
        leaderboard = Self.find(["leaderboard", "leaderboardid"], in: names)
        // Outside the dashboard's download, "last score" may well be a score.
        let times = names.starts(with: ["place", "player"]) ? Self.times + ["last score"] : Self.times
        time =
            options.time == "none"
            ? nil : try options.time.map { try column($0, "at") } ?? Self.find(times, in: names)
        metadata = Self.find(["metadata"], in: names)
        let shown =
            Self.find(Self.displayNames, in: names).flatMap { $0 == user ? nil : [(name: "name", index: $0)] } ?? []
        extras = try options.metadata.map { ($0, try column($0, "metadata")) } + shown
        let prefix = "dimensions."
        let declared = names.indices.filter { names[$0].lowercased().hasPrefix(prefix) }.map { index in
            (
                name: String(
                    (names[index].hasPrefix(prefix) ? names[index] : names[index].lowercased()).dropFirst(prefix.count)),
                index: index
            )
        }
        dimensions = try options.dimensions.map { ($0, try column($0, "dimension")) } + declared
    }

    /// The columns of each role.
    var report: [(String, String)] {
        let roles: [(String, [Int?])] = [
            ("leaderboard", [leaderboard]), ("user", [user]), ("score", scores), ("at", [time]),
            ("metadata", [metadata] + extras.map(\.index)),
            ("dimensions", dimensions.map(\.index)),
        ]
        let used = Set(roles.flatMap(\.1))
        let ignored: [Int?] = names.indices.filter { !used.contains($0) && !names[$0].isEmpty }
        var lines: [(String, String)] = (roles + [("ignored", ignored)]).map {
            ($0, $1.compactMap { $0.map { quoted(names[$0]) } }.joined(separator: ", "))
        }
        if extras.contains(where: { $0.name == "name" }) {
            lines.append(("names", "kept as metadata; 'laurel players adopt-names' shows them in rankings"))
        }
        return lines.filter { !$1.isEmpty }
    }

    static func find(_ wanted: [String], in names: [String]) -> Int? {
        func key(_ name: String) -> String { name.lowercased().filter { $0.isLetter || $0.isNumber } }
        let keys = names.map(key)
        return wanted.lazy.compactMap { names.firstIndex(of: $0) ?? keys.firstIndex(of: key($0)) }.first
    }
}
