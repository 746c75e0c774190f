import AsyncIO
import ControlPlane
import Foundation
import Leaderboards

/// Sends requests to Stripe's API and turns their failures into `PaymentError`.
struct StripeClient: Sendable {
    /// Fixes the shape of responses, whatever the account's default is.
    private static let apiVersion = "2026-12-16.endive"
    private static let responseByteCountMax = 4 << 20

    let origin: String
    let secretKey: String
    let http: any HTTPClient

    func get<Object: Decodable>(_ path: String, _ query: [String: String] = [:]) async throws -> Object {
        try await send(request("GET", path + (query.isEmpty ? "" : "?" + Self.encoded(query))))
    }

    /// Nil if Stripe doesn't know an ID in the request.
    func find<Object: Decodable>(_ path: String, _ query: [String: String] = [:]) async throws -> Object? {
        do {
            return try await get(path, query) as Object
        } catch PaymentError.refused(_, code: "resource_missing") {
            return nil
        }
    }

    func post<Object: Decodable>(_ path: String, _ form: [String: String] = [:], key: String? = nil) async throws
        -> Object
    {
        try await post(path, body: Self.encoded(form), type: "application/x-www-form-urlencoded", key: key)
    }

    func post<Object: Decodable>(_ path: String, body: String, type: String, key: String? = nil) async throws -> Object
    {
        var request = request("POST", path)
        request.headers.append(("Content-Type", type))
        if let key { request.headers.append(("Idempotency-Key", key)) }
        request.body = Array(body.utf8)
        return try await send(request)
    }

    private func request(_ method: String, _ path: String) -> OutgoingRequest {
        var request = OutgoingRequest(method, origin + path, policy: .unrestricted, timeout: .seconds(120))
        request.connectTimeout = .seconds(5)
        request.headTimeout = .seconds(20)
        request.idleTimeout = .seconds(20)
        request.responseByteCountMax = Self.responseByteCountMax
        request.headers = [("Authorization", "Bearer \(secretKey)"), ("Stripe-Version", Self.apiVersion)]
        return request
    }

    private func send<Object: Decodable>(_ request: OutgoingRequest) async throws -> Object {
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

    private func execute(_ request: OutgoingRequest) async throws -> (status: Int, body: Data) {
        do {
            let response = try await http.send(request)
            return (response.status, Data(try response.body))
        } catch {
            throw PaymentError.unavailable("Stripe can't be reached (\(error)). Try again later.")
        }
    }

    private static func encoded(_ fields: [String: String]) -> String {
        func escaped(_ text: String) -> String { text.percentEncoded(keeping: ".~") }
        return fields.map { "\(escaped($0))=\(escaped($1))" }.sorted().joined(separator: "&")
    }
}
