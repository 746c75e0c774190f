package import Logging
package import NodeCalls
import ServiceLifecycle

/// Runs a step repeatedly until the node shuts down. A failed step is retried after the usual interval.
///
/// A job runs on one node per project or cluster. During a failover two nodes may both run a step, so steps must be
/// idempotent or detect the conflict. Each distinct failure is logged once, and so is the recovery.
package struct PeriodicJob<State: Sendable>: Service, CustomStringConvertible {
    /// The job's name in the log, such as "event publishing".
    package let description: String
    /// The pause before each step.
    var interval: @Sendable (State) -> Duration
    /// Set this if a step that throws always leaves the state consistent.
    var keepsStateAfterError = false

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

    package func run() async {
        await cancelWhenGracefulShutdown {
            var state = initialState
            var lastFailure: String?
            while (try? await clock.sleep(for: interval(state))) != nil, !Task.isCancelled {
                guard await isResponsible() else {
                    (state, lastFailure) = (initialState, nil)
                    continue
                }
                do {
                    try await step(&state)
                    if lastFailure.take() != nil { logger.notice("\(description) has recovered") }
                } catch {
                    if Task.isCancelled { return }
                    let reason = error.plainText
                    if reason != lastFailure { logger.warning("\(description) failed and will be retried: \(reason)") }
                    lastFailure = reason
                    if !keepsStateAfterError { state = initialState }
                }
            }
        }
    }
}
