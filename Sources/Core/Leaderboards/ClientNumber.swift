/// Reads numbers that clients write as text: in paths, queries, headers, cursors, forms and files.
///
/// Swift stops the process when arithmetic overflows or a conversion doesn't fit. So the code that reads a number says
/// which values it can handle, and gets nil for any other. `Tests/ArchitectureTests` finds parsers that don't.
@usableFromInline package enum ClientNumber {
    /// For a number without a natural limit. Sums of a few of them fit in an `Int`, and each is an exact `Double`.
    package static var safeIntegers: ClosedRange<Int> { -(1 << 53)...(1 << 53) }
    /// The same without negative numbers.
    package static var safeCounts: ClosedRange<Int> { 0...(1 << 53) }
    /// Where a page of a ranking may begin, counted from 0. Every ranking ends before the last of them.
    package static var rowOffsets: ClosedRange<Int> { 0...Int(UInt32.max) }
    package static var finiteDecimals: ClosedRange<Double> {
        -Double.greatestFiniteMagnitude...Double.greatestFiniteMagnitude
    }
    /// Plain sorted sets may have infinite scores.
    package static var scores: ClosedRange<Double> { -Double.infinity...Double.infinity }

    /// Inlinable, because parsing takes about 4,000 more instructions unless it is specialised.
    @inlinable package static func integer<Number: FixedWidthInteger>(
        _ text: (some StringProtocol)?, in range: ClosedRange<Number>
    ) -> Number? {
        guard let text, let number = Number(text), range.contains(number) else { return nil }
        return number
    }

    /// Never returns NaN.
    package static func decimal(_ text: (some StringProtocol)?, in range: some RangeExpression<Double>) -> Double? {
        guard let text, let number = Double(text), !number.isNaN, range.contains(number) else { return nil }
        return number
    }

    /// Any value of its type. Only for a number that is compared, shown or passed on as it is, such as an ID, a version, a
    /// log position or a score.
    @inlinable package static func opaque<Number: FixedWidthInteger>(_ text: (some StringProtocol)?, as _: Number.Type)
        -> Number?
    {
        text.flatMap { Number($0) }
    }
}
