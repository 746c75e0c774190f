package import Leaderboards
package import ShardModel

/// Counts entries by their first column, in buckets of one width. Empty bounds are the least and the greatest finite score.
package struct HistogramSearch: RankingSearch, FieldCoded {
    package struct Bucket: FieldCoded {
        /// Its least score. It ends before the next one's.
        package let start: Score
        package let count: Int

        package static let layout = Layout(Self.init, .value(\.start), .count(\.count))
    }

    package static let operation: PeerOperation = "search-histogram"
    package var bisectionCount: Int { bucketCount + 2 }

    let least: Score
    let greatest: Score
    let bucketCount: Int

    package init(from least: Score, through greatest: Score, bucketCount: Int) {
        self.least = least
        self.greatest = greatest
        self.bucketCount = bucketCount
    }

    package func run(in ranking: SortedRows, metadata: Bool) throws(Refusal) -> PeerList<Bucket> {
        let column = ranking.columns[0]
        func bound(_ given: Score, or edge: Double) -> Score {
            given.count == 0 && column.type == .decimal ? Score([.decimal(edge)]) : given
        }
        let places = try ranking.places(
            from: bound(least, or: -.greatestFiniteMagnitude), through: bound(greatest, or: .greatestFiniteMagnitude))
        guard !places.isEmpty, let first = try ranking.row(places.lowerBound),
            let last = try ranking.row(places.upperBound - 1)
        else { return PeerList([]) }
        let isRising = column.order == .ascending
        let low = least.count > 0 ? try ranking.typed(least) : (isRising ? first : last).score
        let high = greatest.count > 0 ? try ranking.typed(greatest) : (isRising ? last : first).score
        var buckets: [Bucket] = []
        var edge = isRising ? places.upperBound : places.lowerBound
        for start in starts(low.value(0), high.value(0)).reversed().map({ Score([$0]) }) {
            let next = try ranking.count(betterThan: start, orEqual: !isRising)
            buckets.append(Bucket(start: start, count: abs(next - edge)))
            edge = next
        }
        return PeerList(buckets.reversed())
    }

    /// Fewer than were asked for if there aren't enough different values.
    private func starts(_ low: Column.Value, _ high: Column.Value) -> [Column.Value] {
        switch (low, high) {
        case (.integer(let low), .integer(let high)):
            let width = (Int128(high) - Int128(low)) / Int128(max(bucketCount, 1)) + 1
            return (0..<bucketCount).map { Int128(low) + width * Int128($0) }.filter { $0 <= high }.map {
                .integer(Int64($0))
            }
        case (.decimal(let low), .decimal(let high)):
            // In halves, since the whole distance may be infinite.
            let half = (high / 2 - low / 2) / Double(bucketCount)
            let magnitude = max(abs(low), abs(high))
            let starts = (0..<bucketCount).map { index -> Double in
                let start: Double = (low / 2 + half * Double(index)) * 2
                return index == 0 ? low : Self.shortened(start, beside: magnitude)
            }
            return Set(starts).filter { low <= $0 && $0 <= high }.sorted().map(Column.Value.decimal)
        default: preconditionFailure("both are of one column")
        }
    }

    /// The decimal number of up to 14 digits that `start` misses only by rounding errors, or else `start`. A bucket that
    /// begins at 0.30000000000000004 would leave the score 0.3 to the one before it.
    private static func shortened(_ start: Double, beside magnitude: Double) -> Double {
        // Powers of ten are exact up to 1e22.
        var scale = 1.0
        while scale < 1e22, magnitude * scale < 1e13 { scale *= 10 }
        let short = (start * scale).rounded() / scale
        guard abs(short - start) <= 4 * magnitude.ulp else { return start }
        // Never -0.
        return short == 0 ? 0 : short
    }

    package static let layout = Layout(
        Self.init, .value(\.least), .value(\.greatest), .count(\.bucketCount, atMost: 1000))
}
