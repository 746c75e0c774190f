import Leaderboards

/// Turns places and scores into exact amounts, and amounts into a total.
///
/// Amounts are whole *units* of the smallest decimal that can occur, so a total doesn't depend on the order of its terms. Only
/// a decimal column without fixed decimals has doubles.
struct StandingsArithmetic {
    enum Amount: Comparable {
        case units(Int128)
        case decimal(Double)
    }

    let rule: StandingsRule
    /// Of the totals.
    let column: Column
    /// The most places that any level lists. Nil for sums.
    let placeCount: Int?
    /// Of the entries, or of plain points.
    private let source: Column
    private let fixed: FixedPoint?
    /// What a weight of 1 multiplies by.
    private let factor: Int

    /// - Parameter adjustments: in `Thousandths`
    init(_ rule: StandingsRule, column source: Column, adjustments: some Sequence<Int>) {
        (self.rule, self.source, fixed) = (rule, source, source.fixedPoint)
        let hasFractions = (rule.levels.map(\.weight) + adjustments).contains { !$0.isMultiple(of: Thousandths.one) }
        factor = hasFractions ? Thousandths.one : 1
        var column = source
        if hasFractions { (column.type, column.decimals) = (.decimal, nil) }
        self.column = column
        placeCount = rule.points.map { usual in rule.levels.reduce(usual.count) { max($0, $1.points?.count ?? 0) } }
    }

    var hasDoubles: Bool { source.type == .decimal && fixed == nil }

    /// - Parameter value: as in `PlayerTotals.Share`
    func amount(of value: UInt64, on level: LevelScoring) -> Amount {
        let points = level.points ?? rule.points
        return amount(
            points.map { .integer(Int64($0[Int(value)])) } ?? source.value(ofBits: value), weight: level.weight)
    }

    /// A sum rounds its units and its doubles separately, so it must not have both.
    func amount(ofAdjustment thousandths: Int) -> Amount {
        amount(hasDoubles ? .decimal(1) : .integer(1), weight: thousandths)
    }

    private func amount(_ value: Column.Value, weight: Int) -> Amount {
        let multiplier = weight * factor / Thousandths.one
        switch value {
        case .integer(let number): return .units(Int128(number) * Int128(fixed?.scale ?? 1) * Int128(multiplier))
        case .decimal(let number):
            let units = fixed?.units(of: number)
            if let exact = units.flatMap({ Int64(exactly: $0) }) { return .units(Int128(exact) * Int128(multiplier)) }
            let product = (units ?? number) * Double(multiplier)
            return .decimal(min(max(product, -.greatestFiniteMagnitude), .greatestFiniteMagnitude))
        }
    }

    func isBetter(_ amount: Amount, than other: Amount) -> Bool {
        source.order == .ascending ? amount < other : amount > other
    }

    /// As bits of `column`.
    func total(of sum: ExactSum) -> UInt64 {
        column.bits(of: sum.value(as: column.type, dividedBy: Int(fixed?.scale ?? 1) * factor)) ?? 0
    }
}

extension ExactSum {
    mutating func add(amount: StandingsArithmetic.Amount, isNegated: Bool = false) {
        switch amount {
        case .units(let units): add(units: isNegated ? -units : units)
        case .decimal(let number): add(.decimal(number), isNegated: isNegated)
        }
    }
}
