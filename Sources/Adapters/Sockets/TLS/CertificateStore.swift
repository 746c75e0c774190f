internal import Glibc
package import Logging
internal import NIOPosix
package import NIOSSL
internal import Synchronization

/// The certificate and key of TLS listeners, read from two files and reloaded when these change.
///
/// New connections use the latest valid pair; existing ones keep theirs. To renew a certificate, replace the files in
/// any order: as long as they don't match, the old pair stays in use.
package final class CertificateStore: ReloadableCertificates {
    private let certificatePath: String
    private let keyPath: String
    private let logger: Logger
    private let current: Mutex<State>

    private struct State {
        var contexts: Contexts
        var stamps: [FileStamp?]
    }

    /// The same pair, for listeners with different application protocols.
    private struct Contexts {
        var any: NIOSSLContext
        var http1: NIOSSLContext
    }

    /// Throws if the files can't be used.
    package init(certificate: String, key: String, logger: Logger) throws(CertificateError) {
        certificatePath = certificate
        keyPath = key
        self.logger = logger
        let stamps = [FileStamp(certificate), FileStamp(key)]
        current = Mutex(State(contexts: try Self.read(certificate, key), stamps: stamps))
    }

    /// For the next connection. Clients that don't negotiate a protocol get HTTP/1.1, or the Redis protocol from its
    /// listener.
    package var context: NIOSSLContext { current.withLock { $0.contexts.any } }

    /// The same for listeners without HTTP/2.
    package var http1Context: NIOSSLContext { current.withLock { $0.contexts.http1 } }

    /// Reads the files if they have changed since the last check.
    package func reloadIfChanged() async { await reload(evenIfUnchanged: false) }

    /// Reads the files in any case.
    package func reload() async { await reload(evenIfUnchanged: true) }

    /// On a thread that may block, since file systems can be slow.
    private func reload(evenIfUnchanged: Bool) async {
        try? await NIOThreadPool.singleton.runIfActive {
            // Taken before reading, so that changes in the meantime are noticed next time.
            let stamps = [FileStamp(self.certificatePath), FileStamp(self.keyPath)]
            guard evenIfUnchanged || stamps != self.current.withLock({ $0.stamps }) else { return }
            self.reload(stamps)
        }
    }

    private func reload(_ stamps: [FileStamp?]) {
        do {
            let contexts = try Self.read(certificatePath, keyPath)
            current.withLock { $0 = State(contexts: contexts, stamps: stamps) }
            logger.notice("TLS: new connections use the certificate now in \(certificatePath)")
        } catch {
            current.withLock { $0.stamps = stamps }
            logger.error("TLS: \(error.description); the certificate in use stays")
        }
    }

    private static func read(_ certificate: String, _ key: String) throws(CertificateError) -> Contexts {
        let chain = try readCertificates(certificate)
        let privateKey = try readKey(key)
        do {
            var configuration = TLSConfiguration.makeServerConfiguration(
                certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(privateKey))
            configuration.minimumTLSVersion = .tlsv12
            configuration.applicationProtocols = ["h2", "http/1.1"]
            let any = try NIOSSLContext(configuration: configuration)
            configuration.applicationProtocols = ["http/1.1"]
            return Contexts(any: any, http1: try NIOSSLContext(configuration: configuration))
        } catch {
            throw CertificateError("\(certificate) and \(key) don't match or can't be used: \(error)")
        }
    }
}

func readCertificates(_ path: String) throws(CertificateError) -> [NIOSSLCertificate] {
    let chain: [NIOSSLCertificate]
    do {
        chain = try NIOSSLCertificate.fromPEMFile(path)
    } catch {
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
