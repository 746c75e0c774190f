internal import NIOCore
internal import NIOPosix
internal import Synchronization
internal import Telemetry

/// Threads for scripts. A project gets only some of them, and its other scripts wait in a queue of its own.
final class ScriptPool: Sendable {
    typealias Job = @Sendable () -> Void

    private struct Lane {
        var runningCount = 0
        /// Bounded by the clients' connections.
        var waiting = CircularBuffer<Job>()
    }

    private let threads = NIOThreadPool(numberOfThreads: 16)
    private let threadsPerProject: Int
    private let lanes = Mutex([String: Lane]())

    init(threadsPerProject: Int) {
        self.threadsPerProject = threadsPerProject
        threads.start()
    }

    func submit(for project: String, _ job: @escaping Job) { advance(project) { $0.waiting.append(job) } }

    /// Changes a project's lane, and starts its next job if there is room.
    private func advance(_ project: String, _ change: @Sendable (inout Lane) -> Void) {
        let next: Job? = lanes.withLock { lanes in
            var lane = lanes.removeValue(forKey: project) ?? Lane()
            change(&lane)
            let next = lane.runningCount < threadsPerProject ? lane.waiting.popFirst() : nil
            if next != nil { lane.runningCount += 1 }
            if lane.runningCount > 0 { lanes[project] = lane }
            return next
        }
        guard let next else { return }
        threads.submit { [self] _ in
            StepInFlight.begin(project: project)
            next()
            StepInFlight.end()
            advance(project) { $0.runningCount -= 1 }
        }
    }
}
