import HTTPGateway
import HTTPServing
import HostProcess
import Logging
import NodeSettings
import ServiceLifecycle
import Sockets
import UnixSignals

/// What the listeners share: the certificate and the access log. SIGHUP reloads both.
struct Transport {
    private(set) var certificates: CertificateStore?
    private(set) var accessLog: AccessLog?
    private let logger: Logger

    init(_ settings: Settings, _ logger: Logger) throws {
        self.logger = logger
        if let certificate = settings.tlsCertificate, let key = settings.tlsKey {
            do {
                certificates = try CertificateStore(certificate: certificate, key: key, logger: logger)
            } catch {
                throw StartError("TLS: \(error.description)")
            }
        }
        if let path = settings.accessLog {
            do {
                accessLog = try AccessLog(path: path, logger: logger)
            } catch {
                throw StartError(error.description)
            }
        }
    }

    /// They start before the listeners and stop after them, so that the last request is logged too.
    var services: [any Service] {
        var services: [any Service] = []
        if let accessLog { services.append(accessLog) }
        if let certificates { services.append(certificates.watcher) }
        // With nothing to reload, a closed terminal ends the process as usual. Without a terminal, SIGHUP must come from a service manager.
        if !services.isEmpty || !StandardStreams.hasTerminal {
            services.append(NamedService(description: "reloading") { await reloadOnSignals() })
        }
        return services
    }

    private func reloadOnSignals() async {
        let signals = await UnixSignalsSequence(trapping: .sighup)
        await cancelWhenGracefulShutdown { for await _ in signals { await reload() } }
    }

    private func reload() async {
        guard certificates != nil || accessLog != nil else {
            return logger.notice("SIGHUP: there is neither a certificate nor an access log to reload")
        }
        logger.notice("SIGHUP: reloading the certificate and reopening the access log")
        await certificates?.watcher.reload(evenIfUnchanged: true)
        accessLog?.reopen()
    }
}
