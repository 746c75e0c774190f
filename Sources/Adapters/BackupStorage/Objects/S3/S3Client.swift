import Admission
import Foundation
import Leaderboards
import Randomness
import StoragePorts

/// Addresses, signs and retries the requests to one bucket.
struct S3Client: Sendable {
    private static let attemptCountMax = 5

    private let bucket: String
    private let region: String
    private let scheme: String
    /// With the port, unless that is the scheme's default.
    let host: String
    /// Without a trailing slash, so it may be empty.
    let bucketPath: String
    private let cache: CredentialCache
    private let transport: AWSTransport

    init(bucket: String, variables: AWSVariables) throws(ObjectStoreError) {
        let endpoint = try variables.endpoint(of: "s3")
        let isVirtual = try Self.isVirtualHosted(bucket, at: endpoint, variables)
        let name = endpoint.host.contains(":") ? "[\(endpoint.host)]" : endpoint.host
        let authority = endpoint.port == (endpoint.isSecure ? 443 : 80) ? name : "\(name):\(endpoint.port)"
        let base = endpoint.path.split(separator: "/").map { "/\($0)" }.joined()
        self.bucket = bucket
        region = try variables.region()
        scheme = endpoint.isSecure ? "https" : "http"
        host = isVirtual ? "\(bucket).\(authority)" : authority
        bucketPath = isVirtual ? base : "\(base)/\(bucket)"
        cache = CredentialCache(try CredentialSource.configured(by: variables))
        transport = try AWSTransport(authorities: variables["AWS_CA_BUNDLE"])
    }

    private static func isVirtualHosted(_ bucket: String, at endpoint: WebAddress, _ variables: AWSVariables)
        throws(ObjectStoreError) -> Bool
    {
        switch try variables.addressingStyle() {
        case "virtual": return true
        case "path": return false
        case "auto":
            // A wildcard certificate doesn't cover a name with dots.
            return endpoint.host.contains(".amazonaws.com")
                && bucket.allSatisfy { $0.isLowercase || $0.isNumber || $0 == "-" }
        default: throw .refused("AWS_S3_ADDRESSING_STYLE or addressing_style must be auto, path or virtual")
        }
    }

    /// Returns a successful response, or a failed one that `isExpected` accepts.
    @discardableResult
    func send(_ request: S3Request, accepting isExpected: (AWSResponse) -> Bool = { _ in false }) async throws
        -> AWSResponse
    {
        var backoff = Backoff(Duration.milliseconds(200)...Duration.seconds(2))
        for attempt in 1..<Self.attemptCountMax {
            do {
                // A stalled connection is replaced early, because every second adds to what a restore would lose.
                let response = try await exchange(request, seconds: attempt == 1 && request.method == .put ? 3 : 30)
                guard attempt == 1, response.status == 400, response.code == "ExpiredToken" else {
                    return try check(response, to: request, isExpected)
                }
                await cache.invalidate()
            } catch ObjectStoreError.unavailable {
                try await Task.sleep(for: backoff.next(jitter: .random(in: 0..<1)))
            }
        }
        let response = try await exchange(request, seconds: 30)
        return try check(response, to: request, isExpected)
    }

    private func check(_ response: AWSResponse, to request: S3Request, _ isExpected: (AWSResponse) -> Bool) throws
        -> AWSResponse
    {
        var isSuccess = (200..<300).contains(response.status)
        if let result = request.result {
            isSuccess = isSuccess && !response.xml.elements(result).isEmpty
        } else if request.method != .get {
            isSuccess = isSuccess && response.code == nil
        }
        if isSuccess || isExpected(response) { return response }
        throw response.failure(of: "\(request.method.rawValue) s3://\(bucket)/\(request.key)")
    }

    private func exchange(_ request: S3Request, seconds: Int) async throws -> AWSResponse {
        let credentials = try await cache.credentials(over: transport)
        let path =
            request.key.isEmpty && !bucketPath.isEmpty
            ? bucketPath : "\(bucketPath)/\(S3Request.encode(path: request.key))"
        let now = Timestamp(milliseconds: Int64(Date().timeIntervalSince1970 * 1000))
        let headers = try await offload {
            request.signedHeaders(host: host, path: path, region: region, credentials: credentials, at: now)
        }
        let query = request.query.isEmpty ? "" : "?\(S3Request.encode(query: request.query))"
        return try await transport.send(
            request.method, "\(scheme)://\(host)\(path)\(query)", headers: headers, body: request.body, seconds: seconds
        )
    }
}
