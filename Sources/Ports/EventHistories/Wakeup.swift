/// Lets one task sleep until there is work. Signals that arrive while it is awake count as one, and none is lost.
package struct Wakeup: Sendable {
    private let signals = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    package init() {}

    package func signal() { signals.continuation.yield() }

    /// Returns after a signal, or once `timeout` returns. After a cancellation it never waits again.
    package func wait(timeout: @escaping @Sendable () async throws -> Void) async {
        await withDiscardingTaskGroup { group in
            group.addTask { if (try? await timeout()) != nil { signal() } }
            for await _ in signals.stream { break }
            group.cancelAll()
        }
    }
}
