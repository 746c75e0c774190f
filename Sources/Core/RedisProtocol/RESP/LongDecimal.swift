internal import CIntrinsics

/// A number of INCRBYFLOAT. Redis adds them as C's `long double` and prints 17 decimals, so that 0.1 and 0.2 make 0.3.
package struct LongDecimal {
    /// With a zero at the end.
    private let text: [CChar]

    /// The largest one has 4933 digits.
    private static let byteCountMax = 5120

    package init?(_ bytes: some Collection<UInt8>) {
        text = bytes.prefix(Self.byteCountMax).map { CChar(truncatingIfNeeded: $0) } + [0]
        guard bytes.count < Self.byteCountMax, unsafe intrinsic_is_long_double(text, bytes.count) != 0 else {
            return nil
        }
    }

    package var isFinite: Bool { LongDecimal("0".utf8).flatMap(adding) != nil }

    /// The sum without zeros at its end. Nil unless it is finite.
    package func adding(_ other: LongDecimal) -> [UInt8]? {
        var buffer = [CChar](repeating: 0, count: Self.byteCountMax)
        let count = Int(unsafe intrinsic_add_long_doubles(text, other.text, &buffer, Self.byteCountMax))
        guard (0..<Self.byteCountMax).contains(count) else { return nil }
        var sum = buffer[..<count].map { UInt8(truncatingIfNeeded: $0) }
        while sum.last == UInt8(ascii: "0") { sum.removeLast() }
        if sum.last == UInt8(ascii: ".") { sum.removeLast() }
        return sum.elementsEqual("-0".utf8) ? [UInt8(ascii: "0")] : sum
    }
}
