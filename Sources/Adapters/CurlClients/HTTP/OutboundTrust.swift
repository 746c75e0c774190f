import CCurl
import Synchronization

/// The certificate authorities that a client trusts, parsed once for all its connections.
///
/// It is `Sendable` because OpenSSL locks the store.
@safe package final class OutboundTrust: @unchecked Sendable {
    package static let system = OutboundTrust(includesSystem: true)

    /// Debian's and Fedora's. The tarball's copy of libcurl knows only the first.
    package static let systemBundles = ["/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt"]

    private let store: OpaquePointer = unsafe laurel_trust_create()
    /// Parsing the system's bundle is slow, so it waits for the first TLS connection.
    private let isSystemPending: Mutex<Bool>

    private init(includesSystem: Bool) { isSystemPending = Mutex(includesSystem) }

    /// The system's authorities and those of a PEM file. Nil if it can't be read or has no certificate.
    package convenience init?(addingFile path: String) {
        self.init(includesSystem: true)
        guard unsafe laurel_trust_add_file(store, path) else { return nil }
    }

    /// Only the authorities of a PEM file or a hashed directory. If it can't be read, no server is trusted.
    package convenience init(only path: String) {
        self.init(includesSystem: false)
        if unsafe !laurel_trust_add_file(store, path) { unsafe laurel_trust_add_directory(store, path) }
    }

    deinit { unsafe laurel_trust_destroy(store) }

    func loadedStore() -> OpaquePointer {
        isSystemPending.withLock { isPending in
            guard isPending else { return }
            isPending = false
            _ = Self.systemBundles.first { unsafe laurel_trust_add_file(store, $0) }
            unsafe laurel_trust_add_directory(store, "/etc/ssl/certs")
        }
        return unsafe store
    }
}

/// The PEM files of a client certificate, which are read for each connection.
package struct ClientIdentity: Sendable {
    let certificate: String
    let key: String

    /// Nil unless the files hold a certificate chain and its unencrypted key.
    package init?(certificate: String, key: String) {
        guard unsafe laurel_identity_is_usable(certificate, key) else { return nil }
        self.certificate = certificate
        self.key = key
    }
}
