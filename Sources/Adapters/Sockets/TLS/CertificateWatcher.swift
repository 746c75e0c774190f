internal import Logging
internal import NIOPosix
internal import ServiceLifecycle
internal import Synchronization
internal import Telemetry

/// Keeps TLS contexts current: checks every few seconds whether their files have changed.
///
/// Polling is cheap, works on every file system, and notices links that point to a new file, as with Kubernetes and
/// certbot. The kernel's notifications don't.
package final class CertificateWatcher<Contexts: Sendable>: Service {
    typealias Reader = @Sendable () throws(CertificateError) -> Contexts

    /// The certificate's is first.
    private let paths: [String]
    private let label: String
    private let logger: Logger
    private let read: Reader
    private let current: Mutex<(contexts: Contexts, stamps: [FileStamp?])>

    init(_ paths: [String], label: String, logger: Logger, read: @escaping Reader) throws(CertificateError) {
        (self.paths, self.label, self.logger) = (paths, label, logger)
        self.read = read
        let stamps = paths.map(FileStamp.init)
        let contexts = try read()
        current = Mutex((contexts, stamps))
    }

    var contexts: Contexts { current.withLock { $0.contexts } }

    package func run() async throws {
        try? await cancelWhenGracefulShutdown {
            while true {
                try await Task.sleep(for: .seconds(2))
                await self.reload()
            }
        }
    }

    /// On a thread that may block, since file systems can be slow.
    package func reload(evenIfUnchanged: Bool = false) async {
        try? await NIOThreadPool.singleton.runIfActive { [self] in
            // Taken before reading, so that changes in the meantime are noticed next time.
            let stamps = paths.map(FileStamp.init)
            guard evenIfUnchanged || stamps != current.withLock({ $0.stamps }) else { return }
            do {
                let contexts = try read()
                current.withLock { $0 = (contexts, stamps) }
                RaisedFaults.clear(label)
                logger.notice("\(label): new connections use the certificate now in \(paths[0])")
            } catch {
                current.withLock { $0.stamps = stamps }
                let fault = Fault(
                    .configuration, "\(label): \(error); keeping the current certificate.",
                    advice: "Correct the files, without which the node can't restart.")
                logger.raise(fault, of: label)
            }
        }
    }
}
