internal import Glibc
package import Logging
package import NIOSSL

/// The certificate and key of TLS listeners, read from two files and reloaded when these change.
///
/// New connections use the latest valid pair; existing ones keep theirs. To renew a certificate, replace the files in
/// any order: as long as they don't match, the old pair stays in use.
package struct CertificateStore: Sendable {
    package typealias Contexts = (any: NIOSSLContext, http1: NIOSSLContext)

    package let watcher: CertificateWatcher<Contexts>

    /// Throws if the files can't be used.
    package init(certificate: String, key: String, logger: Logger) throws(CertificateError) {
        watcher = try CertificateWatcher([certificate, key], label: "TLS", logger: logger) {
            () throws(CertificateError) in
            try Self.read(certificate, key)
        }
    }

    /// For the next connection. Clients that don't negotiate a protocol get HTTP/1.1, or the Redis protocol from its
    /// listener.
    package var context: NIOSSLContext { watcher.contexts.any }

    /// The same for listeners without HTTP/2.
    package var http1Context: NIOSSLContext { watcher.contexts.http1 }

    private static func read(_ certificate: String, _ key: String) throws(CertificateError)
        -> Contexts
    {
        let chain = try readCertificates(certificate)
        let privateKey = try readKey(key)
        do {
            var configuration = TLSConfiguration.makeServerConfiguration(
                certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(privateKey))
            configuration.minimumTLSVersion = .tlsv12
            configuration.applicationProtocols = ["h2", "http/1.1"]
            let any = try NIOSSLContext(configuration: configuration)
            configuration.applicationProtocols = ["http/1.1"]
            return (any, try NIOSSLContext(configuration: configuration))
        } catch {
            throw CertificateError("\(certificate) and \(key) don't match or can't be used: \(error)")
        }
    }
}

func readCertificates(_ path: String) throws(CertificateError) -> [NIOSSLCertificate] {
    guard let chain = try? NIOSSLCertificate.fromPEMFile(path) else {
        throw CertificateError("\(path) has no readable certificate in PEM format")
    }
    guard !chain.isEmpty else { throw CertificateError("\(path) has no certificate") }
    return chain
}

/// When the first of a file's certificates ends, in seconds since 1970. Blocks.
package func expiry(ofCertificates path: String) -> Int? {
    (try? readCertificates(path))?.map { Int($0.notValidAfter) }.min()
}

func readKey(_ path: String) throws(CertificateError) -> NIOSSLPrivateKey {
    do {
        return try NIOSSLPrivateKey(file: path, format: .pem)
    } catch {
        throw CertificateError("\(path) has no readable private key in PEM format")
    }
}

/// What is wrong with a certificate or its key, for the operator.
package struct CertificateError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}

/// Detects whether a file was changed, including replaced files and links.
struct FileStamp: Equatable {
    private let device: UInt
    private let inode: UInt
    private let size: Int
    private let seconds: Int
    private let nanoseconds: Int

    /// Nil if there is no such file.
    init?(_ path: String) {
        var status = stat()
        guard unsafe stat(path, &status) == 0 else { return nil }
        device = UInt(status.st_dev)
        inode = UInt(status.st_ino)
        size = Int(status.st_size)
        seconds = status.st_mtim.tv_sec
        nanoseconds = status.st_mtim.tv_nsec
    }
}
