/// The number of rows on each level of one leaderboard, in the order of the file.
package struct LevelCounts: Sendable {
    private var counts: [RowLevel: Int] = [:]
    private var order: [RowLevel] = []

    private static let countMax = 40_000
    private static let shownCountMax = 100

    package init() {}

    package mutating func add(_ row: ScoreRow) {
        for level in row.levels {
            if counts[level] == nil {
                guard order.count < Self.countMax else { continue }
                order.append(level)
            }
            counts[level, default: 0] += 1
        }
    }

    /// A line for each run dimension, such as `20 for 'alps', 18 for 'oval' (new)`.
    package func report(for board: BoardShape?) -> [(dimension: String, text: String)] {
        let known = board?.levels ?? [:]
        return Dictionary(grouping: order, by: \.dimension).sorted { $0.key < $1.key }.map { dimension, levels in
            var parts = levels.prefix(Self.shownCountMax).map { level -> String in
                "\(counts[level] ?? 0) for \(quoted(level.value))\(known.isEmpty || known[level] != nil ? "" : " (new)")"
            }
            if levels.count > parts.count { parts.append("and \(levels.count - parts.count) more levels") }
            return (dimension, parts.joined(separator: ", "))
        }
    }
}
