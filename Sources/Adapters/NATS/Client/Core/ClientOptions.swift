/// How a client connects, and its limits. Every value may differ between nodes.
package struct ClientOptions: Sendable {
    /// At least one. These are tried first, in random order.
    package var servers: [ServerAddress]
    /// The client's name in the server's lists.
    package var name = "laurel"
    package var authentication = Authentication.none
    /// If set, connections without TLS are refused, even if the server doesn't offer it.
    package var tls: TLSSettings?
    /// Whether to use servers that the cluster announces, too.
    package var discoversServers = true
    /// Time for connecting, TLS and authentication together.
    package var connectTimeout: Duration = .seconds(2)
    /// How often to ping the server, and how many pings may go unanswered.
    package var pingInterval: Duration = .seconds(2)
    package var unansweredPingCountMax = 2
    /// Delay between attempts at the same server: the first, and the longest.
    package var backoff: ClosedRange<Duration> = .milliseconds(20) ... .seconds(2)
    /// Limit for requests without an outcome and those that wait for late replies. More aren't sent.
    package var requestCountMax = 10_000
    /// Limit for bytes that wait for the socket. Above it, requests aren't sent.
    package var unsentByteCountMax = 32 << 20
    /// Limit for unread messages of a subscription. More are dropped, which is reported.
    package var unreadCountMax = 8192
    package var unreadByteCountMax = 16 << 20
    /// Size limit for a message from the server.
    package var messageByteCountMax = 16 << 20

    package init(servers: [ServerAddress]) { self.servers = servers }
}

/// Certificates, as PEM files.
package struct TLSSettings: Hashable, Sendable {
    /// Trusted certificate authorities. Nil: the system's.
    package var authorities: String?
    /// The client's certificate and its key, for servers that ask for one.
    package var certificate: String?
    package var key: String?
    /// The name that the server's certificate must have. Nil: the host's.
    package var serverName: String?

    package init(
        authorities: String? = nil, certificate: String? = nil, key: String? = nil, serverName: String? = nil
    ) {
        self.authorities = authorities
        self.certificate = certificate
        self.key = key
        self.serverName = serverName
    }
}
