package import EventHistories
import Synchronization

/// Lets callers wait for a round of a background loop, and start one early.
///
/// A round answers only the callers that waited before it began, so it has seen everything that they did. The work stays
/// in the loop's own task: a caller that gives up cancels nothing.
package final class JobRounds: Sendable {
    private struct State {
        var waiters: [UInt64: JobRound.Waiter] = [:]
        var waiterCount: UInt64 = 0
        var wakeups: [Wakeup] = []
    }

    private let state = Mutex(State())
    private let wakeup = Wakeup()

    package init() {}

    /// Waits for the next round, and returns what it has left undone. Throws if the task is cancelled.
    ///
    /// - Parameters:
    ///   - hurrying: whether to end the loop's pause
    ///   - project: the only one that the caller cares about
    package func next(hurrying: Bool, for project: String? = nil) async throws(CancellationError) -> [PendingWork] {
        let (answers, answer) = AsyncStream<[PendingWork]>.makeStream()
        let (number, wakeups) = state.withLock { state in
            state.waiterCount += 1
            state.waiters[state.waiterCount] = JobRound.Waiter(answer: answer, isHurrying: hurrying, project: project)
            return (state.waiterCount, state.wakeups)
        }
        defer { state.withLock { $0.waiters[number] = nil } }
        if hurrying { for each in wakeups + [wakeup] { each.signal() } }
        for await pending in answers { return pending }
        throw CancellationError()
    }

    // MARK: For the loop

    /// Whether a caller wants a round now.
    package var isHurried: Bool { state.withLock { $0.waiters.values.contains(where: \.isHurrying) } }

    /// Nil if nobody waits. Otherwise the loop must end the round.
    package func begin() -> JobRound? {
        state.withLock { $0.waiters.isEmpty ? nil : JobRound(Array(exchange(&$0.waiters, with: [:]).values)) }
    }

    /// Like `clock.sleep(atMost:)`, but a caller can end it.
    package func pause(for time: Duration, on clock: any NodeClock) async throws {
        let failure = Mutex<(any Error)?>(nil)
        await wakeup.wait {
            do { try await clock.sleep(atMost: time) } catch is CancellationError where Task.isCancelled {
                throw CancellationError()
            } catch {
                failure.withLock { $0 = error }
            }
        }
        if let error = failure.withLock({ $0 }) { throw error }
        try Task.checkCancellation()
    }

    /// For a loop that waits for a signal of its own.
    package func hurry(by wakeup: Wakeup) { state.withLock { $0.wakeups.append(wakeup) } }
}

/// A round of a background loop for which somebody waits.
package final class JobRound: Sendable {
    fileprivate struct Waiter {
        let answer: AsyncStream<[PendingWork]>.Continuation
        let isHurrying: Bool
        let project: String?
    }

    private let waiters: [Waiter]
    private let pending = Mutex<[PendingWork]>([])

    fileprivate init(_ waiters: [Waiter]) { self.waiters = waiters }

    /// Whether the operator waits, so that the job shouldn't put anything off.
    package var isHurried: Bool { waiters.contains { $0.isHurrying } }

    /// The projects that the callers care about. Nil for all.
    package var projects: Set<String>? {
        waiters.contains { $0.project == nil } ? nil : Set(waiters.compactMap(\.project))
    }

    package func note(_ work: PendingWork) { pending.withLock { $0.append(work) } }

    package func end(leaving more: [PendingWork] = []) {
        let all = pending.withLock { $0 } + more
        for waiter in waiters { waiter.answer.yield(all) }
    }
}
