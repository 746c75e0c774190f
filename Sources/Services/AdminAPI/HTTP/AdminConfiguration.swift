package import Admission
package import HTTPTypes
package import NIOSSL

/// How the admin API listens, and its limits.
package struct AdminConfiguration: Sendable {
    /// The address to listen on. Default: this machine only.
    package var host = "127.0.0.1"
    /// The TCP port; 0 lets the system choose. Default 8081.
    package var port = 8081
    /// Returns the certificate for a new connection, for HTTP/1.1 over TLS. Nil for cleartext.
    package var certificate: (@Sendable () -> NIOSSLContext)?
    /// The longest body, in bytes. Default 256 KiB. Longer ones get a 413.
    package var bodyByteCountMax = 256 << 10
    /// All header fields of a request together, in bytes. Default 16 KiB. Beyond it the connection is closed.
    package var headerByteCountMax = 16 << 10
    /// How many connections may be open. Default 100. Further ones wait in the kernel's queue.
    package var connectionCountMax = 100
    /// How long a connection may be silent, in seconds, before it is closed. Default 60.
    package var idleTimeoutSeconds: Int64 = 60
    /// How many wrong tokens an address may send in a minute. Default 10. Further ones get a 429.
    package var failuresPerMinute = 10
    /// The public address of the node's HTTP API, with which links to the documentation begin. Nil for links without a
    /// host, which work too, since the admin API also serves the pages.
    package var publicURL: String?
    /// False for the public dashboard, which serves only pages and the manual.
    package var servesAPI = true
    /// Returns the client's address, which differs from the peer's behind a trusted proxy.
    package var client: @Sendable (_ peer: IPAddress?, HTTPFields) -> IPAddress? = { peer, _ in peer }

    package init() {}
}
