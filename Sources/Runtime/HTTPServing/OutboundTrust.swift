package import NIOSSL

/// The certificate authorities that are trusted in requests to tenants' servers.
package struct OutboundTrust: Sendable {
    package private(set) var configuration = TLSConfiguration.makeClientConfiguration()

    package static let system = OutboundTrust()

    private init() { configuration.minimumTLSVersion = .tlsv12 }

    /// The system's authorities and those of a PEM file. Throws if it can't be read or has no certificate.
    package init(addingFile path: String) throws {
        self.init()
        configuration.additionalTrustRoots = [.certificates(try NIOSSLCertificate.fromPEMFile(path))]
    }
}
