import Admission

/// Metrics, traces and logs for other programs.
extension Setting {
    static let telemetry: [Setting] = [
        address(
            "telemetry", \.telemetry, freePort: true, values: "off, or port 0 to 65535", .node,
            "Listen address for Prometheus metrics. Port 0 picks a free port."),
        Setting(
            key: "otlp", kind: .url, values: "off, or an http:// or https:// URL", defaultText: "off", scope: .node,
            meaning: "Collector that receives metrics, traces and logs over OTLP/HTTP, usually on port 4318."
        ) { text, settings in
            settings.otlpURL = WebAddress(text)?.text
            return text == "off" || settings.otlpURL != nil
                ? nil : "is neither off nor a URL such as http://127.0.0.1:4318"
        },
        Setting(
            key: "trace-ratio", kind: .fraction, values: "0 to 1", defaultText: String(Settings().traceRatio),
            scope: .node,
            meaning: "Trace sampling ratio for HTTP requests without a traceparent header."
        ) { text, settings in
            guard let ratio = Double(text), 0...1 ~= ratio else { return "is not a number from 0 to 1, such as 0.05" }
            settings.traceRatio = ratio
            return nil
        },
        number(
            "trace-slow-milliseconds", \.traceSlowMilliseconds, 1...3_600_000, unit: .milliseconds, .node,
            "Requests slower than this get a span even if they weren't sampled, as failed requests do."),
        number(
            "slow-log-milliseconds", \.slowLogMilliseconds, 1...3_600_000, unit: .milliseconds, .node,
            "Steps of an event loop that take at least this long enter the slow log."),
    ]
}
