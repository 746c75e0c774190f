/// Ranks the values of a dimension, such as clans or countries, by the first column of their members.
package struct GroupRule: Hashable, Sendable {
    package var dimension: String
    /// The average instead of the sum.
    package var isAverage = false
    /// How many of the best members count. Nil for all.
    package var top: Int?
    /// A season's entry stays with its first group. Otherwise it goes with its member at once.
    package var switchesNextSeason = false

    package init(dimension: String) { self.dimension = dimension }

    package static let topMax = 1000

    func check(_ check: inout RuleCheck, at field: String) {
        check.expectDimension(dimension, at: "\(field).dimension")
        check.expect(top, in: 1...Self.topMax, at: "\(field).top")
    }
}

extension LeaderboardDefinition {
    /// Whether an entry of a season keeps the first value that it has of a dimension.
    package func staysInSeason(_ dimension: String) -> Bool {
        isCohort(dimension) || contest.groups.contains { $0.dimension == dimension && $0.switchesNextSeason }
    }
}
