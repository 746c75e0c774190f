package import Logging
import ServiceLifecycle
package import Telemetry

/// Sends metrics, spans and log lines to a collector: OTLP over HTTP. Each signal has one request under way at a time.
package struct OTLPExporter: Service {
    private static let batchCountMax = 512

    private let settings: ExportSettings
    private let encoder: OTLPEncoder
    private let metrics: @Sendable () -> [MetricFamily]
    private let lines: SignalQueue<LogLine>
    private let logger: Logger

    package init(
        _ settings: ExportSettings, lines: SignalQueue<LogLine>, logger: Logger,
        metrics: @escaping @Sendable () -> [MetricFamily]
    ) {
        self.settings = settings
        self.metrics = metrics
        self.lines = lines
        self.logger = logger
        encoder = OTLPEncoder(resource: settings.resource, start: Stopwatch.now)
    }

    package func run() async {
        await withDiscardingTaskGroup { group in
            for (signal, target) in settings.targets {
                group.addTask { await run(signal, CollectorLine(signal, target, logger)) }
            }
        }
    }

    private func run(_ signal: Signal, _ line: CollectorLine) async {
        await cancelWhenGracefulShutdown {
            while (try? await Task.sleep(for: settings.intervals[signal] ?? .seconds(1))) != nil {
                while !Task.isCancelled, let batch = next(signal, atMost: Self.batchCountMax) {
                    await line.deliver(batch)
                    if signal == .metrics || batch.count < Self.batchCountMax { break }
                }
            }
        }
        await line.close(after: next(signal, atMost: .max))
    }

    private func next(_ signal: Signal, atMost count: Int) -> CollectorLine.Batch? {
        switch signal {
        case .metrics:
            let families = metrics()
            return (encoder.request(families, at: Stopwatch.now), families.reduce(0) { $0 + $1.points.count })
        case .traces:
            let spans = Tracer.shared?.spans.take(atMost: count) ?? []
            return spans.isEmpty ? nil : (encoder.request(spans), spans.count)
        case .logs:
            let lines = lines.take(atMost: count)
            return lines.isEmpty ? nil : (encoder.request(lines), lines.count)
        }
    }
}
