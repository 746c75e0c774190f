package import Admission
package import HTTPServing
package import HTTPTypes

/// How the admin API listens, and its limits.
package struct AdminConfiguration: Sendable {
    package var listener = ListenerConfiguration(connectionCountMax: 100)
    /// The longest body, in bytes. Default 256 KiB. Longer ones get a 413.
    package var bodyByteCountMax = 256 << 10
    /// How many wrong tokens an address may send in a minute. Default 10. Further ones get a 429.
    package var failuresPerMinute = 10
    /// The public address of the node's HTTP API, with which links to the documentation begin. Nil for links without a
    /// host, which work too, since the admin API also serves the pages.
    package var publicURL: String?
    /// True for the public dashboard, which has neither the operator's routes nor the operator's token.
    package var isPublic = false
    /// Returns the client's address, which differs from the peer's behind a trusted proxy.
    package var client: @Sendable (_ peer: IPAddress?, HTTPFields) -> IPAddress? = { peer, _ in peer }

    package init() {
        // A browser sends a whole file before it reads the page that says that the file is too large.
        listener.limits.leftoverByteCountMax = 1 << 30
    }
}
