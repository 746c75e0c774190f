package import Logging
import ServiceLifecycle
import Synchronization
package import Telemetry

/// Asks for metrics in the background and keeps the answers, so that a scrape never waits for a shard, a log or a
/// database. Each probe runs by itself: one that hangs holds up no other, and its metrics go missing.
package final class Survey: Service {
    package typealias Probe = @Sendable () async throws -> [MetricFamily]

    private static let interval = Duration.seconds(5)
    private static let ageMax = Duration.seconds(30)

    private let probes: [Probe]
    private let logger: Logger
    private let answers = Mutex<[Int: (at: ContinuousClock.Instant, families: [MetricFamily])]>([:])

    package init(_ probes: [Probe], logger: Logger) {
        self.probes = probes
        self.logger = logger
    }

    /// Each metric once, also if several probes have points of it.
    package var families: [MetricFamily] {
        let now = ContinuousClock.now
        let fresh = answers.withLock { $0 }.values.filter { now - $0.at < Self.ageMax }.flatMap(\.families)
        return Dictionary(grouping: fresh, by: \.metric).map { MetricFamily($0, $1.flatMap(\.points)) }.sorted {
            $0.metric.name < $1.metric.name
        }
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for number in self.probes.indices { group.addTask { await self.ask(number) } }
            }
        }
    }

    private func ask(_ number: Int) async {
        var failureCount = 0
        repeat {
            do {
                let families = try await probes[number]()
                answers.withLock { $0[number] = (.now, families) }
                failureCount = 0
            } catch {
                failureCount += 1
                // Once, when its last answer is no longer shown.
                if Self.interval * failureCount == Self.ageMax { logger.warning("some metrics are missing: \(error)") }
            }
        } while (try? await Task.sleep(for: Self.interval)) != nil
    }
}
