import AdminAPI
import ArgumentParser
import CurlClients
import Foundation
import HTTPServing
import HostProcess
import Logging
import NIOCore
import NIOPosix
import NodeCalls
import NodeSettings
import ServiceLifecycle
import Telemetry

/// What a node tells Prometheus and a collector.
struct NodeTelemetry {
    private let address: Settings.Address?
    private let export: ExportSettings
    private let lines = SignalQueue<LogLine>(.logs)

    /// Turns the instruments of the process on, if anybody reads them. The slow log is always on.
    init(_ settings: Settings) {
        address = settings.telemetry
        var resource = [
            Attribute("service.name", "laurel"), Attribute("service.version", Release.version),
            Attribute("service.instance.id", "\(settings.nodeName)"),
        ]
        if let cluster = settings.cluster.name { resource.append(Attribute("service.namespace", cluster)) }
        let isTurnedOff = settings.otlpURL == nil && settings.sources["otlp"] != nil
        export = ExportSettings(
            url: settings.otlpURL,
            Tracer.Sampling(ratio: settings.traceRatio, slowSeconds: Double(settings.traceSlowMilliseconds) / 1000),
            keepsRatio: settings.sources["trace-ratio"] != nil, resource: resource,
            variables: isTurnedOff ? [:] : ProcessInfo.processInfo.environment)
        if address != nil || exports { Instrument.turnOn() }
        if export.exports(.traces) { Tracer(export.sampling).install() }
        for (number, loop) in MultiThreadedEventLoopGroup.singleton.makeIterator().enumerated() {
            loop.execute { SlowLog.shared.observe(loop: number, milliseconds: settings.slowLogMilliseconds) }
        }
    }

    private var exports: Bool { Signal.allCases.contains(where: export.exports) }

    var remarks: [String] { export.remarks.sorted() }

    var logger: Logger {
        let plain = Logger(label: "laurel")
        guard exports else { return plain }
        return Logger(label: plain.label) { _ in
            TracedLogHandler(plain.handler, exporting: export.exports(.logs) ? lines : nil)
        }
    }

    /// They start first and stop last, so that a node is seen while it recovers, and its last lines are sent.
    func services(
        probing probes: [Survey.Probe], _ watchdog: Watchdog, _ context: StartContext, _ deadline: StopDeadline
    ) -> [any Service] {
        guard let uptime = Stopwatch() else { return [] }
        let survey = Survey(probes, logger: context.logger)
        let metrics: @Sendable () -> [MetricFamily] = {
            let stuck = MetricFamily(.stuckThreads, Double(watchdog.stuckCount))
            return Self.process(uptime) + [stuck] + Instrument.families + survey.families
        }
        var services: [any Service] = [survey]
        if exports {
            services.append(
                OTLPExporter(export, lines: lines, logger: context.logger) {
                    metrics().filter { !$0.metric.isOfProjects }
                })
        }
        if let address {
            var listener = ListenerConfiguration(connectionCountMax: 64)
            listener.listen(at: address, context.settings)
            let server = makeMetricsServer(
                configuration: listener, metrics: metrics,
                onRunning: whenListening { context.console.say("Metrics are at http://\($0)/metrics") },
                logger: context.logger)
            services.append(deadline.listener(server, for: "telemetry", context.settings))
        }
        return services
    }

    private static func process(_ uptime: Stopwatch) -> [MetricFamily] {
        var usage = rusage()
        getrusage(RUSAGE_SELF.rawValue, &usage)
        func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1e6 }
        let times = [("user", seconds(usage.ru_utime)), ("system", seconds(usage.ru_stime))]
        let versions = [
            Attribute("version", Release.version), Attribute("tzdata", Laureld.timeZones.version),
        ]
        return [
            MetricFamily(.info, [MetricFamily.Point(1, versions)]),
            MetricFamily(.processorTime, by: "cpu.mode", times),
            MetricFamily(.memory, Double(ProcessMemory.residentBytes)), MetricFamily(.uptime, uptime.seconds),
        ]
    }
}
