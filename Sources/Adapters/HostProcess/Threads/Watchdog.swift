internal import Foundation
package import Logging
package import NIOCore
internal import Synchronization

/// Finds event loops and tasks that are stuck, and logs where.
///
/// It has a thread of its own for the life of the process, since no task may be able to run.
package final class Watchdog: Sendable {
    private let loops: [any EventLoop]
    private let limit: Duration
    private let logger: Logger
    private let count = Atomic(0)

    package init(_ loops: any EventLoopGroup, limit: Duration, logger: Logger) {
        self.loops = Array(loops.makeIterator())
        self.limit = limit
        self.logger = logger
    }

    /// How many threads are stuck now.
    package var stuckCount: Int { count.load(ordering: .relaxed) }

    /// - Parameters:
    ///   - shards: the numbers of the shards on an event loop
    ///   - isExcused: whether the node does work that may hold a thread for any length of time
    ///   - whileHealthy: called twice a second unless a thread is stuck
    package func start(
        shards: @escaping @Sendable (any EventLoop) -> [Int], isExcused: @escaping @Sendable () -> Bool,
        whileHealthy: @escaping @Sendable () -> Void
    ) {
        let thread = Thread { [self] in
            var patrol = Patrol(loops)
            var reported: [Patrol.Place: String] = [:]
            while true {
                if reported.isEmpty, isExcused() { patrol.forget() }
                let stuck = patrol.round(limit: limit)
                count.store(stuck.count, ordering: .relaxed)
                if stuck.isEmpty { whileHealthy() }
                for (place, name) in reported where stuck[place] == nil {
                    logger.notice("\(name) is no longer stuck")
                    reported[place] = nil
                }
                for (place, thread) in stuck where reported[place] == nil {
                    let name = name(of: place, shards)
                    report(name, thread)
                    reported[place] = name
                }
                usleep(UInt32(Standstill.interval / .microseconds(1)))
            }
        }
        thread.name = "watchdog"
        thread.start()
    }

    private func name(of place: Patrol.Place, _ shards: (any EventLoop) -> [Int]) -> String {
        guard case .loop(let index) = place else { return "a task on the cooperative pool" }
        let numbers = shards(loops[index]).map { String($0) }
        return "event loop \(index) (shards: \(numbers.isEmpty ? "none" : numbers.joined(separator: ", ")))"
    }

    private func report(_ name: String, _ thread: ProcessThread) {
        let sample = thread.sample()
        let requests = sample?.requests.map { "\n  \($0)" }.joined() ?? ""
        let stack =
            sample?.stack.enumerated().map { "\n  #\($0) \($1)" }.joined()
            ?? " no stack, because the thread doesn't respond to signals"
        let seconds = limit.components.seconds
        logger.critical(
            "\(name) has been stuck for \(seconds) s in thread \(thread.id), state \(thread.state):\(stack)\(requests)")
    }
}
