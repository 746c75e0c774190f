package import Logging
package import Telemetry

/// Adds the id of the current trace to log lines, and keeps them for a collector too.
package struct TracedLogHandler: LogHandler {
    private var base: any LogHandler
    private let lines: SignalQueue<LogLine>?

    package init(_ base: any LogHandler, exporting lines: SignalQueue<LogLine>?) {
        self.base = base
        self.lines = lines
    }

    package var logLevel: Logger.Level {
        get { base.logLevel }
        set { base.logLevel = newValue }
    }

    package var metadata: Logger.Metadata {
        get { base.metadata }
        set { base.metadata = newValue }
    }

    package subscript(metadataKey key: String) -> Logger.Metadata.Value? {
        get { base[metadataKey: key] }
        set { base[metadataKey: key] = newValue }
    }

    package func log(event: LogEvent) {
        var line = LogLine(
            String(event.message.description.prefix(4096)), severity: (event.level.severity, event.level.rawValue),
            at: Stopwatch.now)
        line.attributes = metadata.merging(event.metadata ?? [:]) { $1 }.map { Attribute($0, $1.description) }
        line.context = Tracer.current
        lines?.add(line)
        var event = event
        if let context = line.context {
            event.metadata = (event.metadata ?? [:]).merging(["trace_id": .string(context.traceID)]) { $1 }
        }
        base.log(event: event)
    }
}

extension Logger.Level {
    fileprivate var severity: UInt64 {
        switch self {
        case .trace: 1
        case .debug: 5
        case .info: 9
        case .notice: 10
        case .warning: 13
        case .error: 17
        case .critical: 21
        }
    }
}
