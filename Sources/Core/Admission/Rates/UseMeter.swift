/// Estimates how much each caller of one project has used lately, in at most 32 KiB.
///
/// Use decays exponentially. When a caller's bucket is full, they replace its lightest caller, so no number of made-up
/// callers pushes out a heavy one.
struct UseMeter: Sendable {
    private static let bucketSize = 8
    private static let cellCountMax = 2048
    private static let stepNanosecondsMax: UInt64 = 3_600_000_000_000

    /// Whether a newcomer takes over the use of the caller they replace, as in the Space-Saving algorithm. That finds
    /// callers who become heavy slowly, but overestimates everybody by up to 1/2048 of all use.
    private let inherits: Bool
    /// The count is a power of two.
    private var cells = [(caller: Int, use: Double)](repeating: (0, 0), count: bucketSize)
    private var decayedAt: UInt64 = 0

    init(inherits: Bool) { self.inherits = inherits }

    /// Returns the new use.
    ///
    /// - Parameter caller: a hash that clients can't predict
    @discardableResult
    mutating func add(_ amount: Int, to caller: Int) -> Double {
        let start = bucket(of: caller)
        var place = start
        for index in start..<start + Self.bucketSize {
            if cells[index].caller == caller {
                place = index
                break
            }
            if cells[index].use < cells[place].use { place = index }
        }
        var use = cells[place].use
        if cells[place].caller != caller, use > 0 {
            if cells.count < Self.cellCountMax {
                grow()
                return add(amount, to: caller)
            }
            if !inherits { use = 0 }
        }
        use = max(0, use + Double(amount))
        cells[place] = (caller, use)
        return use
    }

    /// - Parameter memory: the nanoseconds in which use falls to 1/e
    mutating func decay(memory: UInt64, now: MonotonicTime) {
        let step = min(memory / 16, Self.stepNanosecondsMax)
        guard now.nanoseconds >= decayedAt + step else { return }
        let count = (now.nanoseconds - decayedAt) / step
        decayedAt += count * step
        var factor = 1.0
        for _ in 0..<min(count, 16 * memory / step) { factor *= 1 - Double(step) / Double(memory) }
        for index in cells.indices {
            let use = cells[index].use * factor
            cells[index].use = use < 0.1 ? 0 : use
        }
    }

    private func bucket(of caller: Int) -> Int { caller & (cells.count - Self.bucketSize) }

    private mutating func grow() {
        cells += cells
        for index in cells.indices where bucket(of: cells[index].caller) != index - index % Self.bucketSize {
            cells[index] = (0, 0)
        }
    }
}
