/// A ranking that an exchange would replace, add or remove.
package struct DraftRanking: Hashable, ByteCoded {
    /// Nil for all-time.
    package var season: SeasonName?
    package var isClosed: Bool
    /// Whether rewards or leagues depend on the closed season.
    package var hasResult: Bool
    /// Nil for a ranking of the whole leaderboard.
    package var level: FeedEvent.Dimension?

    package init(_ season: SeasonName?, isClosed: Bool = false, hasResult: Bool = false) {
        (self.season, self.isClosed, self.hasResult) = (season, isClosed, hasResult)
    }

    // The optional season, u8 isClosed, u8 1 for hasResult plus 2 if the level follows.
    package func write(to writer: inout ByteWriter) {
        writer.writeOptional(value: season)
        writer.write(flag: isClosed)
        writer.writeCount((hasResult ? 1 : 0) + (level == nil ? 0 : 2))
        level?.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        season = try reader.readOptionalValue()
        isClosed = try reader.readFlag()
        let flags = try reader.readCount(atMost: 3)
        hasResult = flags & 1 != 0
        if flags & 2 != 0 { level = try FeedEvent.Dimension(from: &reader) }
    }
}

/// The rankings of some levels that an exchange may change.
package struct DraftLevelPage: Hashable, FieldCoded {
    /// How many of them a preview compares.
    package static let rankingCountMax = 200

    /// The first ones, beginning with those that have a result.
    package private(set) var rankings: [DraftRanking] = []
    package private(set) var count = 0
    /// The offset of the remaining levels, or 0.
    package var next = 0

    package init() {}

    package mutating func add(_ more: [DraftRanking], of count: Int) {
        let all = rankings + more
        rankings = Array((all.filter(\.hasResult) + all.filter { !$0.hasResult }).prefix(Self.rankingCountMax))
        self.count += count
    }

    package static let layout = Layout(Self.init).then(.value(\.rankings), .count(\.count), .count(\.next))
}

/// Everything that an exchange would change.
package struct DraftPreview: Sendable {
    /// The ranking that the dashboard shows first.
    package var usual: DraftComparison
    package var rankings: [(ranking: DraftRanking, comparison: DraftComparison)] = []
    /// How many more rankings of levels may change.
    package var unlistedCount = 0

    package init(usual: DraftComparison) { self.usual = usual }

    package var isSame: Bool { usual.isSame && unlistedCount == 0 && rankings.allSatisfy(\.comparison.isSame) }
}
