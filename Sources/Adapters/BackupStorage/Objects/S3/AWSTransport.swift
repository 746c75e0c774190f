import Admission
import AsyncIO
import CurlClients
import StoragePorts

/// Sends single HTTP requests with time and size limits.
struct AWSTransport: Sendable {
    private let client: CurlHTTPClient

    /// - Parameter authorities: a PEM file with certificates to trust in addition to the system's
    init(authorities: String?) throws(ObjectStoreError) {
        var configuration = CurlHTTPClient.Configuration(trust: .system)
        if let authorities {
            guard let trust = OutboundTrust(addingFile: authorities) else {
                throw .refused("AWS_CA_BUNDLE: \(authorities) isn't a readable file of PEM certificates")
            }
            configuration.trust = trust
        }
        configuration.connectionCountMax = 64
        client = CurlHTTPClient(configuration)
    }

    /// - Parameter seconds: how long to wait for the response's head, in addition to the time for the upload
    func send(_ method: S3Request.Method, _ url: String, headers: [String: String], body: [UInt8], seconds: Int = 30)
        async throws -> AWSResponse
    {
        guard headers.values.allSatisfy({ $0.utf8.allSatisfy { $0 >= 0x20 && $0 < 0x7F } }) else {
            throw ObjectStoreError.refused("the AWS credentials contain a line break or another invalid character")
        }
        let headTimeout = Duration.seconds(seconds + body.count / 32_768)
        // Completing a multipart upload may take minutes, during which S3 sends white space.
        var request = OutgoingRequest(method.rawValue, url, policy: .unrestricted, timeout: headTimeout + .seconds(900))
        request.headTimeout = headTimeout
        request.connectTimeout = .seconds(5)
        request.idleTimeout = .seconds(30)
        request.responseByteCountMax = 1 << 30
        request.headers = [("user-agent", "Laurel")]
        for (name, value) in headers { request.headers.append((name, value)) }
        request.body = body
        do throws(OutgoingError) {
            return try AWSResponse(await client.send(request))
        } catch {
            try Task.checkCancellation()
            if error == .responseTooLong { throw ObjectStoreError.refused("the response exceeds 1 GiB") }
            let advice = error == .untrustedCertificate ? "; see AWS_CA_BUNDLE" : ""
            throw ObjectStoreError.unavailable(
                "the request to \(WebAddress(url)?.origin ?? "S3") failed: \(error)\(advice)")
        }
    }
}
