import AccessSupport
import ControlPlane
import EventHistories
import Formats
import HTTPServing
import HTTPSupport
import HTTPTypes
import InMemoryPorts
import Logging
import NIOCore
import Testing

@testable import HTTPGateway

/// A gateway over a `FakeService`, and a client of it.
struct Gateway {
    var service = FakeService()
    var configuration = {
        var configuration = HTTPConfiguration()
        // Tests don't sleep.
        configuration.holdingBack = .zero
        configuration.history = InMemoryHistory()
        return configuration
    }()
    var access = AccessPlace()
    var logger = Gateway.quiet
    /// Opens project `default` for everything.
    static let key = AccessPlace.key(1)
    static let quiet = Logger(label: "gateway") { _ in SwiftLogNoOpLogHandler() }

    /// With project `default` in it, and its key.
    func opened() async throws -> AccessPlace {
        if try await access.store.project(ProjectID("default")!) == nil {
            try await access.addProject("default")
            try await access.addKey(1, of: "default")
        }
        return access
    }

    /// Runs the story against the gateway's listener, on a free port.
    func run<Value>(_ story: @Sendable (Client) async throws -> Value) async throws -> Value {
        _ = try await opened()
        return try await withListener {
            makeHTTPServer(
                configuration: configuration, service: service, gatekeeper: access.gatekeeper, onRunning: $0,
                logger: logger)
        } story: {
            try await story(Client(client: $0))
        }
    }

    struct Client {
        let client: TestClient

        var port: Int { client.port }

        /// Sends a key and the usual content type, unless `headers` has others.
        func send(
            _ method: HTTPRequest.Method, _ path: String, _ body: [UInt8]? = nil, headers: HTTPFields = [:],
            addsKey: Bool = true
        ) async throws -> Answer {
            var fields = headers
            if addsKey, fields[.apiKey] == nil, fields[.authorization] == nil { fields[.apiKey] = Gateway.key.text }
            if fields[.requestID] == nil { fields[.requestID] = "test" }
            if body != nil, fields[.contentType] == nil { fields[.contentType] = "application/json" }
            return Answer(try await client.send(method, path, fields, body.map { ByteBuffer(bytes: $0) }))
        }

        func get(_ path: String, headers: HTTPFields = [:]) async throws -> Answer {
            try await send(.get, path, headers: headers)
        }

        func post(_ path: String, _ body: String, headers: HTTPFields = [:]) async throws -> Answer {
            try await send(.post, path, Array(body.utf8), headers: headers)
        }

        func upload(_ lines: String, path: String = "/v1/scores/bulk", headers: HTTPFields = [:]) async throws -> Answer
        {
            var headers = headers
            headers[.contentType] = "application/x-ndjson"
            return try await post(path, lines, headers: headers)
        }

        /// A leaderboard named `id` with one integer column that adds up.
        func createSum(_ id: String) async throws {
            let answer = try await post(
                "/v1/leaderboards",
                #"{"id":"\#(id)","columns":[{"name":"points","type":"integer","operator":"sum"}]}"#)
            #expect(answer.status == 201)
        }

        func submit(_ board: String, _ user: String, _ score: String) async throws {
            let answer = try await post(
                "/v1/scores/update", #"{"leaderboard":"\#(board)","user":"\#(user)","score":\#(score)}"#)
            #expect(answer.status == 200)
        }
    }

    struct Answer: Sendable {
        var status: Int
        var headers: HTTPFields
        var body: String

        /// The value of a member that is a string.
        func text(_ name: String) -> String? {
            guard let start = body.range(of: #""\#(name)":""#)?.upperBound else { return nil }
            return String(body[start...].prefix { $0 != "\"" })
        }
    }
}

extension String {
    fileprivate func range(of other: String) -> Range<String.Index>? {
        ranges(of: other).first
    }
}

extension Gateway.Answer {
    init(_ raw: TestResponse) {
        self.init(status: raw.status.code, headers: raw.headers, body: String(buffer: raw.body))
    }
}
