import Leaderboards

/// Compares a file's rank column with its scores, each row with the previous one.
struct RankOrder {
    struct Row {
        let rank: Int
        let score: Double
        let text: String
        /// A hash of the leaderboard and the dimensions' values.
        let group: Int
    }

    private struct Trend {
        var count = 0
        var example: (Row, Row)?
    }

    private var (previous, leader): (Row?, Row?) = (nil, nil)
    /// Falling and rising scores: of all steps, and of those to a worse rank within a group.
    private var (all, forward) = ([Trend(), Trend()], [Trend(), Trend()])
    private var range: ClosedRange<Double>?
    /// Whether the file has several winners' scores, as one with rounds or categories does.
    private(set) var hasSeveralRankings = false

    /// Reads `1`, `1st`, `1.`, `#1`, and the ties `T1`, `=1` and `1=`.
    static func rank(_ text: String?) -> Int? {
        if let plain = ClientNumber.opaque(text, as: Int.self) { return plain }
        guard let rest = text?.lowercased().drop(while: "tp#=- ".contains) else { return nil }
        let digits = rest.prefix(while: \.isNumber)
        let endings: [Substring] = ["", ".", ".0", "st", "nd", "rd", "th", "=", "t", "º", "°", "位", "위"]
        return endings.contains(rest[digits.endIndex...]) ? ClientNumber.opaque(digits, as: Int.self) : nil
    }

    /// Whether a cell that `rank` can't read still shows a place, as `2-3`, `2.5`, `=` and a medal do.
    static func isPlace(_ text: String) -> Bool {
        text.contains(where: "🥇🥈🥉🏆".contains) || text.first?.isNumber == true
            || ["=", "\"", "tie", "winner", "gold", "silver", "bronze"].contains(text.lowercased())
    }

    mutating func add(_ row: Row) {
        defer { previous = row }
        range = min(range?.lowerBound ?? row.score, row.score)...max(range?.upperBound ?? row.score, row.score)
        if let leader, leader.rank == row.rank, leader.score != row.score { hasSeveralRankings = true }
        if row.rank < leader?.rank ?? .max { leader = row }
        guard let previous, row.rank != previous.rank, row.score != previous.score else { return }
        let index = (row.rank > previous.rank) == (row.score > previous.score) ? 1 : 0
        all[index] = Trend(count: all[index].count + 1, example: (previous, row))
        guard row.rank > previous.rank, row.group == previous.group else { return }
        forward[index] = Trend(count: forward[index].count + 1, example: (previous, row))
    }

    private var trends: [Trend] { hasSeveralRankings ? forward : all }

    /// Nil if the ranks show no order.
    var lowestLeads: Bool? { (trends[0].count == 0) == (trends[1].count == 0) ? nil : trends[0].count == 0 }

    /// Describes two rows that go against the others.
    var contradiction: String? {
        guard let (first, second) = trends[trends[1].count < trends[0].count ? 1 : 0].example else { return nil }
        return "rank \(first.rank) has \(quoted(first.text)), and rank \(second.rank) has \(quoted(second.text))."
    }

    /// Whether a score is better than all ranked ones, or than any.
    func isBeaten(by score: Double, entirely: Bool, lowestLeads: Bool) -> Bool {
        guard let range else { return false }
        let bound = lowestLeads == (entirely || hasSeveralRankings) ? range.lowerBound : range.upperBound
        return lowestLeads ? score < bound : score > bound
    }
}
