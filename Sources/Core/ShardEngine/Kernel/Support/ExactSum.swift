import Leaderboards

/// A sum of scores without rounding errors, so that it doesn't depend on the order in which members came and went.
///
/// Decimals are an expansion after Shewchuk, "Adaptive Precision Floating-Point Arithmetic" (1997): doubles whose bits don't
/// overlap, the smallest first.
struct ExactSum {
    private(set) var integer: Int128 = 0
    private var parts: [Double] = []

    /// Keeps the sum of 2^32 of the largest doubles finite. Only values below 1e-296 lose digits.
    private static let scale = 0x1p-36

    mutating func add(_ value: Column.Value, isNegated: Bool = false) {
        switch value {
        case .integer(let number): integer += isNegated ? -Int128(number) : Int128(number)
        case .decimal(let number): grow(by: (isNegated ? -number : number) * Self.scale)
        }
    }

    mutating func add(units: Int128) { integer += units }

    /// The nearest value of a type.
    func value(as type: Column.ValueType, dividedBy count: Int = 1) -> Column.Value {
        if type == .integer { return .integer(Int64(clamping: integer)) }
        let quotient = Double(integer) / Double(count) + rounded / Double(count) / Self.scale
        return .decimal(min(max(quotient, -.greatestFiniteMagnitude), .greatestFiniteMagnitude))
    }

    private mutating func grow(by number: Double) {
        var sum = number
        for index in parts.indices { (sum, parts[index]) = Self.twoSum(sum, parts[index]) }
        parts.append(sum)
        parts.removeAll { $0 == 0 }
    }

    private var rounded: Double {
        var (rest, sum, error) = (parts[...], 0.0, 0.0)
        while error == 0, let part = rest.popLast() { (sum, error) = Self.twoSum(sum, part) }
        // Halfway between two doubles, the smaller parts decide.
        let neighbour = error > 0 ? sum.nextUp : sum.nextDown
        return neighbour - sum == 2 * error && rest.last?.sign == error.sign ? neighbour : sum
    }

    /// The rounded sum, and what rounding has lost.
    private static func twoSum(_ left: Double, _ right: Double) -> (Double, Double) {
        let sum = left + right
        let ofRight = sum - left
        return (sum, (left - (sum - ofRight)) + (right - ofRight))
    }
}
