internal import Leaderboards
internal import NIOPosix
internal import Telemetry

/// Threads for scripts. A project gets only some of them, and its other scripts wait in a queue of its own.
final class ScriptPool: Sendable {
    typealias Job = @Sendable () -> Void

    private static let threadCount = 16
    private let threads = NIOThreadPool(numberOfThreads: threadCount)
    /// Its queue is bounded by the clients' connections, so it refuses nothing.
    private let gate: FairShare<String>.Gate

    init(threadsPerProject: Int) {
        gate = .init(slotCount: Self.threadCount, slotsPerOwner: threadsPerProject)
        threads.start()
    }

    func submit(for project: String, _ job: @escaping Job) {
        gate.enter(project) { [self] _ in
            threads.submit { [self] _ in
                StepInFlight.begin(project: project)
                job()
                StepInFlight.end()
                gate.leave(project)
            }
        }
    }
}
