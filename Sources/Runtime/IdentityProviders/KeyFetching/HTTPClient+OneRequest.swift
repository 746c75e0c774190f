import AsyncHTTPClient
import HTTPServing
import NIOHTTP1
import Tenancy

extension HTTPClient {
    static let jsonHeaders: HTTPHeaders = ["Accept": "application/json", "User-Agent": "laurel", "Connection": "close"]
}

extension HTTPClient.Configuration {
    /// Without redirects or retries.
    static func oneRequest(trust: OutboundTrust) -> Self {
        var configuration = Self(tlsConfiguration: trust.configuration, redirectConfiguration: .disallow)
        configuration.httpVersion = .http1Only
        configuration.connectionPool.retryConnectionEstablishment = false
        return configuration
    }
}

/// Limits a whole exchange. The client's own deadline doesn't cover the response's body.
func withTimeout<Value: Sendable>(_ timeout: Duration, _ exchange: @escaping @Sendable () async throws -> Value)
    async throws -> Value
{
    try await withThrowingTaskGroup(of: Value.self) { group in
        group.addTask { try await exchange() }
        group.addTask {
            try await Task.sleep(for: timeout)
            throw KeySetFetchError.timeout
        }
        defer { group.cancelAll() }
        return try await group.next()!
    }
}
