package import Logging
import NodeCalls
import Synchronization

/// Keeps the failure of a background job to one *subject*, such as a project, a tenant or a leaderboard.
///
/// The job continues with the other subjects. It must keep the failed one's place, and try again in its next round. Each
/// problem is logged once, and so is its end.
package final class Bulkhead: Sendable {
    private struct Failure {
        var reason: String
        var retryAt: Duration
    }

    /// A subject that repeatedly takes this long to fail is skipped for a while: others wait for its timeouts.
    private static let slowTime = Duration.seconds(1)
    private static let skipTime = Duration.seconds(30)
    /// Deleted subjects never succeed again, so all failures are forgotten at this number.
    package static let failureCountMax = 10_000

    private let job: String
    private let logger: Logger
    private let uptime: @Sendable () -> Duration
    private let failures = Mutex<[String: Failure]>([:])

    /// - Parameter job: begins a line of the log, such as "checking scores"
    package init(_ job: String, logger: Logger, uptime: (@Sendable () -> Duration)? = nil) {
        let start = ContinuousClock.now
        self.job = job
        self.logger = logger
        self.uptime = uptime ?? { start.duration(to: .now) }
    }

    /// Returns nil if the work failed or was skipped.
    ///
    /// - Parameter subject: as the log names it, such as "project game"
    @discardableResult
    package func run<Value>(for subject: String, _ work: () async throws -> Value) async -> Value? {
        let (last, begun) = (failures.withLock { $0[subject] }, uptime())
        if let last, begun < last.retryAt {
            JobRound.leave(subject, last.reason)
            return nil
        }
        do {
            let value = try await work()
            noteSuccess(of: subject)
            return value
        } catch {
            if Task.isCancelled { return nil }
            let (reason, now) = (error.plainText, uptime())
            JobRound.leave(subject, reason)
            let isSlow = last != nil && now - begun >= Self.slowTime
            failures.withLock { failures in
                if last == nil, failures.count >= Self.failureCountMax { failures = [:] }
                failures[subject] = Failure(reason: reason, retryAt: isSlow ? now + Self.skipTime : now)
            }
            if reason != last?.reason { logger.warning("\(job) failed for \(subject) and will be retried: \(reason)") }
            return nil
        }
    }

    /// Works on many items in one call and, if that fails, on each alone. Returns those that failed.
    ///
    /// Throws if a database is unavailable, since that isn't the fault of any item.
    package func run<Item>(
        batch items: [Item], subject: (Item) -> String, _ work: ([Item]) async throws -> Void
    ) async throws -> [Item] {
        if items.isEmpty { return [] }
        do {
            try await work(items)
            if failures.withLock({ $0.isEmpty }) { return [] }
            for item in items { noteSuccess(of: subject(item)) }
            return []
        } catch  where !error.isOutage && !Task.isCancelled {
            var failed: [Item] = []
            for item in items {
                let done: Void? = await run(for: subject(item)) { try await work([item]) }
                if done == nil { failed.append(item) }
            }
            return failed
        }
    }

    private func noteSuccess(of subject: String) {
        let failure = failures.withLock { $0.removeValue(forKey: subject) }
        if failure != nil { logger.notice("\(job) has recovered for \(subject)") }
    }
}
