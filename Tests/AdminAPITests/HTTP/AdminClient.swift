import ControlPlane
import Formats
import HTTPServing
import HTTPSupport
import HTTPTypes
import Logging
import LoggingSupport
import NIOCore
import Tenancy
import Testing

@testable import AdminAPI
@testable import AdminUseCases
@testable import UseCases

/// The admin API over an `Office`, and a client of it.
struct AdminSite {
    let office: Office
    var configuration = AdminConfiguration()
    let log = KeptLog(.trace)
    static let token = OperatorToken(random: Array(40..<64))

    let cluster: FakeCluster
    let regions: FakeRegions

    init(
        anomalies: [FoundAnomaly] = [], cluster: FakeCluster = FakeCluster(), regions: FakeRegions? = FakeRegions()
    ) async throws {
        self.cluster = cluster
        self.regions = regions ?? FakeRegions()
        office = try await Office(anomalies: anomalies, cluster: cluster, regions: regions)
    }

    /// Runs the story against the admin listener, on a free port.
    func run<Value>(_ story: @Sendable (Client) async throws -> Value) async throws -> Value {
        try await withListener {
            makeAdminServer(
                configuration: configuration, administration: office.administration, token: Self.token, onRunning: $0,
                logger: log.logger)
        } story: {
            try await story(Client(client: $0))
        }
    }

    struct Client {
        let client: TestClient

        /// The operator's token goes along unless the headers say otherwise.
        func send(
            _ method: HTTPRequest.Method, _ path: String, _ body: String? = nil, headers: HTTPFields = [:]
        ) async throws -> Answer {
            var fields = headers
            if fields[.authorization] == nil { fields[.authorization] = "Bearer \(AdminSite.token.text)" }
            if fields[.authorization] == "none" { fields[.authorization] = nil }
            if body != nil, fields[.contentType] == nil { fields[.contentType] = "application/json" }
            let response = try await client.send(
                method, path.hasPrefix("/") ? path : "/admin/v1/\(path)", fields, body.map { ByteBuffer(string: $0) })
            return Answer(status: response.status.code, headers: response.headers, body: String(buffer: response.body))
        }

        func get(_ path: String) async throws -> Answer { try await send(.get, path) }
        func post(_ path: String, _ body: String? = nil) async throws -> Answer { try await send(.post, path, body) }
        func patch(_ path: String, _ body: String) async throws -> Answer { try await send(.patch, path, body) }
    }

    struct Answer: Sendable {
        var status: Int
        var headers: HTTPFields
        var body: String

        var json: JSONValue { (try? JSONValue(body: Array(body.utf8))) ?? .null }
        func text(_ name: String) -> String? {
            if case .string(let text)? = json[name] { text } else { nil }
        }
        var code: String? { text("code") }
        var items: [JSONValue] { if case .array(let items)? = json["items"] { items } else { [] } }
    }
}
