package import NIOSSL

/// Settings for the links between the nodes of a cluster.
package struct NodeLinkConfiguration: Sendable {
    /// The cluster's name. Nodes of other clusters are refused.
    package var cluster: String
    /// This node's number, the same as in its records.
    package var node: UInt64
    /// The number used for other nodes in greetings, if not their own: a gateway of a region is whichever node answers
    /// at its address.
    package var meantNode: UInt64?
    /// The address to take calls at.
    package var host = "127.0.0.1"
    package var port = 0
    package var security: LinkSecurity

    /// Greatest number of calls under way to one node…
    package var callCountMax = 8192
    /// …and of bytes in their requests; further calls get `.overloaded`.
    package var callByteCountMax = 64 << 20
    /// Greatest size of a request or an answer.
    package var messageByteCountMax = 128 << 20
    /// How many calls of one connection run at once; the next ones are read when one has ended.
    package var servedCountMax = 4096
    /// Greatest number of connections from other nodes; more are closed.
    package var connectionCountMax = 1024
    /// Timeout for connecting and greeting, in seconds.
    package var greetingSeconds: Int64 = 3
    /// How long a stopping node waits for others to close their connections, in seconds.
    package var farewellSeconds: Int64 = 5
    /// Pause after a failed connection, in milliseconds. It doubles each time…
    package var firstPauseMilliseconds: Int64 = 50
    /// …up to this. A node that has restarted may own shards soon after.
    package var longestPauseMilliseconds: Int64 = 200

    package init(cluster: String, node: UInt64, security: LinkSecurity) {
        self.cluster = cluster
        self.node = node
        self.security = security
    }
}

/// How nodes authenticate each other.
package enum LinkSecurity: Sendable {
    /// Both sides show a certificate of the cluster's authority. The contexts are requested for each connection.
    case mutualTLS(server: @Sendable () -> NIOSSLContext, client: @Sendable () -> NIOSSLContext)
    /// No authentication. Only for processes on one machine: other addresses are refused.
    case cleartextOnLoopback

    func admits(host: String) -> Bool {
        switch self {
        case .mutualTLS: true
        case .cleartextOnLoopback:
            host == "localhost" || host == "::1" || host.wholeMatch(of: /127(\.\d{1,3}){3}/) != nil
        }
    }
}
