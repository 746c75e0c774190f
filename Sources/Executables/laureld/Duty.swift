import Jobs
import Logging
import ServiceLifecycle

/// Repeated work of the nodes that are responsible for it: usually one for the whole cluster.
///
/// Two nodes may believe for a moment that they are that one. Whatever the work changes must notice it.
struct Duty<State: Sendable>: Service {
    /// What a log says if the work must wait, such as "events are published later".
    let complaint: String
    let pause: Duration
    let logger: Logger
    /// What the work remembers from step to step. It is reset after an error, and after another node's turn.
    let start: State
    let isResponsible: @Sendable () async -> Bool
    let step: @Sendable (inout State) async throws -> Void

    func run() async {
        await cancelWhenGracefulShutdown {
            var state = start
            var problem: String?
            while (try? await Task.sleep(for: pause)) != nil, !Task.isCancelled {
                do {
                    if await isResponsible() { try await step(&state) } else { state = start }
                    problem = nil
                } catch {
                    let reason = error.plainText
                    if reason != problem { logger.warning("\(complaint): \(reason)") }
                    problem = reason
                    state = start
                }
            }
        }
    }
}
