/// Ranks players across the levels of a run dimension.
package struct StandingsRule: Hashable, Sendable {
    package var dimension: String
    /// The points for each place on a level, from the first. Nil to add up the first column instead.
    package var points: [Int]?

    package init(dimension: String, points: [Int]? = nil) { (self.dimension, self.points) = (dimension, points) }

    package static let placeCountMax = 100
    package static let pointsMax = 1_000_000

    func check(_ check: inout RuleCheck) {
        if !check.definition.runDimensions.contains(dimension) {
            check.fail(
                "standings.dimension", "unknown_dimension",
                "It must be one of the leaderboard's dimensions that describe the run.")
        }
        guard let points else { return }
        if !(1...Self.placeCountMax).contains(points.count) {
            check.fail("standings.points", "range", "List the points for 1 to \(Self.placeCountMax) places.")
        } else if let index = points.firstIndex(where: { !(0...Self.pointsMax).contains($0) }) {
            check.expect(points[index], in: 0...Self.pointsMax, at: "standings.points[\(index)]")
        } else if points != points.sorted(by: >) {
            check.fail("standings.points", "invalid_value", "A place can't earn more points than the one before it.")
        }
    }
}
