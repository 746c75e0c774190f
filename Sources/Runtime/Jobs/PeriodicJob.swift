package import EventHistories
package import Logging
package import NodeCalls
import ServiceLifecycle
import Telemetry

/// Runs a step repeatedly until the node shuts down. A failed step is retried after the usual interval.
///
/// A job runs on one node per project or cluster. During a failover two nodes may both run a step, so steps must be
/// idempotent or detect the conflict. Each distinct failure is logged once, and so is the recovery. A job that
/// keeps failing is a fault.
package struct PeriodicJob<State: Sendable>: Service, CustomStringConvertible {
    /// The job's name in the log, such as "event publishing".
    package let description: String
    /// The pause before each step.
    var interval: @Sendable (State) -> Duration
    /// Set this if a step that throws always leaves the state consistent.
    var keepsStateAfterError = false
    /// Each step is a round.
    package var rounds = JobRounds()

    private var rest: (changes: Wakeup, time: @Sendable (State) async throws -> Duration?)?
    private let initialState: State
    private let clock: any NodeClock
    private let logger: Logger
    private let isResponsible: @Sendable () async -> Bool
    private let step: @Sendable (inout State) async throws -> Void

    /// - Parameter state: passed from step to step, and reset after an error or while another node is responsible
    package init(
        _ name: String, every interval: Duration, state: State, clock: any NodeClock = SystemClock(),
        logger: Logger, when isResponsible: @escaping @Sendable () async -> Bool = { true },
        step: @escaping @Sendable (inout State) async throws -> Void
    ) {
        description = name
        self.interval = { _ in interval }
        initialState = state
        self.clock = clock
        self.logger = logger
        self.isResponsible = isResponsible
        self.step = step
    }

    /// The job also sleeps after each step for as long as `time` says, unless `changes` is signalled.
    ///
    /// - Parameter time: nil if there is more to do
    package func resting(until changes: Wakeup?, for time: @escaping @Sendable (State) async throws -> Duration?)
        -> Self
    {
        guard let changes else { return self }
        rounds.hurry(by: changes)
        var job = self
        job.rest = (changes, time)
        return job
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            var state = initialState
            var lastFailure: String?
            var failingSince: Duration?
            while (try? await rounds.pause(for: interval(state), on: clock)) != nil {
                let round = rounds.begin()
                defer {
                    if lastFailure == nil, failingSince.take() != nil { RaisedFaults.clear(description) }
                }
                guard await isResponsible() else {
                    (state, lastFailure) = (initialState, nil)
                    round?.end()
                    continue
                }
                do {
                    try await JobRound.running.withValue(round) { try await step(&state) }
                    let restTime = try await rest?.time(state)
                    round?.end()
                    if lastFailure.take() != nil { logger.notice("\(description) has recovered") }
                    if let restTime { await rest?.changes.wait { [clock] in try await clock.sleep(for: restTime) } }
                } catch {
                    if Task.isCancelled { return }
                    let reason = error.plainText
                    round?.end(leaving: [PendingWork(failure: reason)])
                    if reason != lastFailure { logger.warning("\(description) failed and will be retried: \(reason)") }
                    lastFailure = reason
                    failingSince = failingSince ?? clock.uptime()
                    if let failingSince, clock.uptime() - failingSince > .seconds(300) {
                        let message = "The job \"\(description)\" has been failing for over five minutes: \(reason)."
                        logger.raise(Fault(.jobs, message, advice: "Fix the cause. The job retries."), of: description)
                    }
                    if !keepsStateAfterError { state = initialState }
                }
            }
        }
    }
}

extension PeriodicJob where State == Void {
    /// A job for callers that wait, whose step has a schedule elsewhere.
    package init(onRequest name: String, logger: Logger, step: @escaping @Sendable () async throws -> Void) {
        self.init(name, every: .seconds(86_400), state: (), logger: logger) { _ in try await step() }
    }
}

extension JobRound {
    fileprivate static let running = TaskLocal<JobRound?>(wrappedValue: nil)

    /// That of the running step of a `PeriodicJob`, if somebody waits for it.
    package static var current: JobRound? { running.get() }

    /// Tells those who wait for the running step that a subject needs another one.
    package static func leave(_ subject: String, _ reason: String) {
        current?.note(PendingWork(subject, reason, for: .noProject))
    }
}
