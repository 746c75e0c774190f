/// Headings that allow two readings of the whole file.
extension ColumnMap {
    static func checkHeader(_ headings: Headings, _ options: ImportOptions) throws(ImportProblem) {
        let isComplete = missing(in: headings.names, options) == nil
        // A heading for the user isn't enough, because many players are called Player.
        let isNamed =
            users.contains(where: headings.has) && (isComplete || leaderboard(in: headings.names, options) != nil)
        guard options.hasHeader == nil, !isNamed else { return }
        let candidates = isComplete ? options.scores : headings.names
        guard let score = candidates.first(where: MissingHeader.isScore) else { return }
        throw ImportProblem.chooseHeader.prefixed("The heading \(quoted(score)) looks like a score. ")
    }

    static func leaderboardColumn(in headings: Headings, _ options: ImportOptions) throws(ImportProblem) -> Int? {
        if let chosen = options.leaderboardColumn { return try headings.column(chosen) }
        let found = try headings.first(of: leaderboards)
        // Talo's ID is a row number in its database.
        guard let found, options.leaderboard == nil, let other = headings.matches("leaderboardinternalname").first
        else {
            return found
        }
        throw ImportProblem.chooseLeaderboards.prefixed(
            "Both \(quoted(headings.names[found])) and \(quoted(headings.names[other])) could name the leaderboard. ")
    }

    func checkSplits() throws(ImportProblem) {
        if splits.contains(where: { $0.isJoined && $0.units == nil && scores.contains($0.columns[0]) }) {
            throw ImportProblem("The parts of a score need headings with units of time, such as minutes and seconds.")
        }
        let parts = headings.durationParts
        guard scores.count == 1, parts.contains(scores[0]), !parts.allSatisfy(uses) else { return }
        let whole = quoted(parts.map { headings.names[$0] }.joined(separator: "+"))
        throw ImportProblem.chooseColumn(.score, then: " Use \(whole), or ignore the other parts.")
            .prefixed("\(quoted(headings.names[scores[0]])) may be only a part of the time. ")
    }

    func checkLogin(_ options: ImportOptions) throws(ImportProblem) {
        guard let login = options.login, login != "none" else { return }
        guard login.first?.isLetter == true || login.first?.isNumber == true,
            login.allSatisfy({ $0.isASCII && ($0.isLowercase || $0.isNumber || "-_".contains($0)) })
        else { throw ImportProblem("\(quoted(login)) isn't the name of a login, such as steam or google.") }
        guard options.user == nil, Self.displayNames.flatMap(headings.matches).contains(user) else { return }
        throw ImportProblem.chooseColumn(.user).prefixed(
            "\(quoted(headings.names[user])) has names, and a login needs IDs. ")
    }
}
