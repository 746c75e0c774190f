import Testing

@testable import CurlClients
@testable import Telemetry

struct SignalTests {
    private static let ids = "0af7651916cd43dd8448eb211c80319c-00f067aa0ba902b7"
    private let parent = TraceContext(traceparent: "00-\(ids)-01")!

    @Test("A traceparent is written as it was read, and later versions are understood")
    func traceparent() {
        #expect(parent.description == "00-\(Self.ids)-01")
        #expect(TraceContext(traceparent: "01-\(Self.ids)-02-more")?.description == "00-\(Self.ids)-00")
    }

    @Test(
        "A malformed traceparent is none",
        arguments: [
            "", "00-\(ids)", "ff-\(ids)-01", "00-\(ids)-01-more", "00-\(ids.uppercased())-01", "00-\(ids)-+1",
            "00-\(ids.prefix(33))0000000000000000-01", "00-00000000000000000000000000000000\(ids.suffix(17))-01",
        ])
    func malformed(text: String) { #expect(TraceContext(traceparent: text) == nil) }

    @Test("Clients that ask to be traced get at most 50 traces a second, and one that declines gets none")
    func sampling() {
        let tracer = Tracer(.init(ratio: 1, slowSeconds: 1))
        #expect(tracer.sample(parent: TraceContext(traceparent: "00-\(Self.ids)-00"), at: 1) == nil)
        let contexts = (0..<99).compactMap { _ in tracer.sample(parent: parent, at: 1) }
        #expect(Set(contexts.map(\.span)).count == 50 && contexts.allSatisfy { $0.trace == parent.trace })
        #expect(tracer.sample(parent: nil, at: 1_000_000_000) != nil)
        #expect(Tracer(.init(ratio: 0, slowSeconds: 1)).sample(parent: nil) == nil)
    }

    @Test("A copy of the sampling rules selects the same requests as the tracer")
    func selection() {
        let tracer = Tracer(.init(ratio: 0.25, slowSeconds: 1))
        let seeds: Range<UInt64> = 0..<100
        let selected = seeds.filter { tracer.sampling.selects(parent: nil, seed: $0) }
        let sampled = seeds.filter { tracer.sample(parent: nil, seed: $0, at: 1) != nil }
        #expect(!selected.isEmpty && selected == sampled)
    }

    @Test("What waits for a collector, and what is remembered for webhooks, is bounded")
    func bounds() {
        let (queue, operations) = (SignalQueue<Int>(.logs), TracedOperations())
        for number in 0...2 * TracedOperations.recordCount {
            queue.add(number)
            operations.note(2..<4, ofRecord: UInt64(number), shard: 1, in: parent)
        }
        #expect(queue.take(atMost: .max) == Array(0..<SignalQueue<Int>.countMax))
        let found = [(3, 0), (3, 9000), (4, 9000)].map { operations.context(ofOperation: $0, record: $1, shard: 1) }
        #expect(found == [nil, parent, nil])
        operations.forget(parent, ofRecord: 9000, shard: 1)
        #expect(operations.context(ofOperation: 3, record: 9000, shard: 1) == nil)
    }

    @Test("Durations of many tasks add up, a bound belongs to its bucket, and a label stays one")
    func histogram() async {
        Instrument.turnOn()
        let instrument = Instrument(.appendDuration)
        await withDiscardingTaskGroup { group in
            for _ in 0..<100 {
                group.addTask {
                    for seconds in [0.25, 11] { instrument.add(seconds, to: 0, [Attribute("a.b", "\"\n\\")]) }
                }
            }
        }
        let text = PrometheusText.text([instrument.family]).replacing(#"a_b="\"\n\\""#, with: "…")
        for line in [#"bucket{…,le="0.1"} 0"#, #"bucket{…,le="0.25"} 100"#, #"bucket{…,le="+Inf"} 200"#, "sum{…} 1125"]
        {
            #expect(text.contains("\nlaurel_log_append_duration_seconds_\(line)\n"))
        }
    }

    @Test("An answer that is cut anywhere rejects nothing")
    func answers() {
        let whole: [UInt8] = [0x0A, 7, 0x08, 0xAC, 0x02, 0x12, 2, 0x6E, 0x6F]
        #expect(OTLPEncoder.rejection(in: whole) == (300, "no"))
        for count in whole.indices { #expect(OTLPEncoder.rejection(in: Array(whole[..<count])).count == 0) }
    }

    private func settings(_ url: String? = nil, _ variables: [String: String]) -> ExportSettings {
        ExportSettings(
            url: url, .init(ratio: 0.01, slowSeconds: 1), keepsRatio: false,
            resource: [Attribute("service.name", "laurel")],
            variables: Dictionary(
                uniqueKeysWithValues: variables.map { ("OTEL_" + $0.replacing("*", with: "EXPORTER_OTLP"), $1) }))
    }

    @Test("OpenTelemetry's variables say where each signal goes, unless the setting does")
    func variables() {
        let variables = [
            "*_ENDPOINT": "http://a.example/x/", "*_TRACES_ENDPOINT": "http://b.example", "LOGS_EXPORTER": "none",
            "*_TIMEOUT": "",
            "*_HEADERS": "key = Basic%20YQ==", "RESOURCE_ATTRIBUTES": "service.name=lost,zone=a",
            "SERVICE_NAME": "boards", "*_PROTOCOL": "http/protobuf", "*_METRICS_TEMPORALITY_PREFERENCE": "Cumulative",
            "TRACES_SAMPLER": "traceidratio", "TRACES_SAMPLER_ARG": "0.5",
        ]
        let found = settings(nil, variables)
        #expect(
            found.targets.mapValues(\.url) == [.metrics: "http://a.example/x/v1/metrics", .traces: "http://b.example"])
        #expect(
            found.targets[.traces]?.headers == [Attribute("key", "Basic YQ==")]
                && found.resource.map(\.text) == ["boards", "a"])
        #expect(found.sampling.ratio == 0.5 && !found.sampling.followsParent && found.remarks.isEmpty)
        #expect(settings("http://c.example", variables).targets[.traces]?.url == "http://c.example/v1/traces")
        #expect(
            settings("http://c.example", ["SDK_DISABLED": "TRUE"]).targets.isEmpty && settings(nil, [:]).targets.isEmpty
        )
    }

    @Test(
        "A variable that can't be used is named without its value",
        arguments: [
            ("*_PROTOCOL", "grpc"), ("*_HEADERS", "secret"), ("*_TIMEOUT", "10s"), ("TRACES_SAMPLER", "xray"),
            ("*_PROTOCOL", "http/json"), ("*_LOGS_PROTOCOL", "http/json"), ("PROPAGATORS", "b3"), ("SDK_DISABLED", "1"),
            ("*_METRICS_TEMPORALITY_PREFERENCE", "delta"), ("TRACES_EXPORTER", "zipkin"), ("TRACES_SAMPLER_ARG", "0.5"),
            ("LOGS_EXPORTER", "otlp,console"), ("BSP_MAX_QUEUE_SIZE", "9"), ("MISSPELLED", "secret"),
            ("*_CLIENT_KEY", "/a.pem"),
        ])
    func ignored(name: String, value: String) {
        let remarks = settings(nil, ["*_ENDPOINT": "http://a.example", name: value]).remarks
        #expect(remarks.count == 1 && remarks.allSatisfy { $0.contains(name.dropFirst()) && !$0.contains(value) })
    }
}
