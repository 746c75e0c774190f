package import Codecs
package import EventHistories
package import HTTPServing
package import HTTPTypes
package import NodeCalls
package import UseCases

/// How the gateway listens, and its limits. The nodes of a cluster may differ in all of it.
package struct HTTPConfiguration: Sendable {
    package typealias History = EventHistory & ReviewStore & ReplayStore & PlayerScoreStore

    package var listener = ListenerConfiguration(connectionCountMax: 10_000)
    /// The longest body of a request that is read as a whole, in bytes. Default 1 MiB. Longer ones get a 413.
    package var bodyByteCountMax = 1 << 20
    /// How many scores one `{"updates":[…]}` may hold. Default 1000.
    package var updateCountMax = 1000
    /// The longest line of a bulk upload, in bytes. Default 64 KiB. A longer one is an error of that line only.
    package var lineByteCountMax = 64 << 10
    /// How many lines of a bulk upload go to the shards together. Default 1000. More are faster and take more memory.
    package var partLineCountMax = 1000
    /// A part is also full at this many bytes of names and metadata. Default 1 MiB.
    package var partByteCountMax = 1 << 20
    /// The longest path with its query, in bytes. Default 8 KiB. Longer ones get a 414.
    package var targetByteCountMax = 8 << 10
    /// Whether a thread of the node is stuck, which fails the health checks.
    package var isStuck: @Sendable () -> Bool = { false }
    /// The shortest answer that is packed with gzip, in bytes, for clients that accept it. Default 2048: packing a
    /// shorter one saves less than one packet.
    package var packByteCountMin = 2048
    /// Limits for unpacking a packed body.
    package var unpacking = GzipInflater.Limits()
    /// Which web pages may read answers (CORS). Nil for none.
    package var crossOrigin: CrossOrigin?
    /// Proxies whose word about the client's address counts.
    package var trustedProxies = TrustedProxies()
    /// The header in which those proxies name the client's country, if any.
    package var countryHeader: HTTPField.Name?
    /// The access log, if there is one. The caller runs it.
    package var accessLog: AccessLog?
    /// How long the refusal of a request beyond a rate limit is delayed. Default 100 ms; zero for no delay.
    package var holdingBack = Duration.milliseconds(100)
    /// How many refusals are delayed at once. Default 10,000.
    package var heldBackCountMax = 10_000
    /// The public address of this node, such as `https://scores.example`, with which links to its pages begin. Nil for
    /// links without a host.
    package var publicURL: String?
    /// The events of all projects, and what was found in them. Nil if none are kept.
    package var history: (any History)?
    /// Writes the audit log. The caller runs it. Nil if there is none.
    package var audit: AuditWriter?
    /// Nil if there are no public pages.
    package var publications: Publications?
    /// Waits for a test project's background work. Nil if the node has none.
    package var catchUp: CatchUp?
    /// Players' display names. The caller runs it.
    package var names = NameDirectory()

    /// Boards that can be watched. The caller runs it. Nil if there are none.
    package var liveBoards: LiveBoards?

    /// Pages for everybody. Nil if there are none.
    package var site: (any Site)?

    package init() {}
}
