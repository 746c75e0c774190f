import Leaderboards

/// Checks against the file's own rank column.
extension RowReader {
    var rankOrder: RankOrder { decimalMark == .comma ? findings.ranks.comma : findings.ranks.point }

    /// The order that the file's rank column shows; nil if it shows none.
    package var lowestLeads: Bool? { rankOrder.lowestLeads }

    /// An export's ranks are stale once somebody has corrected a score.
    var rankContradiction: String? { hasEntries || findings.mixesUnits ? nil : rankOrder.contradiction }

    /// Throws if the surveyed ranks suggest misread durations, or leave a new leaderboard's order open.
    package func checkRanks() throws(ImportProblem) {
        guard let cause = rankContradiction, !rankOrder.hasSeveralRankings, let map = try? mainMap.get(),
            let rank = map.rank
        else { return }
        // Those rows are refused, with a better explanation.
        if map.clocks[0] == nil, findings.clocks.contains(where: { $0.alternative(among: findings.clocks) != nil }) {
            return
        }
        let isGuessed = options.channel == .command && map.units == nil && options.scores.isEmpty
        guard isGuessed || findings.hasRankedDuration else { return }
        throw adviceToIgnore(rank, map).prefixed(cause + " ")
    }

    /// Refuses a row without a rank that would push ranked ones down, such as the partial time of a DNF.
    func checkRank(of row: [Cell], _ map: ColumnMap, on board: String) throws(ImportProblem) {
        guard let index = map.rank, RankOrder.rank(row.text(at: index)) == nil, !hasEntries else { return }
        if RankOrder.isPlace(row[cell: index].text) { return }
        let cell = row[cell: map.scores[0]]
        let seconds = cell.duration(in: .seconds)
        guard let score = (seconds ?? cell.number(decimalMark ?? .point))?.double,
            let isAscending = lowestLeads ?? options.boards[board]?.columns.first?.isAscending
                ?? seconds.map({ _ in true }),
            rankOrder.isBeaten(by: score, entirely: row.text(at: index) == nil, lowestLeads: isAscending)
        else { return }
        throw adviceToIgnore(index, map).prefixed(
            "The row has no rank, but \(place(row, map.scores[0])) would beat ranked rows. ")
    }

    /// Without its ranks, a file of golf scores would create a leaderboard that is upside down.
    private func adviceToIgnore(_ rank: Int, _ map: ColumnMap) -> ImportProblem {
        let advice = ImportProblem.ignoreRanks(headings.names[rank])
        guard options.channel == .command, map.units == nil, !findings.hasRankedDuration else { return advice }
        return ImportProblem(advice.description + " If the lowest score should lead, create the leaderboard first.")
    }
}
