import Admission
import Foundation
import Leaderboards
package import Telemetry

/// Where signals are sent, and how: by the node's settings and OpenTelemetry's variables.
///
/// As the specification asks, an empty variable is like none, and one that can't be used is reported and ignored.
package struct ExportSettings: Sendable {
    struct Target: Hashable, Sendable {
        var url: String
        var headers: [Attribute]
        var isPacked: Bool
        var timeout: Duration
        /// PEM files.
        var authority, certificate, key: String?
    }

    private(set) var targets: [Signal: Target] = [:]
    private(set) var intervals: [Signal: Duration] = [:]
    private(set) var resource: [Attribute] = []
    package private(set) var sampling: Tracer.Sampling
    /// What was ignored. Never a value, which may be a secret.
    package private(set) var remarks: Set<String> = []
    private let variables: [String: String]
    /// The variables that were looked at. All others get a remark, so none is ignored in silence.
    private var consulted: Set<String> = []

    /// Options for which Laurel has only one choice.
    private static let onlyChoices = [
        "OTEL_PROPAGATORS": "tracecontext", "OTEL_METRICS_EXEMPLAR_FILTER": "always_off",
        "OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE": "cumulative",
        "OTEL_EXPORTER_OTLP_METRICS_DEFAULT_HISTOGRAM_AGGREGATION": "explicit_bucket_histogram",
    ]

    /// - Parameters:
    ///   - url: wins over the variables
    ///   - keepsRatio: whether the ratio was set, and wins too
    ///   - resource: what the variables may change
    package init(
        url: String?, _ sampling: Tracer.Sampling, keepsRatio: Bool, resource: [Attribute], variables: [String: String]
    ) {
        self.variables = variables.filter { $0.key.hasPrefix("OTEL_") && !$0.value.isEmpty }
        self.sampling = sampling
        if value("OTEL_SDK_DISABLED", "is neither true nor false", { Bool($0.lowercased()) }) == true { return }
        for signal in Signal.allCases { targets[signal] = target(of: signal, url) }
        intervals = [
            .metrics: milliseconds("OTEL_METRIC_EXPORT_INTERVAL") ?? .seconds(60),
            .traces: milliseconds("OTEL_BSP_SCHEDULE_DELAY") ?? .seconds(5),
            .logs: milliseconds("OTEL_BLRP_SCHEDULE_DELAY") ?? .seconds(1),
        ]
        let name = text("OTEL_SERVICE_NAME").map { [Attribute("service.name", $0)] } ?? []
        let all = resource + pairs("OTEL_RESOURCE_ATTRIBUTES") + name
        self.resource = Dictionary(all.map { ($0.name, $0) }) { $1 }.values.sorted { $0.name < $1.name }
        if !keepsRatio { readSampler() }
        for (name, choice) in Self.onlyChoices { expect(choice, in: name) }
        for name in self.variables.keys where !consulted.contains(name) {
            remarks.insert("\(name) is ignored: it is unsupported, overridden, or for something that is turned off.")
        }
    }

    package func exports(_ signal: Signal) -> Bool { targets[signal] != nil }

    private mutating func target(of signal: Signal, _ url: String?) -> Target? {
        let (word, variables) = (signal.rawValue.uppercased(), variables)
        func name(_ option: String) -> String {
            let own = "OTEL_EXPORTER_OTLP_\(word)_\(option)"
            return variables[own] == nil ? "OTEL_EXPORTER_OTLP_\(option)" : own
        }
        let exporter = "OTEL_\(word)_EXPORTER"
        guard choosesOTLP(exporter) else { return nil }
        let endpoint =
            url.flatMap { WebAddress($0) }
            ?? value(name("ENDPOINT"), "isn't an http:// or https:// URL") { WebAddress($0) }
        guard let endpoint else {
            if variables[exporter] != nil { remarks.insert("\(exporter) is ignored, because no endpoint is set.") }
            return nil
        }
        if url == nil, text(name("PROTOCOL"))?.lowercased() == "grpc" {
            remarks.insert("\(name("PROTOCOL")): Laurel sends only http/protobuf, so nothing goes to that endpoint.")
            return nil
        }
        expect("http/protobuf", in: name("PROTOCOL"))
        for (one, other) in [("CLIENT_CERTIFICATE", "CLIENT_KEY"), ("CLIENT_KEY", "CLIENT_CERTIFICATE")]
        where variables[name(one)] != nil && variables[name(other)] == nil {
            remarks.insert("\(name(one)) is ignored without \(name(other)).")
        }
        // Only the endpoint of one signal is used as it is.
        let address = url == nil && name("ENDPOINT").contains(word) ? endpoint.text : endpoint.appending("v1/\(signal)")
        return Target(
            url: address, headers: pairs(name("HEADERS")),
            isPacked: value(name("COMPRESSION"), "is neither gzip nor none") {
                ["gzip": true, "none": false][$0.lowercased()]
            } ?? false,
            timeout: milliseconds(name("TIMEOUT")) ?? .seconds(10), authority: text(name("CERTIFICATE")),
            certificate: text(name("CLIENT_CERTIFICATE")), key: text(name("CLIENT_KEY")))
    }

    private mutating func choosesOTLP(_ name: String) -> Bool {
        guard let list = text(name)?.lowercased() else { return true }
        let exporters = list.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }
        if exporters != ["otlp"], exporters != ["none"] {
            remarks.insert("\(name): Laurel has only the exporter otlp, and ignores others.")
        }
        return list.contains("otlp")
    }

    private mutating func expect(_ choice: String, in name: String) {
        _ = value(name, "can only be \(choice)") { $0.lowercased() == choice ? choice : nil }
    }

    private mutating func readSampler() {
        var ratio: Double?
        if text("OTEL_TRACES_SAMPLER")?.lowercased().hasSuffix("traceidratio") == true {
            ratio = value("OTEL_TRACES_SAMPLER_ARG", "isn't from 0 to 1") {
                Double($0).flatMap { 0...1 ~= $0 ? $0 : nil }
            }
        }
        let ratios = ["always_on": 1, "always_off": 0, "traceidratio": ratio ?? 1]
        let chosen = value("OTEL_TRACES_SAMPLER", "names no sampler that Laurel has") { text in
            let name = text.lowercased()
            return ratios[name.replacing("parentbased_", with: "")].map { ($0, name.hasPrefix("parentbased_")) }
        }
        if let chosen { (sampling.ratio, sampling.followsParent) = chosen }
    }

    private mutating func milliseconds(_ name: String) -> Duration? {
        value(name, "isn't from 10 to 3600000 milliseconds") {
            Int($0).flatMap { 10...3_600_000 ~= $0 ? .milliseconds($0) : nil }
        }
    }

    /// `a=1,b=2`, with percent encoding.
    private mutating func pairs(_ name: String) -> [Attribute] {
        value(name, "isn't a list such as a=1,b=2") { text in
            var pairs: [Attribute] = []
            for pair in text.split(separator: ",") {
                let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
                    .compactMap { $0.trimmingCharacters(in: .whitespaces).removingPercentEncoding }
                guard parts.count == 2, !parts[0].isEmpty, !parts.joined().contains(where: \.isNewline) else {
                    return nil
                }
                pairs.append(Attribute(parts[0], parts[1]))
            }
            return pairs
        } ?? []
    }

    private mutating func value<Value>(_ name: String, _ problem: String, _ read: (String) -> Value?) -> Value? {
        guard let text = text(name) else { return nil }
        let value = read(text)
        if value == nil { remarks.insert("\(name) \(problem), and is ignored.") }
        return value
    }

    private mutating func text(_ name: String) -> String? {
        consulted.insert(name)
        return variables[name]
    }
}
