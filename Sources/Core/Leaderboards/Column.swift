/// One component of a score: its type, its order, and how to combine a new value with the existing one.
@usableFromInline package struct Column: Hashable, Sendable {
    /// Type of the values. Raw values are stored, so never reuse one.
    @usableFromInline package enum ValueType: UInt8, Sendable, CaseIterable {
        /// A signed 64-bit integer.
        case integer = 0
        /// A finite IEEE 754 double. -0 is stored as 0.
        case decimal = 1
    }

    @usableFromInline package enum Order: UInt8, Sendable, CaseIterable {
        /// The lowest value leads, as with lap times.
        case ascending = 0
        /// The highest value leads, as with points.
        case descending = 1
    }

    package enum Operator: UInt8, Sendable, CaseIterable {
        /// The best run counts. All `best` columns of a leaderboard form one tuple, which is kept or replaced as a
        /// whole, so that results of different runs are never mixed.
        case best = 0
        /// The latest run counts.
        case latest = 1
        /// Runs add up. A sum outside the type's range is refused.
        case sum = 2
        /// The lowest value counts, whatever the order.
        case min = 3
        /// The highest value counts, whatever the order.
        case max = 4
        /// Counts runs and ignores the submitted value.
        case count = 5
    }

    package var name: String
    @usableFromInline package var type: ValueType
    @usableFromInline package var order: Order
    package var `operator`: Operator
    /// The range of values that a submission may have.
    package var minimum: Value?
    package var maximum: Value?
    /// Digits after the point to which a decimal column rounds its values. Nil for floating point.
    package var decimals: Int?

    package init(
        name: String, type: ValueType, order: Order, operator: Operator, minimum: Value? = nil, maximum: Value? = nil,
        decimals: Int? = nil
    ) {
        self.name = name
        self.type = type
        self.order = order
        self.operator = `operator`
        self.minimum = minimum
        self.maximum = maximum
        self.decimals = decimals
    }

    package static let decimalsMax = 9

    /// A value of one column.
    @usableFromInline package enum Value: Hashable, Sendable {
        case integer(Int64)
        case decimal(Double)

        /// The nearest double.
        package var double: Double {
            switch self {
            case .integer(let integer): Double(integer)
            case .decimal(let decimal): decimal
            }
        }
    }
}

/// A column's values are passed as 64 raw bits, of the integer or of the double.
extension Column {
    package func bits(of value: Value) -> UInt64? {
        switch (type, value) {
        case (.integer, .integer(let integer)): UInt64(bitPattern: integer)
        case (.decimal, .decimal(let decimal)): decimal.isFinite ? (decimal == 0 ? 0 : decimal.bitPattern) : nil
        // Rounded to the nearest double like decimals, because JavaScript writes 2e17 as 200000000000000000.
        case (.decimal, .integer(let integer)): Double(integer).bitPattern
        case (.integer, .decimal): nil
        }
    }

    package func value(ofBits bits: UInt64) -> Value {
        switch type {
        case .integer: .integer(Int64(bitPattern: bits))
        case .decimal: .decimal(Double(bitPattern: bits))
        }
    }

    @inlinable @inline(__always) package var coding: KeyCoding { KeyCoding(type, order) }

    @inlinable @inline(__always) package func key(ofBits bits: UInt64) -> UInt64 { coding.key(ofBits: bits) }
    @inlinable @inline(__always) package func bits(ofKey key: UInt64) -> UInt64 { coding.bits(ofKey: key) }

    /// Maps bits to an unsigned integer with the same order as the values, whatever the column's order.
    package func magnitude(ofBits bits: UInt64) -> UInt64 { KeyCoding(type, .ascending).key(ofBits: bits) }

    package func isBetter(_ bits: UInt64, than other: UInt64) -> Bool { key(ofBits: bits) < key(ofBits: other) }

    /// Whether a value is at least as good as a minimum score, which may date from a column of another type.
    package func value(_ value: Value, reaches minimum: Value?) -> Bool {
        guard let minimum else { return true }
        let (low, high) = order == .descending ? (minimum, value) : (value, minimum)
        if case (.integer(let low), .integer(let high)) = (low, high) { return low <= high }
        return low.double <= high.double
    }
}

/// Maps a column's bits to a key so that a lower key is a better value. Reversible, so the key alone is stored.
///
/// Unlike a column, it can be copied without counting references.
@usableFromInline package struct KeyCoding: Sendable {
    /// The bits that a negative value inverts, and those that every value does.
    @usableFromInline let ifNegative: UInt64
    @usableFromInline let always: UInt64

    @inlinable @inline(__always) init(_ type: Column.ValueType, _ order: Column.Order) {
        let sign: UInt64 = 1 << 63
        ifNegative = if case .decimal = type { ~sign } else { 0 }
        always = if case .ascending = order { sign } else { ~sign }
    }

    @inlinable @inline(__always) package func key(ofBits bits: UInt64) -> UInt64 { mirrored(bits) ^ always }
    @inlinable @inline(__always) package func bits(ofKey key: UInt64) -> UInt64 { mirrored(key ^ always) }

    @inlinable @inline(__always) func mirrored(_ bits: UInt64) -> UInt64 {
        Int64(bitPattern: bits) < 0 ? bits ^ ifNegative : bits
    }
}
