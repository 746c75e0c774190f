/// Exact arithmetic for a column with fixed decimals.
///
/// Values stay doubles, so storage and protocols are those of any decimal column. They are added as whole *units* of the
/// last decimal, which makes a sum independent of the order of its terms.
/// Invariant: a value is the double nearest to a number of at most 15 digits, and so is written with just those digits.
package struct FixedPoint: Hashable, Sendable {
    /// Units in 1.
    package let scale: Double

    private static let unitLimit = 1e15

    package init(decimals: Int) { scale = (0..<decimals).reduce(1) { scale, _ in scale * 10 } }

    /// The nearest whole number of units. Halves go away from zero.
    package func units(of value: Double) -> Double {
        let below = min(value.magnitude * scale, .greatestFiniteMagnitude).rounded(.down)
        // Rounding the product would miss halves: 1.005 * 100 is 100.49999999999999.
        let units = value.magnitude < (below + 0.5) / scale ? below : below + 1
        return value < 0 ? -units : units
    }

    /// Nil if the result has too many digits.
    package func rounded(_ value: Double) -> Double? { self.value(ofUnits: units(of: value)) }

    /// Nil if the result has too many digits.
    func sum(_ left: Double, _ right: Double) -> Double? { value(ofUnits: units(of: left) + units(of: right)) }

    private func value(ofUnits units: Double) -> Double? {
        guard units.magnitude < Self.unitLimit else { return nil }
        return units == 0 ? 0 : units / scale
    }
}

extension Column {
    package var fixedPoint: FixedPoint? { decimals.map { FixedPoint(decimals: $0) } }
}
