import AsyncHTTPClient
import ControlPlane
import Foundation
import NIOCore
import NIOHTTP1
import NIOSSL

/// Sends requests to Stripe's API and turns their failures into `PaymentError`.
final class StripeClient: Sendable {
    /// Fixes the shape of responses, whatever the account's default is.
    private static let apiVersion = "2026-12-16.endive"
    private static let responseByteCountMax = 4 << 20
    private static let unreserved = CharacterSet(
        charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~")

    private let origin: String
    private let secretKey: String
    private let client: HTTPClient

    init(origin: String, secretKey: String, tls: TLSConfiguration) {
        self.origin = origin
        self.secretKey = secretKey
        // A redirect would send the key elsewhere.
        var configuration = HTTPClient.Configuration(tlsConfiguration: tls, redirectConfiguration: .disallow)
        configuration.connectionPool.retryConnectionEstablishment = false
        configuration.timeout.connect = .seconds(5)
        configuration.timeout.read = .seconds(20)
        client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
    }

    deinit { client.shutdown().whenComplete { _ in } }

    func get<Object: Decodable>(_ path: String, _ query: [String: String] = [:]) async throws -> Object {
        try await send(HTTPClientRequest(url: origin + path + (query.isEmpty ? "" : "?" + Self.encoded(query))))
    }

    func post<Object: Decodable>(_ path: String, _ form: [String: String] = [:]) async throws -> Object {
        try await post(path, body: Self.encoded(form), type: "application/x-www-form-urlencoded")
    }

    func post<Object: Decodable>(_ path: String, body: String, type: String) async throws -> Object {
        var request = HTTPClientRequest(url: origin + path)
        request.method = .POST
        request.headers.add(name: "Content-Type", value: type)
        request.body = .bytes(ByteBuffer(string: body))
        return try await send(request)
    }

    private func send<Object: Decodable>(_ request: HTTPClientRequest) async throws -> Object {
        let (status, body) = try await execute(request)
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        switch status {
        case 200:
            do { return try decoder.decode(Object.self, from: body) } catch {
                throw PaymentError.unavailable("Stripe's response can't be read: \(error)")
            }
        case 400, 402, 404:
            let failure = try? decoder.decode(StripeFailure.self, from: body).error
            throw PaymentError.refused(
                "Stripe refused the request: \(failure?.message ?? "status \(status).")", code: failure?.code)
        case 401, 403:
            // Stripe's own message quotes a part of the key.
            throw PaymentError.unavailable("Stripe rejected the API key. The operator must check stripe-secret-key.")
        default: throw PaymentError.unavailable("Stripe returned status \(status). Try again later.")
        }
    }

    private func execute(_ request: HTTPClientRequest) async throws -> (status: UInt, body: Data) {
        var request = request
        request.headers.add(name: "Authorization", value: "Bearer \(secretKey)")
        request.headers.add(name: "Stripe-Version", value: Self.apiVersion)
        do {
            let response = try await client.execute(request, timeout: .seconds(20))
            let body = try await response.body.collect(upTo: Self.responseByteCountMax)
            return (response.status.code, Data(body.readableBytesView))
        } catch {
            throw PaymentError.unavailable("Stripe can't be reached (\(error)). Try again later.")
        }
    }

    private static func encoded(_ fields: [String: String]) -> String {
        func escaped(_ text: String) -> String { text.addingPercentEncoding(withAllowedCharacters: unreserved) ?? "" }
        return fields.map { "\(escaped($0))=\(escaped($1))" }.sorted().joined(separator: "&")
    }
}
