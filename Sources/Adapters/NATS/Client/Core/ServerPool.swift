import Randomness

/// Decides which server to connect to next, and when.
///
/// Servers take turns. A server that failed has to wait, longer after each failure.
struct ServerPool {
    /// Limit for servers that the cluster announces.
    static let discoveredCountMax = 32

    private struct Server {
        let address: ServerAddress
        let isConfigured: Bool
        var backoff: Backoff
        var notBefore: ContinuousClock.Instant?
    }

    /// In the order of their turns.
    private var servers: [Server]
    private let backoff: Backoff

    init(_ options: ClientOptions, _ generator: inout SplitMix64) {
        var seen: Set<ServerAddress> = []
        let configured = options.servers.filter { seen.insert($0).inserted }
        let backoff = Backoff(options.backoff)
        self.backoff = backoff
        servers = configured.shuffled(using: &generator).map {
            Server(address: $0, isConfigured: true, backoff: backoff)
        }
    }

    var addresses: [ServerAddress] { servers.map(\.address) }

    /// The server to try now, or the time until there is one.
    mutating func next(at now: ContinuousClock.Instant) -> Next {
        if let index = servers.firstIndex(where: { $0.notBefore.map { $0 <= now } ?? true }) {
            let server = servers.remove(at: index)
            servers.append(server)
            return .server(server.address)
        }
        return .wait(until: servers.compactMap(\.notBefore).min() ?? now)
    }

    enum Next: Hashable {
        case server(ServerAddress)
        case wait(until: ContinuousClock.Instant)
    }

    mutating func succeeded(_ address: ServerAddress) {
        update(address) {
            $0.backoff.reset()
            $0.notBefore = nil
        }
    }

    /// Call when an attempt failed or a connection ended.
    mutating func failed(_ address: ServerAddress, at now: ContinuousClock.Instant, _ generator: inout SplitMix64) {
        update(address) { $0.notBefore = now + $0.backoff.next(jitter: .random(in: 0...1, using: &generator)) }
    }

    /// Makes a known server the next one.
    mutating func prefer(_ address: ServerAddress) {
        guard let index = servers.firstIndex(where: { $0.address == address }) else { return }
        var server = servers.remove(at: index)
        server.notBefore = nil
        servers.insert(server, at: 0)
    }

    /// Replaces the servers that the cluster has announced. Configured ones stay.
    mutating func discovered(_ addresses: [ServerAddress]) {
        let named = Set(addresses)
        servers.removeAll { !$0.isConfigured && !named.contains($0.address) }
        for address in addresses where !servers.contains(where: { $0.address == address }) {
            guard servers.count(where: { !$0.isConfigured }) < Self.discoveredCountMax else { return }
            servers.append(Server(address: address, isConfigured: false, backoff: backoff))
        }
    }

    private mutating func update(_ address: ServerAddress, _ body: (inout Server) -> Void) {
        guard let index = servers.firstIndex(where: { $0.address == address }) else { return }
        body(&servers[index])
    }
}
