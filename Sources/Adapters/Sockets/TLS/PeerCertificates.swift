package import Logging
package import NIOSSL

/// For connections between nodes of a cluster: this node's certificate and key, and the cluster's authority, which must
/// have signed the other side's certificate. Read from three files and reloaded when these change, like
/// `CertificateStore`.
///
/// Names in certificates aren't checked: every certificate of the authority counts as a node of the cluster, so the
/// authority must not be used for anything else.
package struct PeerCertificates: Sendable {
    package typealias Contexts = (server: NIOSSLContext, client: NIOSSLContext)

    package let watcher: CertificateWatcher<Contexts>

    /// Throws if the files can't be used.
    package init(certificate: String, key: String, authority: String, logger: Logger) throws(CertificateError) {
        watcher = try CertificateWatcher([certificate, key, authority], label: "TLS between nodes", logger: logger) {
            () throws(CertificateError) in
            try Self.read((certificate, key, authority))
        }
    }

    /// For incoming connections.
    package var server: NIOSSLContext { watcher.contexts.server }
    /// For outgoing connections.
    package var client: NIOSSLContext { watcher.contexts.client }

    private static func read(_ paths: (certificate: String, key: String, authority: String)) throws(CertificateError)
        -> Contexts
    {
        let chain = try readCertificates(paths.certificate).map { NIOSSLCertificateSource.certificate($0) }
        let key = NIOSSLPrivateKeySource.privateKey(try readKey(paths.key))
        let authority = NIOSSLTrustRoots.certificates(try readCertificates(paths.authority))
        var server = TLSConfiguration.makeServerConfiguration(certificateChain: chain, privateKey: key)
        var client = TLSConfiguration.makeClientConfiguration()
        client.certificateChain = chain
        client.privateKey = key
        server.minimumTLSVersion = .tlsv13
        client.minimumTLSVersion = .tlsv13
        server.trustRoots = authority
        client.trustRoots = authority
        server.certificateVerification = .noHostnameVerification
        client.certificateVerification = .noHostnameVerification
        do {
            return try (NIOSSLContext(configuration: server), NIOSSLContext(configuration: client))
        } catch {
            throw CertificateError(
                "\(paths.certificate), \(paths.key) and \(paths.authority) don't match or can't be used: \(error)"
            )
        }
    }
}
