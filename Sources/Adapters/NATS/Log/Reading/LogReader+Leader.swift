internal import AsyncIO
internal import Leaderboards

/// The stream's state according to its leader.
struct Leadership {
    var state: JetStreamAPI.StreamInfo.State
    /// Time since it was last certain that this server was the leader.
    var age: Duration
    /// The stream's size, which an operator may change at any time.
    var byteCountMax: Int?
    /// The leader's server name. Nil for a single server.
    var server: String?
}

// A server that is cut off from the others keeps its clients and goes on answering them. Asked about the stream, it
// first doesn't answer or repeats what it knew as the leader; some seconds later it reports its own, outdated state. So
// an answer counts only if it names a leader, and it is as old as this leader's last contact with a majority. Clients
// must leave such a server themselves, since nothing else disconnects them.
extension LogReader {
    /// Asks the current server. If it knows no leader, or one without recent contact to a majority, asks the others and
    /// switches to the one with the best answer.
    func leadership(in domain: String? = nil) async throws(Trouble) -> Leadership {
        let server = await replicas.main.server()?.address
        let own = await leadership(in: domain, by: replicas.main, within: Self.timeout)
        if case .success(let leadership) = own, leadership.age < Self.silenceMax { return leadership }
        if case .failure(let trouble) = own, trouble.isClosed { throw trouble }
        guard let server, replicas.beginSearch() else { return try own.get() }
        let found = await leadershipElsewhere(in: domain, than: server)
        replicas.endSearch()
        guard let found, found.leadership.age < Self.silenceMax else { return try own.get() }
        // An election may have ended in the meantime, so that this server knows the leader, too.
        let again = await leadership(in: domain, by: replicas.main, within: Self.shortTimeout)
        if case .success(let leadership) = again, leadership.age < Self.silenceMax { return leadership }
        replicas.main.move(from: server, to: found.server, because: "it is cut off from the log's leader")
        return found.leadership
    }

    /// A leader hears from the others every second.
    private static let silenceMax: Duration = .seconds(3)
    /// For further servers, after one timeout has passed already.
    private static let shortTimeout: Duration = .milliseconds(500)

    /// Asks only this connection's server.
    func leadership(
        in domain: String?, by connection: NATSConnection, within time: Duration
    ) async -> Result<Leadership, Trouble> {
        let info: JetStreamAPI.StreamInfo
        do throws(Trouble) { info = try await streamInfo(in: domain, by: connection, within: time) } catch {
            return .failure(error)
        }
        guard let state = info.state else { return .failure(Trouble(reason: "the reply has no state")) }
        let size = info.config?.max_bytes.flatMap { $0 > 0 ? Int($0) : nil }
        // A single server reports no cluster and is the leader.
        guard let cluster = info.cluster else {
            return .success(Leadership(state: state, age: .zero, byteCountMax: size))
        }
        guard cluster.leader?.isEmpty == false else {
            return .failure(Trouble(reason: "the server knows no leader of the stream"))
        }
        guard let age = cluster.leaderAge(ofReplicas: options.replicas.rawValue) else {
            return .failure(Trouble(reason: "the stream's leader has no contact with a majority"))
        }
        if domain == nil { bridgeBrokenRoute(of: cluster, by: connection) }
        return .success(Leadership(state: state, age: age, byteCountMax: size, server: cluster.leader))
    }

    /// The most recent answer of the other servers.
    private func leadershipElsewhere(
        in domain: String?, than server: ServerAddress
    ) async -> (server: ServerAddress, leadership: Leadership)? {
        let answers = await replicas.ways(otherThan: server).concurrentMap { address, connection in
            let answer = await leadership(in: domain, by: connection, within: Self.shortTimeout)
            return (try? answer.get()).map { (address, $0) }
        }
        return answers.compactMap { $0 }.min { $0.1.age < $1.1.age }
    }
}

extension JetStreamAPI.StreamInfo.Cluster {
    /// Time since it was last certain that this server was the leader: a majority answered it then, so none of them had
    /// voted for another. Nil without a majority.
    ///
    /// - Parameter count: the least number of replicas, including the leader, which may not list them all
    func leaderAge(ofReplicas count: Int) -> Duration? {
        let others = replicas ?? []
        let needed = max(others.count + 1, count) / 2
        guard needed > 0 else { return .zero }
        // 0 means never, as for a server that died before this one became the leader.
        let ages = others.filter { $0.offline != true }.compactMap(\.active).filter { $0 > 0 }.sorted()
        guard ages.count >= needed else { return nil }
        return .nanoseconds(ages[needed - 1])
    }
}
