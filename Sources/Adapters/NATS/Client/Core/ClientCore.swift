package import NIOCore
internal import Randomness

/// Identifies an attempt to connect and the resulting connection.
package struct ConnectionID: Hashable, Sendable {
    let number: UInt64
}

package struct SubscriptionID: Hashable, Sendable {
    let number: UInt64
}

/// A client's decisions: which server to use, what to send, and the outcome of each request.
///
/// Time and bytes go in, effects come out; the shell has the sockets. Everything follows from two rules:
///
/// - A request has exactly one outcome, which says what is known. Without a connection nothing is queued: a message
///   sent much too late is worse than one that wasn't sent.
/// - All replies arrive at one subscription (`_INBOX.<random>.*`), and the last part of the subject identifies the
///   request. So a reply finds its request even over a new connection.
package struct ClientCore {
    package enum Input: Sendable {
        case start
        /// The connection was made.
        case opened(ConnectionID)
        /// The TLS handshake has finished.
        case secured(ConnectionID)
        case received(ConnectionID, ByteBuffer)
        /// The socket has accepted this many of the written bytes.
        case flushed(ConnectionID, byteCount: Int)
        /// The attempt failed, or the connection ended.
        case lost(ConnectionID, String)
        case send(RequestID, Request)
        /// Late replies are no longer wanted. If the request has no outcome yet, it won't get one.
        case forget(RequestID)
        case subscribe(SubscriptionID, subject: String, queue: String?)
        case unsubscribe(SubscriptionID)
        /// A subscription's reader has taken this much.
        case consumed(SubscriptionID, count: Int, byteCount: Int)
        /// Replaces a server that answers but is of no use. Does nothing if that server isn't the current one.
        case move(from: ServerAddress, to: ServerAddress, String)
        /// `nextDeadline` has passed.
        case deadline
        case close
    }

    package enum Effect: Hashable, Sendable {
        case open(ConnectionID, ServerAddress)
        /// Encrypt the connection.
        case secure(ConnectionID, host: String)
        case write(ConnectionID, ByteBuffer)
        case close(ConnectionID)
        /// After `isLast` the request gets no further events.
        case tell(RequestID, RequestEvent, isLast: Bool)
        case deliver(SubscriptionID, Message)
        case notice(ClientNotice)
    }

    let options: ClientOptions
    let inbox: String
    var generator: SplitMix64
    var pool: ServerPool
    var phase = Phase.idle
    var requests = RequestTable()
    var subscriptions: [SubscriptionID: Subscription] = [:]
    private var lastConnection: UInt64 = 0

    enum Phase {
        case idle
        case waiting(until: ContinuousClock.Instant)
        case connected(Connection)
        case closed
    }

    /// A connection from its first attempt on.
    struct Connection {
        enum Step: Hashable { case opening, greeting, securing, introducing, ready }

        let id: ConnectionID
        let server: ServerAddress
        var step = Step.opening
        /// At first for becoming ready, then for the next ping.
        var deadline: ContinuousClock.Instant
        var parser: OperationParser
        var info = ServerInfo()
        var unansweredPingCount = 0
        var unsentByteCount = 0
        var lastError: String?
    }

    struct Subscription {
        var subject: String
        var queue: String?
        var unreadCount = 0
        var unreadByteCount = 0
        var isSlow = false
    }

    /// - Parameters:
    ///   - seed: should differ between clients, so that they try servers in different orders and at different times
    ///   - inbox: prefix for reply subjects; must be unique over all clients, or they get each other's replies
    package init(options: ClientOptions, seed: UInt64, inbox: String) {
        precondition(!options.servers.isEmpty, "a client needs a server")
        self.options = options
        self.inbox = inbox
        generator = SplitMix64(seed: seed)
        pool = ServerPool(options, &generator)
    }

    // MARK: State

    /// The current server, once it accepts requests.
    package var server: (address: ServerAddress, info: ServerInfo)? {
        guard case .connected(let connection) = phase, connection.step == .ready else { return nil }
        return (connection.server, connection.info)
    }

    /// Requests without an outcome, and those that wait for late replies.
    package var requestCount: Int { requests.count }

    package var nextDeadline: ContinuousClock.Instant? {
        let own: ContinuousClock.Instant? =
            switch phase {
            case .idle, .closed: nil
            case .waiting(let until): until
            case .connected(let connection): connection.deadline
            }
        guard let own, let due = requests.nextDeadline else { return own ?? requests.nextDeadline }
        return min(own, due)
    }

    // MARK: Deciding

    package mutating func handle(
        _ input: Input, at now: ContinuousClock.Instant, effects: inout [Effect]
    ) {
        switch input {
        case .start: if case .idle = phase { connect(at: now, &effects) }
        case .opened(let id): update(id) { $0.step = .greeting }
        case .secured(let id): introduce(id, at: now, &effects)
        case .received(let id, let bytes): receive(bytes, from: id, at: now, &effects)
        case .flushed(let id, let count): update(id) { $0.unsentByteCount -= count }
        case .lost(let id, let reason): if isCurrent(id) { lose(reason, at: now, &effects) }
        case .send(let id, let request): send(id, request, at: now, &effects)
        case .forget(let id): requests.remove(id)
        case .subscribe(let id, let subject, let queue): subscribe(id, subject, queue, &effects)
        case .unsubscribe(let id): unsubscribe(id, &effects)
        case .consumed(let id, let count, let byteCount): consume(id, count, byteCount)
        case .move(let old, let new, let reason): move(from: old, to: new, reason, at: now, &effects)
        case .deadline: checkDeadlines(at: now, &effects)
        case .close: close(&effects)
        }
    }

    private mutating func checkDeadlines(at now: ContinuousClock.Instant, _ effects: inout [Effect]) {
        while let id = requests.popDue(at: now) { end(id, .timedOut, &effects) }
        switch phase {
        case .idle, .closed: break
        case .waiting(let until): if until <= now { connect(at: now, &effects) }
        case .connected(let connection):
            guard connection.deadline <= now else { return }
            if connection.step == .ready { ping(at: now, &effects) } else { lose("timed out", at: now, &effects) }
        }
    }

    mutating func connect(at now: ContinuousClock.Instant, _ effects: inout [Effect]) {
        switch pool.next(at: now) {
        case .wait(let until): phase = .waiting(until: until)
        case .server(let address):
            lastConnection += 1
            let id = ConnectionID(number: lastConnection)
            let limits = OperationParser.Limits(messageByteCountMax: options.messageByteCountMax)
            phase = .connected(
                Connection(
                    id: id, server: address, deadline: now + options.connectTimeout,
                    parser: OperationParser(limits: limits)))
            effects.append(.open(id, address))
        }
    }

    /// Ends the connection and all requests under way, and connects again.
    mutating func lose(_ reason: String, at now: ContinuousClock.Instant, _ effects: inout [Effect]) {
        guard case .connected(let connection) = phase else { return }
        let reason = connection.lastError ?? reason
        effects.append(.close(connection.id))
        pool.failed(connection.server, at: now, &generator)
        for id in requests.waiting { end(id, .lost(reason), &effects) }
        let wasReady = connection.step == .ready
        effects.append(
            .notice(
                wasReady ? .disconnected(connection.server, reason) : .connectFailed(connection.server, reason)))
        connect(at: now, &effects)
    }

    private mutating func move(
        from old: ServerAddress, to new: ServerAddress, _ reason: String, at now: ContinuousClock.Instant,
        _ effects: inout [Effect]
    ) {
        guard old != new, server?.address == old else { return }
        pool.prefer(new)
        lose(reason, at: now, &effects)
    }

    private mutating func close(_ effects: inout [Effect]) {
        if case .closed = phase { return }
        if case .connected(let connection) = phase { effects.append(.close(connection.id)) }
        phase = .closed
        for id in requests.waiting { end(id, .closed, &effects) }
        requests.removeAll()
        subscriptions = [:]
    }

    // MARK: Helpers

    func isCurrent(_ id: ConnectionID) -> Bool {
        guard case .connected(let connection) = phase else { return false }
        return connection.id == id
    }

    mutating func update(_ id: ConnectionID, _ body: (inout Connection) -> Void) {
        guard case .connected(var connection) = phase, connection.id == id else { return }
        // With a second owner, appending to the parser's buffer would copy it.
        phase = .idle
        body(&connection)
        phase = .connected(connection)
    }

    mutating func write(_ id: ConnectionID, _ bytes: ByteBuffer, _ effects: inout [Effect]) {
        update(id) { $0.unsentByteCount += bytes.readableBytes }
        effects.append(.write(id, bytes))
    }

    mutating func end(_ id: RequestID, _ outcome: RequestOutcome, _ effects: inout [Effect]) {
        requests.end(id)
        effects.append(.tell(id, .end(outcome), isLast: requests[id] == nil))
    }
}

/// An event that may interest an operator.
package enum ClientNotice: Hashable, Sendable, CustomStringConvertible {
    case connected(ServerAddress, ServerInfo)
    case connectFailed(ServerAddress, String)
    case disconnected(ServerAddress, String)
    /// The server will close the connection soon. The client then connects to another one.
    case leaving(ServerAddress)
    /// A subscription's reader is too slow, and messages are being dropped.
    case slowConsumer(subject: String)
    /// The server reported an error but keeps the connection.
    case complaint(String)

    package var description: String {
        switch self {
        case .connected(let server, let info): "connected to \(info.serverName) at \(server)"
        case .connectFailed(let server, let reason): "could not connect to \(server): \(reason)"
        case .disconnected(let server, let reason): "lost the connection to \(server): \(reason)"
        case .leaving(let server): "\(server) is shutting down"
        case .slowConsumer(let subject): "messages of \(subject) arrive faster than they are read and are dropped"
        case .complaint(let text): "the server reports: \(text)"
        }
    }
}
