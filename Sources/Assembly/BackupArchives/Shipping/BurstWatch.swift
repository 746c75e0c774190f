/// Notices the end of a burst of writes, such as an import. A restore replays its log far more slowly than it loads a base.
struct BurstWatch: Sendable {
    /// Milliseconds. By default, every shard writes a checkpoint within this time.
    private static let period: Int64 = 70_000
    private static let busyByteCount = 32 << 20
    private static let calmByteCount = 2 << 20

    private var start: (time: Int64, byteCount: Int)?
    private var burstByteCount = 0
    /// The last burst that a calm period has followed, and the end of that period.
    private var last: (byteCount: Int, calmAt: Int64)?

    /// - Parameter byteCount: of the log that has been shipped so far
    mutating func observe(_ byteCount: Int, at now: Int64) {
        let begun = start ?? (now, byteCount)
        start = begun
        guard now - begun.time >= Self.period else { return }
        start = (now, byteCount)
        let growth = byteCount - begun.byteCount
        if growth >= Self.busyByteCount { burstByteCount += growth }
        if growth < Self.calmByteCount, burstByteCount > 0 { last = (exchange(&burstByteCount, with: 0), now) }
    }

    func outdates(baseBegunAt time: Int64, byteCount: Int) -> Bool {
        last.map { time < $0.calmAt && $0.byteCount > byteCount / 8 } ?? false
    }
}
