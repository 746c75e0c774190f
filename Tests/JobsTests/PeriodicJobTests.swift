import EventHistories
import Leaderboards
import Logging
import LoggingSupport
import NodeCalls
import Synchronization
import Testing

@testable import Jobs

@Suite("Periodic jobs")
struct PeriodicJobTests {
    private enum Round: Equatable {
        case succeed, skip, cancel
        case fail(String)
    }

    /// A clock that starts the next round without waiting, and ends the job after the last one.
    private final class Script: NodeClock {
        let rounds: [Round]
        let log = KeptLog(.notice)
        private let recorded = Mutex((pauses: [Duration](), states: [Int]()))

        init(_ rounds: Round...) { self.rounds = rounds }

        var pauses: [Duration] { recorded.withLock { $0.pauses } }
        /// The state at the start of each step.
        var states: [Int] { recorded.withLock { $0.states } }
        private var round: Round { rounds[pauses.count - 1] }

        func now() -> Timestamp { Timestamp(milliseconds: 0) }
        func uptime() -> Duration { .zero }
        func randomNumber() -> UInt64 { 0 }

        func sleep(for duration: Duration) throws {
            guard pauses.count < rounds.count else { throw CancellationError() }
            recorded.withLock { $0.pauses.append(duration) }
        }

        var job: PeriodicJob<Int> {
            PeriodicJob(
                "counting", every: .seconds(5), state: 0, clock: self, logger: log.logger,
                when: { self.round != .skip }, step: { try self.step(&$0) })
        }

        private func step(_ count: inout Int) throws {
            recorded.withLock { [count] in $0.states.append(count) }
            count += 1
            if case .fail(let reason) = round { throw FeedError.unavailable(reason) }
            if round == .cancel { withUnsafeCurrentTask { $0?.cancel() } }
            try Task.checkCancellation()
        }
    }

    @Test("State carries over between steps, and is reset after an error or another node's turn")
    func state() async {
        let script = Script(.succeed, .succeed, .fail("down"), .succeed, .succeed, .skip, .succeed)
        await script.job.run()
        #expect(script.states == [0, 1, 2, 0, 1, 0])
        #expect(script.pauses == Array(repeating: Duration.seconds(5), count: 7))
    }

    @Test("A job can keep its state after an error, and derive its interval from it")
    func options() async {
        let script = Script(.succeed, .fail("down"), .succeed)
        var job = script.job
        job.keepsStateAfterError = true
        job.interval = { .seconds($0) }
        await job.run()
        #expect(script.pauses == [.zero, .seconds(1), .seconds(2)])
    }

    @Test("Each distinct failure is logged once, and so is the recovery")
    func logging() async {
        let script = Script(.fail("down"), .fail("down"), .fail("full"), .succeed, .succeed, .fail("full"))
        await script.job.run()
        let expected = [
            "counting failed and will be retried: down", "counting failed and will be retried: full",
            "counting has recovered", "counting failed and will be retried: full",
        ]
        #expect(script.log.lines == expected)
    }

    @Test("Cancellation ends the job without a warning")
    func cancellation() async {
        let script = Script(.succeed, .cancel, .succeed)
        await Task { await script.job.run() }.value
        #expect(script.states == [0, 1])
        #expect(script.log.lines.isEmpty)
    }
}
