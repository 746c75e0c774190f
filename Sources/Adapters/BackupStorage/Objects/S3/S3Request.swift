import Cryptography
import Leaderboards

/// A request to a bucket, and its AWS Signature Version 4.
struct S3Request: Sendable {
    enum Method: String {
        case get = "GET"
        case head = "HEAD"
        case put = "PUT"
        case post = "POST"
        case delete = "DELETE"
    }

    var method: Method
    /// Empty for the bucket itself.
    var key = ""
    var query: [String: String] = [:]
    /// Names are in lower case.
    var headers: [String: String] = [:]
    var body: [UInt8] = []
    /// The root element of a successful response. S3 may send status 200 and then an error, or nothing.
    var result: String?

    /// Returns all headers to send. The signature covers the body, so the server rejects a corrupted one.
    ///
    /// - Parameter path: percent-encoded, as it is sent
    func signedHeaders(host: String, path: String, region: String, credentials: AWSCredentials, at now: Timestamp)
        -> [String: String]
    {
        let time = String(now.description.prefix(19)).filter { $0 != "-" && $0 != ":" } + "Z"
        let bodyHash = SHA256.digest(of: body).bytes.hexadecimal
        var all = headers
        all["host"] = host
        all["x-amz-content-sha256"] = bodyHash
        all["x-amz-date"] = time
        all["x-amz-security-token"] = credentials.token
        let names = all.keys.sorted().joined(separator: ";")
        let lines = all.sorted { $0.key < $1.key }.map { "\($0.key):\($0.value)\n" }.joined()
        let canonical = "\(method.rawValue)\n\(path)\n\(Self.encode(query: query))\n\(lines)\n\(names)\n\(bodyHash)"
        let scope = "\(time.prefix(8))/\(region)/s3/aws4_request"
        let text = "AWS4-HMAC-SHA256\n\(time)\n\(scope)\n\(SHA256.digest(of: canonical.utf8).bytes.hexadecimal)"
        var signingKey = Array("AWS4\(credentials.secret)".utf8)
        for part in scope.split(separator: "/") { signingKey = HMAC.code(of: part.utf8, key: signingKey).bytes }
        let signature = HMAC.code(of: text.utf8, key: signingKey).bytes.hexadecimal
        all["authorization"] =
            "AWS4-HMAC-SHA256 Credential=\(credentials.keyID)/\(scope), SignedHeaders=\(names), Signature=\(signature)"
        return all
    }

    static func encode(query: [String: String]) -> String {
        query.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value.percentEncoded(keeping: ".~"))" }
            .joined(separator: "&")
    }

    static func encode(path: String) -> String { path.percentEncoded(keeping: ".~/") }
}
