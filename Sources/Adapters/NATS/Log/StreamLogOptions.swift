/// The servers and the stream of a log group, with limits and timeouts.
package struct StreamLogOptions: Sendable {
    /// Which account may ask the servers for their configuration.
    package enum Inspection: Sendable {
        /// A user of the system account, on a connection of its own that is used only at start-up.
        case systemAccount(Authentication)
        /// The log's own user, whose account imports the service `$SYS.REQ.SERVER.PING.VARZ`.
        case ownAccount
    }

    package var group: LogGroup
    /// How to connect. List all servers, so that the log stays reachable when one of them is down.
    package var client: ClientOptions
    package var inspection: Inspection
    /// Size limit of the stream, in bytes, reserved on each server. A full stream refuses writes.
    package var byteCountMax = 8 << 30
    /// Settings that all users of the log must agree on. A new stream keeps them in its metadata, and opening compares
    /// those that it has.
    package var commonSettings: [String: Int] = [:]
    /// Use 1 only for tests with a single server.
    package var replicas = Replicas.three
    /// Whether to create a missing stream. Only for setting up a cluster: if the stream of an existing one disappears,
    /// starting with an empty log would be wrong.
    package var createsStream = false

    /// The JetStream domain whose stream of the same name this one mirrors. A mirror accepts no appends.
    package var originDomain: String?

    /// How long the servers remember the ids of messages. Correctness doesn't depend on it, which tests show with other
    /// values.
    package var duplicateWindow: Duration = .seconds(120)

    /// Timeout of one attempt to append.
    package var attemptTimeout: Duration = .milliseconds(250)
    /// Delay between two attempts.
    package var retryPause: ClosedRange<Duration> = .milliseconds(5) ... .milliseconds(20)
    /// How long to retry, on all connections, while the log seems to end too early. Then the shard is quarantined.
    package var regressionPatience: Duration = .seconds(10)
    /// How long a reader retries to get records that must exist.
    package var readPatience: Duration = .seconds(15)
    /// How long `open` tries to reach the servers.
    package var openPatience: Duration = .seconds(60)
    /// Delay before followers ask again when they have all records, except during a bulk load (`PollPace`).
    package var pollInterval: Duration = .milliseconds(25)
    /// The same while they wait for an `AppendSignal`, which can be lost, and which older nodes don't send.
    package var quietPollInterval: Duration = .milliseconds(250)
    /// How long `close` waits for appends without an outcome.
    package var closePatience: Duration = .seconds(2)

    package enum Replicas: Int, Sendable {
        case three = 3
        case oneForTests = 1
    }

    package init(group: LogGroup, client: ClientOptions, inspection: Inspection) {
        self.group = group
        self.client = client
        self.inspection = inspection
    }
}

/// Something the operator should know. The log goes on.
package enum StreamLogNotice: Hashable, Sendable, CustomStringConvertible {
    /// A replica returned a damaged record or lacks one. Which replica it was isn't known. The others are asked.
    case replicaDamaged(String)
    /// The shard accepts no appends until an operator has looked.
    case quarantined(shard: UInt16, String)
    /// The reply to a record doesn't tell whether it was stored. It is sent again until that is known.
    case unsettled(shard: UInt16, String)
    /// The shards that this consumer reads aren't truncated: a log server is too old for its filters, or was never
    /// reached.
    case held(consumer: String)
    /// A server didn't report its configuration. A majority did.
    case unproven(server: String)

    package var description: String {
        switch self {
        case .replicaDamaged(let problem): "a replica is damaged: \(problem)"
        case .quarantined(let shard, let reason): "shard \(shard) is quarantined: \(reason)"
        case .unsettled(let shard, let answer): "resending a record of shard \(shard); the log responded: \(answer)"
        case .held(let consumer):
            "the shards that consumer \(consumer) reads are not truncated: it has several filters and would lose records on a log server older than \(ServerVersion.keepsSeveralFilters). Upgrade the servers, or give it a single filter"
        case .unproven(let server): "log server \(server) did not report whether it syncs every write"
        }
    }
}
