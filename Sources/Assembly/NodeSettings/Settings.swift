package import Admission
package import ControlPlane
package import HTTPTypes
import HostProcess
package import Logging

/// The values of all settings: read once at the start, and checked as a whole.
///
/// `Setting.all` is the table that says how each of them is written.
package struct Settings: Sendable {
    /// An address to listen on or to connect to.
    package typealias Address = (host: String, port: Int)
    /// Without a port, it is the one that the node listens on.
    package typealias Announcement = (host: String, port: Int?)

    /// The sizes of a shard's records and tables.
    package enum Limits: String, CaseIterable, Sendable {
        case normal, small
    }

    /// When writes are acknowledged.
    package enum Durability: String, CaseIterable, Sendable {
        case durable, relaxed
    }

    /// When io_uring is used: where it's faster, always, or never.
    package enum RingUse: String, CaseIterable, Sendable {
        case automatic, ring, plain
    }

    /// Where each value comes from, by key: a flag, a variable or a file. A setting without an entry has its default.
    package var sources: [String: String] = [:]
    /// The values as they were written, by key.
    package var texts: [String: String] = [:]
    /// Notes for the operator, printed when a node starts.
    package var remarks: [String] = []
    /// What the operator may have to change. A node raises them as warnings.
    package var cautions: [(message: String, advice: String)] = []

    package var nodeName = NodeName.ofThisHost
    package var dataDirectory = "./laurel-data"
    package var httpHost = "127.0.0.1"
    package var httpPort = 8080
    /// URL at which clients reach the HTTP API, without a trailing slash. Nil: the address it listens on.
    package var publicURL: String?
    /// Nil if the Redis protocol is off.
    package var redis: Address?
    /// The Redis listener without a password, and the file of the API key that its clients act as.
    package var redisLocal: Address?
    package var redisLocalKey: String?
    /// Address announced to Redis clients instead of the one this node listens on. Nil: that one.
    package var redisAnnounce: Announcement?
    /// Nil if the admin API is off.
    package var admin: Address?
    /// Whether the admin address was given as an https:// URL. Nil if it was given without a scheme.
    package var isAdminURLSecure: Bool?
    /// Whether the admin API may listen on an address that other machines reach, although tokens travel in clear text.
    package var isAdminInsecure = false
    /// Nil if the public dashboard is off.
    package var dashboard: Address?
    package var isDashboardSecure = false
    package var dashboardConnectionsMax = 1000
    /// URL at which browsers reach the dashboard, without a trailing slash. Nil: the address it listens on.
    package var dashboardURL: String?
    package var signUp = SignUpPolicy.closed
    package var mail = MailSettings()
    package var singleSignOn = SingleSignOnSettings()
    package var stripeSecretKey: String?
    package var stripeWebhookSecret: String?
    package var stripeURL = "https://api.stripe.com"
    package var durability = Durability.durable
    package var limits = Limits.normal
    /// Nil: SQLite in the data directory.
    package var controlURL: String?
    package var lostInstallation: Int64?
    /// Nil: read from a file in the data directory.
    package var pepper: [UInt8]?
    /// See `KeyPepper`.
    package var acceptedPeppers: [[UInt8]] = []
    package var retiredPeppers: [[UInt8]] = []
    /// Nil: the admin key and the operator's token are random.
    package var keysSeed: [UInt8]?
    /// Where events are kept: `sqlite`, `sqlite:path` or a URL of Postgres. Nil: nowhere.
    package var history: String? = "sqlite"
    package var historyDays = 90
    package var purgeAfterSeconds = 7 * 86_400
    package var historyLogBytes = 8 << 30
    /// The backup to restore into an empty data directory.
    package var restoreLocation: String?
    /// The moment to restore, since 1970. Nil: the latest.
    package var restoreMilliseconds: Int64?
    package var restoreTimeline: Int?
    package var restoresAsCopy = false
    package var requiresRestore = false
    /// Whether the node belongs to a copy of another installation. Its data decides that, not a setting.
    package var isCopy = false
    package var shardCount = 256
    package var memoryBytesMax = 4 << 30
    package var checkpointBytes = 64 << 20
    package var idempotencyBytes = 8 << 30
    package var attachmentBytes = 256 << 20
    package var checkpointSeconds = 60
    package var logSegmentBytes = 64 << 20
    package var logWriteMethod = RingUse.automatic
    package var socketMethod = RingUse.automatic
    package var httpBodyBytesMax = 1 << 20
    package var httpUpdatesMax = 1000
    package var httpConnectionsMax = 10_000
    package var httpIdleSeconds = 75
    package var httpStreamsPerAddress = 100
    package var webhookRanges: [AddressRange] = []
    package var loginRanges: [AddressRange] = []
    package var outboundAuthority: String?
    package var hasDemonstration = false
    package var telemetry: Address?
    package var otlpURL: String?
    package var traceRatio = 0.01
    package var traceSlowMilliseconds = 250
    package var slowLogMilliseconds = 25
    /// Addresses of frames for the dashboard.
    package var grafanaPanels: [String] = []
    package var redisConnectionsMax = 10_000
    package var redisReplyBytesMax = 256 << 20
    package var redisBufferBytesMax = 512 << 20
    package var redisPatienceSeconds = 60
    package var redisReadOnlyAgeMilliseconds = 5000
    package var shutdownSeconds = 30
    package var stuckSeconds = 10
    package var clockConfirmSeconds = 300
    package var logLevel = Logger.Level.info
    /// Paths of the certificate and its key: both, or neither for clear text.
    package var tlsCertificate: String?
    package var tlsKey: String?
    package var isRedisSecure = false
    package var isAdminSecure = false
    /// A path, `-` for standard output, or nil for no access log.
    package var accessLog: String?
    package var trustedProxies: [AddressRange] = []
    /// Header in which trusted proxies name the client's country. Nil if there is none.
    package var countryHeader: HTTPField.Name?
    package var httpBodyRateMin = 500
    package var backup = BackupSettings()
    package var httpGzipBytesMin = 2048
    package var cluster = ClusterSettings()

    package init() {}
}
