/// The values of all columns of a leaderboard, up to five, stored inline as raw bits.
@usableFromInline package struct Score: Sendable {
    @inlinable package static var columnCountMax: Int { 5 }

    @usableFromInline package var count = 0
    /// Bit *i* is set if column *i* is a double.
    @usableFromInline var decimals: UInt8 = 0
    /// Zero from `count` on.
    @usableFromInline var lanes = InlineArray<5, UInt64>(repeating: 0)

    @inlinable package init() {}

    package init(_ values: [Column.Value]) {
        for value in values { append(value) }
    }

    /// The raw bits of a column.
    @inlinable package subscript(index: Int) -> UInt64 {
        get { lanes[index] }
        set { lanes[index] = newValue }
    }

    @inlinable package mutating func append(_ value: Column.Value) {
        switch value {
        case .integer(let integer): append(bits: UInt64(bitPattern: integer), type: .integer)
        case .decimal(let decimal): append(bits: decimal.bitPattern, type: .decimal)
        }
    }

    /// Precondition: there are fewer than five columns.
    @inlinable package mutating func append(bits: UInt64, type: Column.ValueType) {
        precondition(count < Self.columnCountMax)
        lanes[count] = bits
        if type == .decimal { decimals |= 1 &<< count }
        count += 1
    }

    @inlinable package func value(_ index: Int) -> Column.Value {
        decimals & 1 &<< index == 0
            ? .integer(Int64(bitPattern: lanes[index])) : .decimal(Double(bitPattern: lanes[index]))
    }
}

extension Score: Hashable {
    @inlinable package static func == (left: Score, right: Score) -> Bool {
        if left.count != right.count || left.decimals != right.decimals { return false }
        for index in 0..<left.count where left.lanes[index] != right.lanes[index] { return false }
        return true
    }

    @usableFromInline package func hash(into hasher: inout Hasher) {
        hasher.combine(decimals)
        for index in 0..<count { hasher.combine(lanes[index]) }
    }
}

/// Why a submitted score was refused. Nothing has changed.
package enum ScoreError: Error, Hashable, Sendable {
    /// The number of values doesn't match the number of columns.
    case columnCount(expected: Int)
    /// The value doesn't match the column's type: a fraction in an integer column, NaN, or an infinity.
    case type(column: Int)
    /// The value is outside the column's bounds, or too large for its fixed decimals.
    case bounds(column: Int)
    /// The sum is outside the range of the column's type.
    case overflow(column: Int)
}

extension LeaderboardDefinition {
    /// Combines a submitted score with the current one. Returns `current` if nothing changes.
    ///
    /// - Parameter isLatest: there is no later run, so that `latest` columns take this one
    package func combine(
        _ submitted: Score, with current: Score?, isLatest: Bool = true
    ) throws(ScoreError) -> Score {
        guard let current else { return first(submitted) }
        var result = current
        var bestIsDecided = false
        var replacesBest = false
        // By index, because copying a column would count references to its name.
        for index in columns.indices {
            switch columns[index].operator {
            case .best:
                // The first `best` column with different values decides for all of them.
                guard !bestIsDecided, submitted[index] != current[index] else { continue }
                bestIsDecided = true
                let coding = KeyCoding(columns[index].type, columns[index].order)
                replacesBest = coding.key(ofBits: submitted[index]) < coding.key(ofBits: current[index])
            case .latest: if isLatest { result[index] = submitted[index] }
            case .sum: result[index] = try sum(submitted[index], current[index], column: index)
            case .min, .max:
                let submittedIsLess =
                    columns[index].magnitude(ofBits: submitted[index])
                    < columns[index].magnitude(ofBits: current[index])
                if submittedIsLess == (columns[index].operator == .min) { result[index] = submitted[index] }
            case .count: result[index] = try sum(one(columns[index]), current[index], column: index)
            }
        }
        guard replacesBest else { return result }
        for index in columns.indices where columns[index].operator == .best { result[index] = submitted[index] }
        return result
    }

    private func first(_ submitted: Score) -> Score {
        var result = submitted
        for index in columns.indices where columns[index].operator == .count { result[index] = one(columns[index]) }
        return result
    }

    private func one(_ column: Column) -> UInt64 { column.type == .integer ? 1 : Double(1).bitPattern }

    private func sum(_ left: UInt64, _ right: UInt64, column index: Int) throws(ScoreError) -> UInt64 {
        switch columns[index].type {
        case .integer:
            let (sum, overflow) = Int64(bitPattern: left).addingReportingOverflow(Int64(bitPattern: right))
            if overflow { throw .overflow(column: index) }
            return UInt64(bitPattern: sum)
        case .decimal:
            if let fixed = columns[index].fixedPoint {
                guard let sum = fixed.sum(Double(bitPattern: left), Double(bitPattern: right)) else {
                    throw .overflow(column: index)
                }
                return sum.bitPattern
            }
            // Old + new, in this order: the same result as a client gets that adds up its own scores.
            let sum = Double(bitPattern: right) + Double(bitPattern: left)
            if !sum.isFinite { throw .overflow(column: index) }
            return sum == 0 ? 0 : sum.bitPattern
        }
    }

    /// The submitted values converted to the columns' types, after a check of types and bounds. `count` columns accept
    /// anything.
    package func score(of submitted: Score) throws(ScoreError) -> Score {
        guard submitted.count == columns.count else { throw .columnCount(expected: columns.count) }
        var score = Score()
        for index in columns.indices {
            score.append(
                bits: try bits(of: submitted.value(index), in: columns[index], index), type: columns[index].type)
        }
        return score
    }

    package func bits(of value: Column.Value, in column: Column, _ index: Int) throws(ScoreError) -> UInt64 {
        if column.operator == .count { return one(column) }
        guard var bits = column.bits(of: value) ?? bits(ofInfinity: value) else { throw .type(column: index) }
        if let fixed = column.fixedPoint {
            guard let rounded = fixed.rounded(Double(bitPattern: bits)) else { throw .bounds(column: index) }
            bits = rounded.bitPattern
        }
        if let minimum = column.minimum.flatMap(column.bits(of:)),
            column.magnitude(ofBits: bits) < column.magnitude(ofBits: minimum)
        {
            throw .bounds(column: index)
        }
        if let maximum = column.maximum.flatMap(column.bits(of:)),
            column.magnitude(ofBits: maximum) < column.magnitude(ofBits: bits)
        {
            throw .bounds(column: index)
        }
        return bits
    }

    /// Plain sorted sets, which have version 0, allow infinite scores, as in Redis.
    private func bits(ofInfinity value: Column.Value) -> UInt64? {
        guard version == 0, case .decimal(let decimal) = value, decimal.isInfinite else { return nil }
        return decimal.bitPattern
    }
}
