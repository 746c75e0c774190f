internal import Glibc
internal import RedisProtocol

/// Numbers as Redis reads them.
extension Argument {
    /// A 64-bit integer in canonical form: no "+", no space, no leading zero, no "-0".
    var integer: Int? { parseInteger(span).map { Int($0) } }

    /// A score, increment or weight: anything that C's `strtod` reads to the end, except NaN, a leading space, and
    /// numbers outside a double's range.
    var double: Double? { parseDouble(span) }

    /// The number of a score bound. More lenient than `double`: allows leading spaces, an empty text (0), bytes after a
    /// NUL, and numbers outside a double's range.
    var boundDouble: Double? {
        if let double { return double }
        let text = cString
        let scan = text.scanDouble()
        return scan.byteCount == text.count && !scan.value.isNaN ? scan.value : nil
    }

    /// A timeout in seconds, which Redis reads as a `long double`. Numbers outside a double's range become infinity or
    /// the smallest double. Redis does the same only up to 1e4932 and rejects larger ones.
    var timeoutSeconds: Double? {
        guard let first, !first.isSpace, count < 5120 else { return nil }
        let scan = scanDouble()
        guard scan.byteCount == count, !scan.value.isNaN else { return nil }
        if scan.isBeyondRange && scan.value.isZero {
            return Double(signOf: scan.value, magnitudeOf: .leastNonzeroMagnitude)
        }
        return scan.value
    }

    /// A cursor, as C's `strtoul` reads it: a sign, leading zeros and an empty text are allowed.
    var cursor: UInt64? {
        let text = cString
        if text.isEmpty { return 0 }
        guard let value = Int128(String(decoding: text, as: UTF8.self)), value.magnitude <= UInt64.max else {
            return nil
        }
        return UInt64(truncatingIfNeeded: value)
    }

    private func scanDouble() -> (value: Double, byteCount: Int, isBeyondRange: Bool) {
        withUnsafeTemporaryAllocation(of: CChar.self, capacity: count + 1) { buffer in
            for (index, byte) in enumerated() { buffer[index] = CChar(bitPattern: byte) }
            buffer[count] = 0
            let start = buffer.baseAddress!
            var end: UnsafeMutablePointer<CChar>? = start
            errno = 0
            let value = strtod(start, &end)
            return (value, end! - start, errno == ERANGE)
        }
    }
}

extension Argument {
    func integer(or error: CommandError = .notAnInteger) throws(CommandError) -> Int {
        guard let integer else { throw error }
        return integer
    }

    /// Without an `error`, a number outside `range` gets one that names the range.
    func integer(in range: ClosedRange<Int>, or error: CommandError? = nil) throws(CommandError) -> Int {
        let value = try integer(or: error ?? .notAnInteger)
        guard range.contains(value) else { throw error ?? .outside(range) }
        return value
    }

    func double(or error: CommandError = .notAFloat) throws(CommandError) -> Double {
        guard let double else { throw error }
        return double
    }
}
