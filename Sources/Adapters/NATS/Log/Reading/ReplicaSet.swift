internal import Logging
internal import Synchronization

/// The connections of a log: the main one, and one to each server, opened when another path must be tried.
///
/// JetStream chooses at random which replica answers a direct get, regardless of the connection. So several requests
/// reach several replicas, and many reach all.
final class ReplicaSet: Sendable {
    let main: NATSConnection
    private let options: ClientOptions
    private let logger: Logger
    private let state = Mutex(State())

    private struct State {
        var pinned: [ServerAddress: NATSConnection] = [:]
        var isClosed = false
        var isSearching = false
        var nextSearch: ContinuousClock.Instant?
        var nextBridging = ContinuousClock.now
        var versions: [ServerAddress: ServerVersion] = [:]
        var toLeader: NATSConnection?
        var avoidsLeaderUntil = ContinuousClock.now
    }

    init(main: NATSConnection, options: ClientOptions, logger: Logger) {
        self.main = main
        self.options = options
        self.logger = logger
    }

    /// One of `count` connections: 0 is the main one, each other number leads to another server.
    func connection(_ choice: Int) async -> NATSConnection {
        let addresses = options.servers
        let choice = choice % count
        return choice == 0 ? main : pinned(addresses[choice - 1]) ?? main
    }

    /// A connection to the stream's leader, which saves an append and its reply a hop between servers. Nil if the main
    /// one is as good.
    var toLeader: NATSConnection? { state.withLock(\.toLeader) }

    /// - Parameter name: of the server that leads the stream; nil if none does
    func note(leader name: String?) async {
        var found: NATSConnection?
        if let name, await main.server() != nil { found = await connection(to: name) }
        state.withLock { $0.toLeader = .now < $0.avoidsLeaderUntil || found === main ? nil : found }
    }

    /// Nil unless that server is connected.
    func connection(to name: String) async -> NATSConnection? {
        let own = await main.server()
        if own?.info.serverName == name { return main }
        for (_, connection) in ways(otherThan: own?.address) where await connection.server()?.info.serverName == name {
            return connection
        }
        return nil
    }

    /// Stops using `toLeader` for a while if this is that connection. The leader may be unreachable for this node alone.
    func noteFailure(of connection: NATSConnection) {
        state.withLock { state in
            guard state.toLeader === connection else { return }
            (state.toLeader, state.avoidsLeaderUntil) = (nil, .now + Self.avoidanceTime)
        }
    }

    private static let avoidanceTime: Duration = .seconds(30)

    /// The number of connections to choose from.
    var count: Int { 1 + options.servers.count }

    /// The connections to all servers except one.
    func ways(otherThan address: ServerAddress?) -> [(ServerAddress, NATSConnection)] {
        options.servers.filter { $0 != address }.compactMap { address in pinned(address).map { (address, $0) } }
    }

    /// The oldest version among the log's servers, as of the last contact. Nil if a server was never reached.
    func oldestVersion() async -> ServerVersion? {
        for (address, connection) in ways(otherThan: nil) {
            guard let info = await connection.server()?.info else { continue }
            state.withLock { $0.versions[address] = ServerVersion(info.version) }
        }
        let versions = state.withLock { state in options.servers.map { state.versions[$0] } }
        return versions.contains(nil) ? nil : versions.compactMap { $0 }.min()
    }

    /// Whether to ask the other servers for a leader now. Limits how often that happens, since many callers may need
    /// one at once and retry.
    func beginSearch() -> Bool {
        state.withLock { state in
            let now = ContinuousClock.now
            guard !state.isSearching, state.nextSearch.map({ $0 <= now }) ?? true else { return false }
            state.isSearching = true
            state.nextSearch = now + Self.searchInterval
            return true
        }
    }

    /// At most once a second.
    func beginBridging() -> Bool {
        state.withLock { state in
            guard state.nextBridging <= .now else { return false }
            state.nextBridging = .now + .seconds(1)
            return true
        }
    }

    func endSearch() { state.withLock { $0.isSearching = false } }

    private static let searchInterval: Duration = .milliseconds(400)

    private func pinned(_ address: ServerAddress) -> NATSConnection? {
        state.withLock { state in
            if state.isClosed { return nil }
            if let connection = state.pinned[address] { return connection }
            var options = options
            options.servers = [address]
            options.discoversServers = false
            let connection = NATSConnection(options, on: main.eventLoop, logger: logger)
            state.pinned[address] = connection
            return connection
        }
    }

    /// Current and further requests end with `.closed`.
    func beginClosing() {
        for connection in [main] + stopPinning() { connection.beginClosing() }
    }

    func close() async {
        for connection in stopPinning() + [main] { await connection.close() }
    }

    private func stopPinning() -> [NATSConnection] {
        state.withLock { state in
            state.isClosed = true
            return Array(state.pinned.values)
        }
    }
}
