internal import ServiceLifecycle

package protocol ReloadableCertificates: Sendable {
    /// Reads the files if they have changed since the last check.
    func reloadIfChanged() async
}

/// Checks every few seconds whether the files of a certificate have changed.
///
/// Polling is cheap, works on every file system, and notices links that point to a new file, as with Kubernetes and
/// certbot. The kernel's notifications don't.
package struct CertificateWatcher: Service {
    private let store: any ReloadableCertificates
    private let interval: Duration

    package init(_ store: any ReloadableCertificates, every interval: Duration = .seconds(2)) {
        self.store = store
        self.interval = interval
    }

    package func run() async throws {
        try? await cancelWhenGracefulShutdown {
            while true {
                try await Task.sleep(for: interval)
                await store.reloadIfChanged()
            }
        }
    }
}
