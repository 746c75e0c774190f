package import Admission

/// Why a request failed. The description is a clause about the server, and quotes no path or header.
package enum OutgoingError: Error, Hashable, CustomStringConvertible {
    case invalidURL
    case invalidHeader
    case unknownHost
    /// The policy allows none of the host's addresses, of which this is the first.
    case forbiddenAddress(IPAddress)
    case connectionRefused
    case unreachable(String)
    case connectTimeout
    case untrustedCertificate
    case certificateNameMismatch
    case handshakeFailed(String)
    case connectionClosed
    case notHTTP
    case responseTooLong
    case timeout
    case cancelled
    case other(String)

    package var description: String {
        switch self {
        case .invalidURL: "the URL isn't valid"
        case .invalidHeader: "a header contains a line break or another invalid character"
        case .unknownHost: "the host name can't be resolved"
        case .forbiddenAddress(let address): "the address \(address) isn't allowed"
        case .connectionRefused: "the connection was refused"
        case .connectTimeout: "connecting timed out"
        case .untrustedCertificate: "its certificate has expired, or isn't signed by a trusted authority"
        case .certificateNameMismatch: "its certificate is for another name"
        case .handshakeFailed(let reason): "the TLS handshake failed: \(reason)"
        case .connectionClosed: "the server closed the connection"
        case .notHTTP: "its response isn't HTTP"
        case .responseTooLong: "its response is too long"
        case .timeout: "it timed out"
        case .cancelled: "the request was cancelled"
        case .unreachable(let reason), .other(let reason): reason
        }
    }
}
