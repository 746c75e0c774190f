internal import CThreads
import Synchronization

/// The latest slow steps of a node's event loops. A step is all that a loop does between two looks at its sockets.
///
/// Operations are named by constants, route patterns and known commands, never by anything that a client has sent.
@usableFromInline
package final class SlowLog: Sendable {
    package struct Entry: Sendable {
        /// Counts from 1 in each process.
        package internal(set) var id = 0
        /// When the step ended, in milliseconds since 1970.
        package let time = Int64(Stopwatch.now / 1_000_000)
        package let loop: Int
        package let milliseconds: Int
        package let processorMilliseconds: Int
        /// The operation with the largest part of the step, and that part.
        package let operation: String
        package let project: String?
        package let operationMilliseconds: Int
    }

    package static let shared = SlowLog()
    static let countMax = 1000

    private let ring = Mutex((entries: [Entry](), lastID: 0))
    private let loops = Mutex<[LoopSteps]>([])

    init() { ring.withLock { $0.entries.reserveCapacity(Self.countMax) } }

    /// Times the steps of the caller's event loop from now on, and logs those of `milliseconds` or more.
    package func observe(loop number: Int, milliseconds: Int) {
        let steps = LoopSteps(loop: number, slowMilliseconds: milliseconds, log: self)
        loops.withLock { $0.append(steps) }
        laurel_steps_observe(Unmanaged.passRetained(steps).toOpaque()) { observer, end, duration in
            Unmanaged<LoopSteps>.fromOpaque(observer).takeUnretainedValue()
                .endStep(at: end, duration: duration, processorTime: laurel_step_processor_time())
        }
    }

    /// The newest first.
    package func latest(_ count: Int) -> [Entry] {
        ring.withLock { ring in
            (0..<min(count, ring.entries.count)).map { ring.entries[(ring.lastID - 1 - $0) % Self.countMax] }
        }
    }

    func add(_ entry: Entry) {
        ring.withLock { ring in
            let place = ring.lastID % Self.countMax
            if place < ring.entries.count { ring.entries[place] = entry } else { ring.entries.append(entry) }
            ring.lastID += 1
            ring.entries[place].id = ring.lastID
        }
    }

    var longestSteps: MetricFamily {
        let (all, now) = (loops.withLock { $0 }, Int64(Stopwatch.uptime))
        return MetricFamily(.longestStep, by: "loop", all.map { (String($0.loop), $0.longestSeconds(at: now)) })
    }

    /// Names synchronous work on an event loop. Calls may nest.
    @inlinable @inline(__always)
    package static func measure<Value, Failure: Error>(
        _ operation: @autoclosure () -> String, project: @autoclosure () -> String = "",
        _ body: () throws(Failure) -> Value
    ) throws(Failure) -> Value {
        let timer = OperationTimer()
        defer { timer.end(operation(), project: project()) }
        return try body()
    }
}

/// Charges an operation with the kernel's ticks that fall into it. Most have none, and their names are never built.
///
/// It must end without an `await` since its start.
@usableFromInline
package struct OperationTimer {
    private let start = laurel_step_clock()

    @usableFromInline package init() {}

    @usableFromInline
    package func end(_ operation: @autoclosure () -> String, project: @autoclosure () -> String = "") {
        let duration = laurel_step_clock() &- start
        guard duration > 0, let observer = laurel_step_charge(duration) else { return }
        Unmanaged<LoopSteps>.fromOpaque(observer).takeUnretainedValue()
            .charge(duration, to: operation(), project: project())
    }
}
