/// What the rank column shows, when each level's ranks are compared only with that level's scores.
struct RankVerdict {
    /// Nil if the ranks show no order.
    private(set) var lowestLeads: Bool?
    /// Describes rows that go against the others.
    private(set) var contradiction: String?
    /// Whether the contradiction lies within one ranking, so that rounds or categories don't explain it.
    private(set) var isCertain = false

    init(_ tallies: [RankingTally], mark: DecimalMark?) {
        var examples: [Bool: String] = [:]
        for tally in tallies {
            let order = tally.order(with: mark)
            let name = tally.levels.map { quoted($0.value) }.joined(separator: " and ")
            if let lowestLeads = order.lowestLeads { examples[lowestLeads] = name.isEmpty ? "no level" : name }
            guard !isCertain, let text = order.contradiction else { continue }
            contradiction = "The ranks \(name.isEmpty ? "" : "on \(name) ")don't follow the scores: \(text)"
            isCertain = !order.hasSeveralRankings
        }
        if contradiction == nil, let lowest = examples[true], let highest = examples[false] {
            contradiction = "The ranks put the lowest score first on \(lowest), and the highest on \(highest)."
            isCertain = true
        }
        if contradiction == nil { lowestLeads = examples.keys.first }
    }
}
