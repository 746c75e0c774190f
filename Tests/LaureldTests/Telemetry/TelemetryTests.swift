import Foundation
import PostgresSupport
import TestSupport
import Testing

private let folder = Repository.path + "/Tests/LaureldTests/Telemetry"

/// Runs collector.py.
private final class Collector {
    private let process: ChildProcess
    let url: String

    init(moods: [String] = []) throws {
        process = try ChildProcess([Repository.pythonWithClients, folder + "/collector.py"] + moods)
        url = "http://127.0.0.1:" + (try #require(process.output.line(containing: "port|"))).dropFirst(5)
    }

    deinit { process.signal(SIGKILL) }

    /// The further fields of the lines that begin so, once there are so many.
    @discardableResult
    func lines(_ start: String, count: Int = 1) throws -> [[String]] {
        try eventually("the collector has \(count) of \(start)") {
            let found = process.output.text.split(separator: "\n").filter { $0.hasPrefix(start) }
            return found.count < count ? nil : found.map { $0.dropFirst(start.count).components(separatedBy: "|") }
        }
    }
}

/// A caller's trace.
private struct Trace {
    static let span = "00f067aa0ba902b7"
    let id: String

    init(_ number: Int) { id = String(format: "%032x", number + 1) }

    var header: [(String, String)] { [("traceparent", "00-\(id)-\(Self.span)-01")] }
}

extension RealProcess {
    @Suite("Telemetry of a real node")
    struct NodeTelemetryTests {
        @Test("Rules, alerts and dashboards are valid, and each panel has series of a node under load")
        func panels() async throws {
            try await TemporaryDirectory.with { directory in
                let outcome = try ChildProcess.run(
                    [
                        Repository.pythonWithClients, folder + "/panels.py", try Laureld.binary(),
                        try builtProduct("laurel-load"), directory.path,
                    ],
                    environment: ["PYTHONPATH": Repository.path + "/deploy/grafana"], seconds: 4 * patience)
                #expect(outcome.status == .exited(0), "\(outcome.text.suffix(3000))")
            }
        }

        @Test("Spans are sent again after 429, 503 and half an answer, and not after a rejection")
        func retries() async throws {
            try await TemporaryDirectory.with { directory in
                let collector = try Collector(moods: ["429", "503", "half", "partial", "400"])
                let laureld = try Laureld(
                    data: directory.path + "/data",
                    settings: Laureld.busySettings + [
                        "trace-ratio=0", "trace-slow-milliseconds=3600000", "access-log=\(directory.path)/access",
                    ],
                    environment: [
                        "OTEL_EXPORTER_OTLP_ENDPOINT": collector.url,
                        "OTEL_EXPORTER_OTLP_HEADERS": "authorization=Bearer%20x",
                        "OTEL_EXPORTER_OTLP_COMPRESSION": "gzip", "OTEL_BSP_SCHEDULE_DELAY": "50",
                        "OTEL_METRIC_EXPORT_INTERVAL": "1000",
                    ])
                for number in 0..<3 {
                    let answer = try laureld.client().send(
                        "GET", "/v1/leaderboards/none", headers: Trace(number).header)
                    #expect(answer.headers["traceparent"]?.contains(Trace(number).id) == true)
                    try collector.lines("request|/v1/traces|", count: 4 + number)
                }
                #expect(try laureld.stop() == .exited(0))
                #expect(try collector.lines("span|", count: 2).map { $0[0] } == [Trace(0).id, Trace(2).id])
                #expect(try collector.lines("request|").allSatisfy { $0.last == "Bearer x" })
                try collector.lines("metric|laurel.telemetry.dropped||traces|2.0")
                try collector.lines("metric|http.server.request.duration|s|GET|http|404|/v1/leaderboards/{id}|3")
                try collector.lines("log||13|OTLP: dropping traces: \"too old\"")
                #expect(try String(contentsOfFile: directory.path + "/access", encoding: .utf8).contains(Trace(1).id))
            }
        }
    }
}

extension RealClusters {
    @Suite("Telemetry of a cluster", .timeLimit(.minutes(20)))
    struct ClusterTelemetryTests {
        @Test("One trace has gateway, owner, log and webhook, and a failed request has a span and a line")
        func trace() async throws {
            let (collector, url) = (try Collector(), try await TestServer.shared.value.makeDatabaseURL())
            let cluster = try LaureldCluster(nodes: 2) { _ in
                [
                    "history=\(url)", "otlp=\(collector.url)", "trace-ratio=0", "webhook-allow=127.0.0.1",
                    "admin=127.0.0.1:0",
                ]
            }
            defer { cluster.stop() }
            func laurel(_ arguments: String...) throws -> AdminNode.Outcome {
                try AdminNode.run(
                    arguments + ["--token", "@\(cluster.data(of: 0))/operator.key"],
                    environment: ["LAUREL_ADMIN": try AdminNode.address(of: cluster.nodes[0].process)],
                    directory: cluster.data(of: 0))
            }
            #expect(
                try laurel(
                    "webhooks", "create", "--project", "default", "--url", collector.url + "/hook", "--type",
                    "leader.changed"
                ).code == 0)
            // A cluster is healthy while shards move, but a trace stays with the former owner.
            try cluster.catchUp("access", "placement")
            // Health also depends on the log's replicas.
            let status = try eventually("the cluster is healthy", isCostly: true) {
                let outcome = try laurel("cluster", "status", "--json")
                return outcome.code == 0 ? try outcome.json() : nil
            }
            let ownerCount = (status["nodes"] as? [[String: Any]])?.count { $0["owned"] as? Int ?? 0 > 0 }
            try #require(ownerCount == 2 && (status["moves"] as? [Any])?.isEmpty == true, "\(status)")
            // Each leaderboard through both nodes.
            for number in 0..<8 {
                let board = "race-\(number / 2)"
                _ = try cluster.ask { try $0.post("/v1/leaderboards", Client.points(board)) }
                let score = #"{"leaderboard":"\#(board)","user":"u\#(number)","score":\#(number)}"#
                #expect(
                    try cluster.nodes[number % 2].client.post("/v1/scores/update", score, headers: Trace(number).header)
                        .status == 200)
            }
            var ways: Set<[String]> = []
            for hook in try collector.lines("request|/hook|200|", count: 8) {
                let parts = hook[0].components(separatedBy: "-")
                try #require(parts.count == 4, "a webhook has no traceparent")
                var (span, way, nodes) = (parts[2], [String](), Set<String>())
                while span != Trace.span {
                    let fields = try collector.lines("span|\(parts[1])|\(span)|")[0]
                    (span, way) = (fields[0], [fields[1]] + way)
                    nodes.insert(fields[2])
                }
                #expect(!way.contains("submit") || nodes.count == 2)
                ways.insert(way)
            }
            #expect(
                ways
                    == Set(
                        [[], ["call submit", "submit"]].map {
                            ["POST /v1/scores/update"] + $0 + ["log append", "POST"]
                        }))

            #expect(try laurel("shards", "quarantine", "1", "--reason", "a test").code == 0)
            let failed = try eventually("a request fails") {
                let answer = try cluster.nodes[0].client.get("/v1/leaderboards")
                return answer.status >= 500 ? answer.headers["traceparent"]?.components(separatedBy: "-")[1] : nil
            }
            #expect(try collector.lines("span|\(failed)|")[0].last == "2")
            let logged = try eventually("a line has a trace") {
                try collector.lines("log|").first { !$0[0].isEmpty }?[0]
            }
            #expect(cluster.nodes.contains { $0.process.output.text.contains("trace_id=\(logged)") })
        }
    }
}
