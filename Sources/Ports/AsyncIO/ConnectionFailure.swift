internal import Glibc
internal import NIOCore
internal import NIOPosix

/// Why a connection failed, as a clause without the peer's address.
package enum ConnectionFailure: Hashable, CustomStringConvertible {
    case unknownHost
    case timedOut
    case untrustedCertificate
    case other(String)

    package init(_ error: any Error) {
        switch error {
        case let error as NIOConnectionError: self = error.connectionErrors.first.map { Self($0.error) } ?? .unknownHost
        case let error as IOError: self = .other(String(cString: strerror(error.errnoCode)))
        case ChannelError.connectTimeout: self = .timedOut
        // NIOSSL has BoringSSL's reason only as text.
        case _ where "\(error)".contains("CERTIFICATE_VERIFY_FAILED"): self = .untrustedCertificate
        case _ where "\(error)".contains("WRONG_VERSION_NUMBER"): self = .other("it doesn't use TLS")
        default: self = .other("\(error)")
        }
    }

    package var description: String {
        switch self {
        case .unknownHost: "the host name can't be resolved"
        case .timedOut: "connecting timed out"
        case .untrustedCertificate: "its certificate has expired, or isn't signed by a trusted authority"
        case .other(let reason): reason
        }
    }
}
