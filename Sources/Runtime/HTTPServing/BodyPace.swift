package import NIOCore

/// Measures the pace of a body, counting only the time in which the server was reading.
package struct BodyPace {
    private var byteCount = 0
    private var start = NIODeadline.uptimeNanoseconds(0)
    private var paused = TimeAmount.zero
    private var pausedSince: NIODeadline?

    package init() {}

    package mutating func begin(at now: NIODeadline) {
        byteCount = 0
        start = now
        paused = .zero
        if pausedSince != nil { pausedSince = now }
    }

    package mutating func count(_ bytes: Int) { byteCount += bytes }

    /// The server doesn't read for now.
    package mutating func pause(at now: NIODeadline) { pausedSince = pausedSince ?? now }

    /// The server reads again.
    package mutating func resume(at now: NIODeadline) {
        guard let since = pausedSince else { return }
        // `begin` may have been called since.
        paused = paused + (now - max(since, start))
        pausedSince = nil
    }

    /// Whether the client is too slow. A window in which the server hardly read proves nothing.
    package func isTooSlow(at now: NIODeadline, bytesPerSecond: Int, over window: TimeAmount) -> Bool {
        let current = pausedSince.map { now - max($0, start) } ?? .zero
        let available = now - start - paused - current
        guard available >= TimeAmount.nanoseconds(window.nanoseconds / 2) else { return false }
        return Double(byteCount) < Double(bytesPerSecond) * Double(available.nanoseconds) / 1e9
    }
}

/// Thrown to the reader of a body that arrives too slowly.
package struct SlowBody: Error {
    package let bytesPerSecondMin: Int

    package init(_ limits: ClientLimits) { bytesPerSecondMin = limits.bodyBytesPerSecondMin }
}
