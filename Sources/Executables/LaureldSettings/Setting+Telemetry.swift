import Admission

/// Metrics, traces and logs for other programs.
extension Setting {
    static let telemetry: [Setting] = [
        address(
            "telemetry", \.telemetry, freePort: true, values: "off, or port 0 to 65535", .node,
            "Address at which Prometheus reads metrics. Port 0 takes a free port and prints it."),
        Setting(
            key: "otlp", kind: .url, values: "off, or an http:// or https:// URL", defaultText: "off", scope: .node,
            meaning: "Collector that gets metrics, traces and logs by OTLP over HTTP, usually at port 4318."
        ) { text, settings in
            settings.otlpURL = WebAddress(text)?.text
            return text == "off" || settings.otlpURL != nil
                ? nil : "is neither off nor a URL such as http://127.0.0.1:4318"
        },
        Setting(
            key: "trace-ratio", kind: .fraction, values: "0 to 1", defaultText: String(Settings().traceRatio),
            scope: .node,
            meaning: "Part of the HTTP requests without a traceparent that are traced."
        ) { text, settings in
            guard let ratio = Double(text), 0...1 ~= ratio else { return "is not a number from 0 to 1, such as 0.05" }
            settings.traceRatio = ratio
            return nil
        },
        number(
            "trace-slow-milliseconds", \.traceSlowMilliseconds, 1...3_600_000, unit: .milliseconds, .node,
            "Requests that take longer get a span even if they weren't sampled, as failed ones do."),
    ]
}
