import Leaderboards

/// Checks against the file's own rank column.
extension RowReader {
    private var rankVerdict: RankVerdict {
        let verdict = lastRankVerdict ?? RankVerdict(findings.tallies, mark: decimalMark)
        lastRankVerdict = verdict
        return verdict
    }

    /// The order that the file's rank column shows; nil if it shows none.
    package var lowestLeads: Bool? { rankVerdict.lowestLeads }

    /// An export's ranks are stale once somebody has corrected a score.
    var rankContradiction: String? { hasEntries || findings.mixesUnits ? nil : rankVerdict.contradiction }

    /// Throws if the surveyed ranks suggest misread durations, or leave a new leaderboard's order open.
    func checkRanks() throws(ImportProblem) {
        guard let cause = rankContradiction, rankVerdict.isCertain, let map = try? mainMap.get(),
            let rank = map.rank
        else { return }
        // Those rows are refused, with a better explanation.
        if map.clocks[0] == nil, findings.clocks.contains(where: { $0.alternative(among: findings.clocks) != nil }) {
            return
        }
        let isGuessed =
            options.channel == .command && map.units == nil && options.scores.isEmpty && options.lowestLeads == nil
        guard isGuessed || findings.hasRankedDuration else { return }
        throw adviceToIgnore(rank, map).prefixed(cause + " ")
    }

    /// Throws if the scores of a new leaderboard are times in plain numbers. The shortest wins a race, and the longest a
    /// game of survival.
    package func checkOrder(ofNew id: String) throws(ImportProblem) {
        let map = try map(of: id)
        let heading = headings.names[map.scores[0]]
        let key = Headings.key(heading)
        let isTime =
            ["time", "duration", "lap"].contains { key.hasSuffix($0) }
            || key.hasPrefix("time") && !key.hasPrefix("times")
        guard isTime || HeadingUnit(heading) != .absent else { return }
        throw ImportProblem(
            "\(quoted(heading)) looks like a time. Add --order asc if the shortest leads, or --order desc if the longest does."
        )
    }

    /// Refuses a row without a rank that would push ranked ones down, such as the partial time of a DNF.
    func checkRank(of row: [Cell], _ map: ColumnMap, on board: String) throws(ImportProblem) {
        guard let index = map.rank, RankOrder.rank(row.text(at: index)) == nil, !hasEntries else { return }
        if RankOrder.isPlace(row[cell: index].text) { return }
        let cell = row[cell: map.scores[0]]
        let seconds = cell.duration(in: .seconds)
        guard let score = (seconds ?? cell.number(decimalMark ?? .point))?.double,
            let isAscending = lowestLeads ?? options.boards[board]?.columns.first?.isAscending
                ?? options.lowestLeads ?? seconds.map({ _ in true }),
            let order = findings.tally(of: row, on: board, map)?.order(with: decimalMark),
            order.isBeaten(by: score, entirely: row.text(at: index) == nil, lowestLeads: isAscending)
        else { return }
        throw adviceToIgnore(index, map).prefixed(
            "The row has no rank, but \(place(row, map.scores[0])) would beat ranked rows. ")
    }

    /// Without its ranks, a file of golf scores would create a leaderboard that is upside down.
    private func adviceToIgnore(_ rank: Int, _ map: ColumnMap) -> ImportProblem {
        let advice = ImportProblem.ignoreRanks(headings.names[rank])
        guard options.channel == .command, map.units == nil, !findings.hasRankedDuration, options.lowestLeads == nil
        else { return advice }
        return ImportProblem(advice.description + " If the lowest score should lead, also add --order asc.")
    }
}
