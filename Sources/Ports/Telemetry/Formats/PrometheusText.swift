/// The text format 0.0.4 of Prometheus, with names as OpenTelemetry translates them.
package enum PrometheusText {
    package static let contentType = "text/plain; version=0.0.4; charset=utf-8"

    private static let bounds = Metric.bounds.map(number) + ["+Inf"]

    package static func text(_ families: [MetricFamily]) -> String {
        var text = ""
        for family in families where !family.points.isEmpty {
            let (name, kind) = (name(of: family.metric), family.metric.kind)
            let type = kind == .counter ? "counter" : kind == .histogram ? "histogram" : "gauge"
            text += "# HELP \(name) \(family.metric.meaning)\n# TYPE \(name) \(type)\n"
            for point in family.points {
                let labels = point.attributes.map(label).joined(separator: ",")
                let braces = labels.isEmpty ? "" : "{\(labels)}"
                guard kind == .histogram else {
                    text += "\(name)\(braces) \(number(point.value))\n"
                    continue
                }
                var count: UInt64 = 0
                for (bound, own) in zip(bounds, point.buckets) {
                    count += own
                    text += "\(name)_bucket{\(labels)\(labels.isEmpty ? "" : ",")le=\"\(bound)\"} \(count)\n"
                }
                text += "\(name)_sum\(braces) \(number(point.value))\n\(name)_count\(braces) \(count)\n"
            }
        }
        return text
    }

    private static func name(of metric: Metric) -> String {
        underscored(metric.name) + (metric.unit == .none ? "" : "_\(metric.unit)")
            + (metric.kind == .counter ? "_total" : "")
    }

    private static func underscored(_ name: String) -> String {
        String(decoding: name.utf8.map { $0 == UInt8(ascii: ".") ? UInt8(ascii: "_") : $0 }, as: UTF8.self)
    }

    private static func label(_ attribute: Attribute) -> String {
        var text = underscored(attribute.name) + "=\""
        for letter in attribute.text.unicodeScalars {
            if letter == "\"" || letter == "\\" || letter == "\n" { text += "\\" }
            text.unicodeScalars.append(letter == "\n" ? "n" : letter)
        }
        return text + "\""
    }

    private static func number(_ value: Double) -> String { Int64(exactly: value).map { String($0) } ?? String(value) }
}
