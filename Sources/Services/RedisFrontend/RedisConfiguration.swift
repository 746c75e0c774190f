internal import Leaderboards
package import NIOCore
package import NIOSSL

/// Where the Redis front end listens, and the limits of its clients.
package struct RedisConfiguration: Sendable {
    package var host = "127.0.0.1"
    package var port = 6380
    /// Shared as `ClientSeats` describes.
    package var connectionCountMax = 10_000
    /// Maximum size of one argument in bytes. Names have at most 255; everything else that commands take is short.
    package var argumentByteCountMax = defaultArgumentByteCountMax
    static let defaultArgumentByteCountMax = 1 << 20
    /// Approximate maximum size of a reply in bytes: replies with more than 1/64 as many entries are refused.
    package var replyByteCountMax = 256 << 20
    /// The same for all replies of a transaction together, if that differs.
    var transactionReplyByteCountMax: Int?
    /// Timeout for a client that owes its API key, the rest of a command, or the reading of its replies.
    package var patienceSeconds = 60
    /// About how long reading pauses for a client that exceeded its rate limit. Zero: no pause.
    package var holdingBack = Duration.milliseconds(100)
    /// Writes are answered before they are durable. INFO and CONFIG GET say so.
    package var isRelaxed = false
    /// A transaction with more commands, or a ZADD with more members, is *large*.
    package var transactionCommandCountMax = 10_000
    /// A command's share of a log record. A transaction or ZADD that changes more bytes is *large*.
    package var transactionByteCountMax = 2 << 20
    /// The API key of clients that present none.
    package var implicitKey: String?

    // Copies of a configuration share these, so they cover all listeners.
    package var buffers = BufferBudget(byteCountMax: 512 << 20)
    /// `buffers` has pipelines and transactions, and this has incomplete commands and unread replies.
    let transfers = BufferBudget(byteCountMax: 512 << 20)
    let clients = ClientCount()
    let seats = ClientSeats()
    let scripts = NodeScripts()

    /// Maximum age of what a client reads after READONLY, in a cluster.
    package var readOnlyAgeMax = Duration.seconds(5)

    /// Returns the certificate for a new connection. Nil for cleartext.
    package var certificate: (@Sendable () -> NIOSSLContext)?

    /// Adds to a new connection what comes before all other handlers.
    package var prepare: @Sendable (any Channel) throws -> Void = { _ in }

    /// Shared by all copies of the configuration, so that a node's listeners and its peers reach the same subscribers.
    let broker = Broker()

    package init() {}

    var replyAllowance: ReplyAllowance {
        ReplyAllowance(byteCountMax: transactionReplyByteCountMax ?? replyByteCountMax)
    }

    /// The size of a long crossing's parts.
    var partByteCount: Int { min(transactionByteCountMax / 2, 256 << 10) }
}

/// Sizes that have no setting.
extension RedisConnection {
    /// The largest buffer for replies that is reused. Multiplied by thousands of connections.
    static let keptByteCount = 1 << 12
    /// Maximum number of bytes collected before a write to the socket.
    static let outputByteCountMax = 1 << 16
}
