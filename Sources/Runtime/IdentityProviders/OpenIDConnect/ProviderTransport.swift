package import Admission
import Foundation

/// Sends requests to the operator's identity provider. It follows no redirects, and limits time and size.
package protocol ProviderTransport: Sendable {
    /// - Parameter form: the encoded body of a POST; nil for a GET
    func send(to url: WebAddress, form: String?, authorization: String?) async throws -> ProviderResponse
}

package struct ProviderResponse: Sendable {
    let status: Int
    let body: [UInt8]

    package init(status: Int, body: [UInt8]) {
        self.status = status
        self.body = body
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

extension ProviderTransport {
    /// The body of a 200 response.
    func body(from url: WebAddress, form: String? = nil, authorization: String? = nil)
        async throws(SignOnFailure) -> [UInt8]
    {
        let response: ProviderResponse
        do {
            response = try await send(to: url, form: form, authorization: authorization)
        } catch {
            throw .provider("the request to \(url.text) failed: \(error)")
        }
        if response.status == 200 { return response.body }
        let code = try? ErrorResponse(json: response.body, "the error").error
        if code == "invalid_grant" { throw .refused("This sign-in has expired or was already used. Try again.") }
        throw .provider("\(url.text) returned \(response.status)" + (code.map { " \($0.excerpt)" } ?? ""))
    }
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
