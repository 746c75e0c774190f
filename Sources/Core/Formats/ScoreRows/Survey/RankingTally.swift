import Leaderboards

/// The sums and ranks of the rows that compete with each other: those of a file, or of one of its levels.
///
/// The decimal mark isn't known yet, so it keeps them for both.
final class RankingTally {
    /// Empty for the file.
    let levels: [RowLevel]
    private var totals: (point: Totals, comma: Totals)
    private var ranks = (point: RankOrder(), comma: RankOrder())

    init(of levels: [RowLevel]) {
        let empty = Totals(subtotalCountMax: levels.isEmpty ? 10_000 : 10)
        (self.levels, totals) = (levels, (empty, empty))
    }

    func order(with mark: DecimalMark?) -> RankOrder { mark == .comma ? ranks.comma : ranks.point }

    func add(point: Double, comma: Double, _ label: Totals.Label?) {
        totals.point.add(point, label)
        totals.comma.add(comma, label)
    }

    func add(rank: Int, point: Double, comma: Double, text: String, group: Int) {
        let text = text.utf8.count > 64 ? String(text.prefix(41)) : text
        ranks.point.add(.init(rank: rank, score: point, text: text, group: group))
        ranks.comma.add(.init(rank: rank, score: comma, text: text, group: group))
    }

    /// Whether a cell has the total or the average of other rows.
    func explains(_ cell: Cell, _ label: Totals.Label) -> Bool {
        [(DecimalMark.point, totals.point), (.comma, totals.comma)].contains { mark, totals in
            (cell.duration(in: .seconds) ?? cell.number(mark)).map { totals.contains($0.double, label) } == true
        }
    }
}
