internal import RedisProtocol

/// Decides what one ZSCAN, HSCAN or SSCAN visits. COUNT is a hint, so a page ends early if its entries are many or long,
/// or if matching them is slow.
struct ScanPage {
    private let pattern: GlobPattern?
    private var countLeft: Int
    private var workLeft: Int
    private var isUndecided = false

    /// The work is checked after this many entries.
    private static let sliceCount = 16

    init(_ options: ScanOptions, countMax: Int, byteCountMax: Int) {
        (pattern, countLeft, workLeft) = (options.pattern, min(options.count, countMax), byteCountMax)
    }

    /// Returns the cursor of the next page, or 0 at the end.
    ///
    /// - Parameter slice: offers about `count` entries from a cursor on to `takes`, and returns the next cursor
    mutating func fill(
        from cursor: UInt64, _ slice: (_ page: inout ScanPage, _ cursor: UInt32, _ count: Int) -> UInt32?
    ) throws(CommandError) -> UInt32 {
        var next = UInt32?(UInt32(clamping: cursor))
        while let from = next, countLeft > 0, workLeft > 0 {
            let count = min(countLeft, Self.sliceCount)
            countLeft -= count
            next = slice(&self, from, count)
        }
        if isUndecided { throw .patternTooLong }
        return next ?? 0
    }

    /// Whether an entry belongs in the reply.
    mutating func takes(_ name: UnsafeRawBufferPointer, valueByteCount: Int = 0) -> Bool {
        workLeft -= name.count * (pattern?.costPerByte ?? 1) + valueByteCount
        guard let pattern else { return true }
        let isMatch = pattern.matches(Array(name)[...])
        if !pattern.decides(textOf: name.count) { isUndecided = true }
        return isMatch
    }
}

extension CommandError {
    fileprivate static let patternTooLong = CommandError(
        "ERR a pattern can match at most \(GlobPattern.byteCountMax) bytes besides those of its stars: shorten it")
}
