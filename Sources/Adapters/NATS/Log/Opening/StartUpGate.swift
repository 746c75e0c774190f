import Leaderboards

/// Why the log can't be opened. Each case names what the operator has to change.
package enum StreamLogOpenError: Error, Hashable, Sendable {
    /// No server accepted a connection in time.
    case unreachable(String)
    case noJetStream(server: String)
    /// Older versions don't isolate concurrent appends correctly.
    case oldServer(String, version: String)
    /// A power cut could lose acknowledged records.
    case doesNotSyncAlways(server: String)
    /// Too few servers reported their configuration. The system account's user or the import may be wrong.
    case unproven(servers: [String])
    case replicas(found: Int, wanted: Int)
    /// The stream's configuration is wrong in these fields.
    case drift([String])
    /// The stream doesn't exist, and it isn't allowed to create one.
    case noStream(String)
    case failed(String)
}

extension StreamLogOpenError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .unreachable(let reason): "no log server can be reached: \(reason)"
        case .noJetStream(let server): "the log server \(server) has no JetStream for this account"
        case .oldServer(let server, let version):
            "the log server \(server) has version \(version); version \(ServerVersion.least) or later is required"
        case .doesNotSyncAlways(let server):
            "the log server \(server) does not sync every write: set 'sync_interval: always' in its configuration"
        case .unproven(let servers):
            "these log servers did not report whether they sync every write: \(servers.joined(separator: ", "))"
        case .replicas(let found, let wanted): "the stream has \(found) replicas instead of \(wanted)"
        case .drift(let fields): "the stream's configuration is wrong: \(fields.joined(separator: "; "))"
        case .noStream(let name): "the stream \(name) does not exist"
        case .failed(let reason): "the log can't be opened: \(reason)"
        }
    }
}

struct ServerVersion: Hashable {
    static let least = ServerVersion(major: 2, minor: 14)
    /// In earlier versions, purging a subject makes a durable consumer with several filter subjects lose other records
    /// (nats-server issue 8571).
    static let keepsSeveralFilters = ServerVersion(major: 2, minor: 15)

    var major: Int
    var minor: Int
}

extension ServerVersion: Comparable, CustomStringConvertible {
    /// Reads `2.14.1-beta.2` as 2.14. Nil if it doesn't begin with two numbers.
    init?(_ text: String) {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count >= 2, let major = Int(parts[0]), let minor = Int(parts[1].prefix { $0.isNumber }) else {
            return nil
        }
        self.init(major: major, minor: minor)
    }

    static func < (left: ServerVersion, right: ServerVersion) -> Bool {
        (left.major, left.minor) < (right.major, right.minor)
    }

    var description: String { "\(major).\(minor)" }
}

/// Decides from the servers' reports whether the log may be opened.
///
/// Every server that answers must be configured correctly. One that doesn't may be down, which three servers can
/// tolerate: a proven majority is enough, since no record is acknowledged without a majority.
struct StartUpGate {
    struct Server: Hashable {
        var name: String
        var version: String
        /// Nil if it has no JetStream.
        var syncsAlways: Bool?
    }

    var wantedReplicaCount: Int
    /// The servers that hold a replica.
    var replicas: [String]
    /// The reports, by the server's name.
    var answers: [String: Server]

    var unproven: [String] { replicas.filter { answers[$0] == nil }.sorted() }

    /// The servers whose reports are worth waiting for. A silent one is, if there is no majority without it.
    func awaited(without silent: [String]) -> [String] {
        let others = replicas.filter { !silent.contains($0) }
        return others.count * 2 > replicas.count ? others : replicas
    }

    var verdict: StreamLogOpenError? {
        if replicas.count != wantedReplicaCount {
            return .replicas(found: replicas.count, wanted: wantedReplicaCount)
        }
        // Includes servers without a replica, since one may be moved to them.
        for server in answers.values.sorted(by: { $0.name < $1.name }) {
            if let problem = Self.problem(of: server, isReplica: replicas.contains(server.name)) { return problem }
        }
        return unproven.count * 2 < replicas.count ? nil : .unproven(servers: unproven)
    }

    /// Whether servers that are only busy, starting or moving a replica would explain the verdict.
    var mayPassLater: Bool {
        switch verdict {
        case .unproven, .replicas, .noJetStream: true
        default: false
        }
    }

    static func problem(of server: Server, isReplica: Bool) -> StreamLogOpenError? {
        guard let version = ServerVersion(server.version), version >= .least else {
            return .oldServer(server.name, version: server.version)
        }
        switch server.syncsAlways {
        case true?: return nil
        case false?: return .doesNotSyncAlways(server: server.name)
        case nil: return isReplica ? .noJetStream(server: server.name) : nil
        }
    }
}
