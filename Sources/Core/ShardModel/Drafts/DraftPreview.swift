/// A ranking that an exchange would replace, add or remove.
package struct DraftRanking: Hashable, FieldCoded {
    /// Nil for all-time.
    package var season: SeasonName?
    package var isClosed: Bool
    /// Whether rewards or leagues depend on the closed season.
    package var hasResult: Bool

    package init(_ season: SeasonName?, isClosed: Bool = false, hasResult: Bool = false) {
        (self.season, self.isClosed, self.hasResult) = (season, isClosed, hasResult)
    }

    package static let layout = Layout(Self.init, .optional(\.season), .flag(\.isClosed), .flag(\.hasResult))
}

/// Everything that an exchange would change.
package struct DraftPreview: Sendable {
    /// The ranking that the dashboard shows first.
    package var usual: DraftComparison
    package var rankings: [(ranking: DraftRanking, comparison: DraftComparison)] = []

    package init(usual: DraftComparison) { self.usual = usual }

    package var isSame: Bool { usual.isSame && rankings.allSatisfy(\.comparison.isSame) }
}
