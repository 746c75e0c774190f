import Admission
import AsyncIO
import Foundation

/// Sends requests to the operator's identity provider. It follows no redirects, and limits time and size.
/// The operator chooses the provider, so it may have a private address.
struct ProviderTransport: Sendable {
    let client: any HTTPClient

    private static let timeout = Duration.seconds(10)
    private static let bodyByteCountMax = 256 << 10

    /// The body of a 200 response.
    ///
    /// - Parameter form: the encoded body of a POST; nil for a GET
    func body(from url: WebAddress, form: String? = nil, authorization: String? = nil) async throws(SignOnFailure)
        -> [UInt8]
    {
        var request = OutgoingRequest(
            json: url.encodedText, policy: .unrestricted, timeout: Self.timeout, byteCountMax: Self.bodyByteCountMax)
        if let authorization { request.headers.append(("Authorization", authorization)) }
        if let form {
            request.method = "POST"
            request.headers.append(("Content-Type", "application/x-www-form-urlencoded"))
            request.body = Array(form.utf8)
        }
        let status: Int
        let body: [UInt8]
        do {
            let response = try await client.send(request)
            (status, body) = (response.status, try response.body)
        } catch {
            throw .provider("the request to \(url.text) failed: \(error)")
        }
        if status == 200 { return body }
        let code = try? ErrorResponse(json: body, "the error").error
        if code == "invalid_grant" { throw .refused("This sign-in has expired or was already used. Try again.") }
        throw .provider("\(url.text) returned \(status)" + (code.map { " \($0.excerpt)" } ?? ""))
    }
}

/// Why single sign-on didn't identify anybody.
package enum SignOnFailure: Error {
    /// The provider is unreachable or misconfigured. The reason is for the operator's log.
    case provider(String)
    /// The reason is for the visitor.
    case refused(String)
    case busy
}

/// RFC 6749, section 5.2.
private struct ErrorResponse: Decodable {
    var error: String
}

extension Decodable {
    /// - Parameter name: what an error calls the document
    init(json: [UInt8], _ name: String) throws(SignOnFailure) {
        do {
            self = try JSONDecoder().decode(Self.self, from: Data(json))
        } catch {
            guard case .keyNotFound(let key, _)? = error as? DecodingError else {
                throw .provider("\(name) is malformed")
            }
            throw .provider("\(name) has no \(key.stringValue)")
        }
    }
}

extension String {
    /// Shortened and quoted, so that untrusted text stays on its line of the log.
    var excerpt: String { String(unicodeScalars.prefix(200)).debugDescription }
}
