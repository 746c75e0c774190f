import NIOCore
import NIOPosix
import Synchronization
import Tenancy

/// Delays the answers to clients that exceed their rate limit, which slows them down.
///
/// A refusal takes nearly as much work as an answer. A client that repeats its request at once, on each of many
/// connections, would keep the node busy with refusals. A delayed answer limits how often each connection can ask.
/// Clients that respect `Retry-After` don't notice.
final class RefusalDelay: Sendable {
    private let times: HoldingTimes
    /// How many answers are delayed at once; further ones are sent immediately. Each takes a few hundred bytes.
    private let countMax: Int
    private let count = Atomic(0)
    /// Ends early if the connection does.
    private let sleep: @Sendable (Duration) async -> Void

    init(
        _ time: Duration, countMax: Int,
        sleep: @escaping @Sendable (Duration) async -> Void = { await RefusalDelay.sleepOnEventLoop(for: $0) }
    ) {
        times = HoldingTimes(time)
        self.countMax = countMax
        self.sleep = sleep
    }

    /// Returns after the delay, even if the limit allows another request earlier: a limit of 1000 requests a second
    /// does so within a millisecond, and a client that sends ten thousand would not be slowed down.
    func wait() async {
        guard let time = times.next() else { return }
        defer { count.subtract(1, ordering: .relaxed) }
        if count.add(1, ordering: .relaxed).newValue <= countMax { await sleep(time) }
    }

    /// `Task.sleep` would wake two more threads for each refusal.
    private static func sleepOnEventLoop(for time: Duration) async {
        let eventLoop = MultiThreadedEventLoopGroup.currentEventLoop ?? MultiThreadedEventLoopGroup.singleton.next()
        let timer = eventLoop.scheduleTask(in: TimeAmount(time)) {}
        await withTaskCancellationHandler {
            await withUnsafeContinuation { done in timer.futureResult.whenComplete { _ in done.resume() } }
        } onCancel: {
            timer.cancel()
        }
    }
}
