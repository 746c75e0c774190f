package enum Signal: String, CaseIterable, Sendable {
    case metrics, traces, logs
}

/// The bodies of OTLP's requests. The numbers are the fields of opentelemetry-proto, version 1.
package struct OTLPEncoder: Sendable {
    private let resource: [Attribute]
    private let start: UInt64

    /// - Parameter start: since when counters count, in nanoseconds since 1970
    package init(resource: [Attribute], start: UInt64) {
        self.resource = resource
        self.start = start
    }

    package func request(_ families: [MetricFamily], at now: UInt64) -> [UInt8] {
        request(families.filter { !$0.points.isEmpty }) { message, family in
            let kind = family.metric.kind
            let (gauge, sum, histogram, cumulative): (UInt64, UInt64, UInt64, UInt64) = (5, 7, 9, 2)
            message.add(1, family.metric.name)
            message.add(2, family.metric.meaning)
            message.add(3, family.metric.unit.rawValue)
            message.add(kind == .gauge ? gauge : kind == .histogram ? histogram : sum) { data in
                for point in family.points { data.add(1) { write(point, kind, at: now, to: &$0) } }
                if kind != .gauge { data.add(2, varint: cumulative) }
                // Monotonic.
                if kind == .counter { data.add(3, varint: 1) }
            }
        }
    }

    private func write(
        _ point: MetricFamily.Point, _ kind: Metric.Kind, at now: UInt64, to message: inout ProtobufMessage
    ) {
        message.add(2, fixed: start)
        message.add(3, fixed: now)
        guard kind == .histogram else {
            message.add(4, fixed: point.value.bitPattern)
            return message.add(7, point.attributes)
        }
        message.add(4, fixed: point.buckets.reduce(0, +))
        message.add(5, fixed: point.value.bitPattern)
        message.add(6, packed: point.buckets)
        message.add(7, packed: Metric.bounds.map(\.bitPattern))
        message.add(9, point.attributes)
    }

    package func request(_ spans: [TraceSpan]) -> [UInt8] {
        request(spans) { message, span in
            message.add(1, id: span.context.trace)
            message.add(2, id: span.context.span)
            if let parent = span.parent { message.add(4, id: parent) }
            message.add(5, span.name)
            message.add(6, varint: span.kind.rawValue)
            message.add(7, fixed: span.start)
            message.add(8, fixed: span.end)
            message.add(9, span.attributes)
            if span.hasFailed { message.add(15) { status in status.add(3, varint: 2) } }
        }
    }

    package func request(_ lines: [LogLine]) -> [UInt8] {
        request(lines) { message, line in
            message.add(1, fixed: line.time)
            message.add(2, varint: line.severity.number)
            message.add(3, line.severity.text)
            message.add(5) { body in body.add(1, line.message) }
            message.add(6, line.attributes)
            if let context = line.context {
                message.add(9, id: context.trace)
                message.add(10, id: context.span)
            }
            // When it was observed.
            message.add(11, fixed: line.time)
        }
    }

    /// All signals are wrapped alike: in a resource, then in a scope.
    private func request<Item>(_ items: [Item], _ write: (inout ProtobufMessage, Item) -> Void) -> [UInt8] {
        var request = ProtobufMessage()
        request.add(1) { ofResource in
            ofResource.add(1) { $0.add(1, resource) }
            ofResource.add(2) { ofScope in
                ofScope.add(1) { $0.add(1, "laurel") }
                for item in items { ofScope.add(2) { write(&$0, item) } }
            }
        }
        return request.bytes
    }

    /// How many items a successful answer rejects, and why.
    package static func rejection(in answer: [UInt8]) -> (count: Int, reason: String) {
        let fields = ProtobufMessage.fields(of: ProtobufMessage.fields(of: answer[...])[1]?.run ?? [])
        return (
            Int(clamping: fields[1]?.number ?? 0), String(decoding: fields[2]?.run.prefix(200) ?? [], as: UTF8.self)
        )
    }
}

extension ProtobufMessage {
    fileprivate mutating func add(_ field: UInt64, _ attributes: [Attribute]) {
        for attribute in attributes {
            add(field) { pair in
                pair.add(1, attribute.name)
                pair.add(2) { value in
                    guard let number = attribute.number else { return value.add(1, attribute.text) }
                    value.add(3, varint: UInt64(truncatingIfNeeded: number))
                }
            }
        }
    }
}
