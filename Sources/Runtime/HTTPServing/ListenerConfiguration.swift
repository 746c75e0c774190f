package import NIOCore
package import NIOSSL

/// Where a listener accepts connections, and its limits.
package struct ListenerConfiguration: Sendable {
    /// The address to listen on. Default: this machine only.
    package var host = "127.0.0.1"
    /// The TCP port. Default 0, which lets the system choose.
    package var port = 0
    /// How many connections may be open. Each listener counts its own, so a full one doesn't block another.
    package var connectionCountMax: Int
    /// Whose share a connection counts against. Nil for a proxy, each of whose connections is a client of its own.
    package var client: @Sendable (_ peer: SocketAddress?) -> String? = { $0?.ipAddress }
    package var limits = ClientLimits()
    /// Returns the certificate for a new connection. Nil for cleartext.
    package var certificate: (@Sendable () -> NIOSSLContext)?
    /// Adds the handlers that come before all others to a new connection.
    package var prepare: @Sendable (any Channel) throws -> Void = { _ in }

    package init(connectionCountMax: Int) { self.connectionCountMax = connectionCountMax }
}

/// The limits on one connection. None bounds the duration of a transfer that makes progress, or of a handler.
package struct ClientLimits: Sendable {
    /// All header fields of a request together. Beyond it HTTP/1 closes the connection, and HTTP/2 responds with 431.
    package var headerByteCountMax = 16 << 10
    /// How long a client may be silent, take for a request's head, or read nothing of a response. A proxy in front must
    /// close first, or it may send a request just as the connection ends. nginx and AWS's load balancers close after 60 s.
    package var idleTimeout = TimeAmount.seconds(75)
    /// How long a TLS handshake may take.
    package var handshakeTimeout = TimeAmount.seconds(10)
    /// The slowest pace of a body, measured while the server was ready to read. 0 for no limit.
    package var bodyBytesPerSecondMin = 500
    /// The time over which the pace is measured.
    package var bodyWindow = TimeAmount.seconds(10)
    /// How much of a body may still arrive after its request was answered. The client may still be sending, and
    /// closing the connection at once would destroy the response.
    package var leftoverByteCountMax = 1 << 20
    /// How long the client may take to read the last response of a connection.
    package var farewell = TimeAmount.seconds(2)

    package init() {}
}
