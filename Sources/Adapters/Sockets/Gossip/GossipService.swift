package import ClusterTopology
internal import Glibc
package import Logging
package import NIOCore
internal import NIOPosix
internal import ServiceLifecycle
internal import Telemetry

/// Gives a membership its socket and clock, and carries out its decisions.
///
/// Runs on one event loop, which decrypts, handles and answers a datagram in one step. A bad datagram is only counted.
/// If the socket is lost, a new one is opened.
package actor GossipService: Service {
    package nonisolated let eventLoop: any EventLoop
    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe eventLoop.executor.asUnownedSerialExecutor()
    }

    private let configuration: UDPGossipConfiguration
    private let cluster: [UInt8]
    private let logger: Logger
    private let onRunning: @Sendable (SocketAddress) -> Void
    private var keys: GossipKeyRing
    /// Nil before the first socket is open.
    private var membership: Membership?
    package private(set) var counters = UDPGossipCounters()
    private var effects: [Membership.Effect] = []
    private var channel: (any Channel)?
    /// The first socket's port.
    private var port: Int?
    /// The earliest scheduled timer.
    private var timer = Instant.never
    private var isStopping = false
    /// Set once this node has found that it is a copy of the one at this address.
    package private(set) var originalAddress: String?

    /// Limit for bytes that wait to be sent.
    static let outboundBytesMax = 1 << 20
    static let reopenDelay = Duration.milliseconds(200)

    /// - Parameter onRunning: called with the address of each new socket
    package init(
        _ configuration: UDPGossipConfiguration, on eventLoop: any EventLoop, logger: Logger,
        onRunning: @escaping @Sendable (SocketAddress) -> Void = { _ in }
    ) {
        self.configuration = configuration
        self.eventLoop = eventLoop
        self.logger = logger
        self.onRunning = onRunning
        cluster = Array(configuration.cluster.utf8)
        keys = configuration.keys
    }

    /// Takes part in gossip until shutdown, then says good-bye.
    ///
    /// - Throws: if the first socket can't be opened
    package func run() async throws {
        while !isStopping {
            let channel: any Channel
            do {
                channel = try await open()
            } catch {
                guard membership != nil else { throw error }
                logger.error("can't reopen the gossip socket", metadata: ["error": "\(error)"])
                await rest()
                if Task.isCancelled || Task.isShuttingDownGracefully { break }
                continue
            }
            await withTaskCancellationOrGracefulShutdownHandler {
                try? await channel.closeFuture.get()
            } onCancelOrGracefulShutdown: {
                self.eventLoop.execute { self.assumeIsolated { $0.stop() } }
            }
            self.channel = nil
            guard !isStopping else { break }
            counters.reopened += 1
            logger.warning("lost the gossip socket; reopening it")
            await rest()
        }
    }

    private func rest() async {
        try? await cancelWhenGracefulShutdown { try await Task.sleep(for: Self.reopenDelay) }
    }

    // MARK: For the rest of the process

    /// Changes this node's description, but not its endpoint.
    package func describe(_ description: NodeDescription) {
        guard let endpoint = membership?.description.endpoint else { return }
        var description = description
        description.endpoint = endpoint
        handle(.describe(description))
    }

    /// The endpoint that this node announces. Nil before the first socket is open.
    package var endpoint: Endpoint? { membership?.description.endpoint }

    /// Announces other addresses. The socket stays where it is.
    package func move(to endpoint: Endpoint, services: [NodeDescription.Service: String]) {
        guard let description = membership?.description else { return }
        handle(.describe(description.at(endpoint, services: services)))
    }

    package func report(reachesLog: Bool) {
        guard let description = membership?.description, description.reachesLog != reachesLog else { return }
        handle(.describe(description.with(reachesLog: reachesLog)))
    }

    package func report(load: Int) {
        guard let description = membership?.description else { return }
        handle(.describe(description.with(load: load)))
    }

    package func publish(_ piece: Piece) { handle(.publish(piece)) }

    package func watch(_ nodes: Set<NodeID>) { handle(.watch(nodes)) }

    package func use(seeds: [Endpoint]) { handle(.seeds(seeds)) }

    /// Replaces the keys for sending and receiving.
    package func use(keys: GossipKeyRing) { self.keys = keys }

    /// All other nodes, including dead ones.
    package var members: [Member] { membership?.members ?? [] }
    package var standings: [NodeID: Standing] {
        guard let membership else { return [:] }
        return Dictionary(uniqueKeysWithValues: membership.members.map { ($0.id, membership.standing(of: $0)) })
    }
    package var cutOff: [Member] { membership?.cutOff ?? [] }
    package var expectsFailover: Bool { membership?.expectsFailover ?? false }
    /// This node and all present ones.
    package var profiles: [NodeProfile] { membership?.profiles ?? [] }
    /// In no particular order.
    package var pieces: [Piece] { membership?.unorderedPieces ?? [] }

    // MARK: The socket

    private func open() async throws -> any Channel {
        let bootstrap = DatagramBootstrap(group: eventLoop)
            .channelOption(.recvAllocator, value: FixedSizeRecvByteBufferAllocator(capacity: 2048))
            .channelOption(.maxMessagesPerRead, value: 64)
            .channelOption(.writeBufferWaterMark, value: .init(low: 256 << 10, high: Self.outboundBytesMax))
            .channelOption(.socketOption(.so_rcvbuf), value: 1 << 20)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(DatagramHandler(self))
                }
            }
        // A reopened socket must keep its port, which the others know.
        let channel = try await bootstrap.bind(host: configuration.host, port: port ?? configuration.port).get()
        port = channel.localAddress?.port
        self.channel = channel
        begin(at: channel.localAddress)
        return channel
    }

    private func begin(at address: SocketAddress?) {
        if membership == nil {
            var description = configuration.description
            if description.endpoint.port == 0 { description.endpoint.port = UInt16(address?.port ?? 0) }
            membership = Membership(
                id: configuration.id, incarnation: configuration.incarnation, description: description,
                seeds: configuration.seeds, settings: configuration.settings, seed: .random(in: .min ... .max))
            handle(.start)
        }
        if let address { onRunning(address) }
    }

    private func stop() {
        guard !isStopping else { return }
        isStopping = true
        handle(.leave)
        // Closes after what was just written.
        channel?.close(promise: nil)
    }

    /// For tests: ends without a good-bye, like a crash.
    func vanish() {
        isStopping = true
        membership = nil
        channel?.close(promise: nil)
    }

    /// For tests: closes the socket.
    func loseSocket() { channel?.close(promise: nil) }

    /// Handles a received datagram.
    func receive(_ datagram: [UInt8], from address: SocketAddress) {
        counters.datagramsReceived += 1
        guard let endpoint = Endpoint(address) else { return }
        do throws(SealedDatagram.Problem) {
            handle(.received(try SealedDatagram.open(datagram, with: keys, cluster: cluster), from: endpoint))
        } catch {
            switch error {
            case .tooLong, .truncated, .unknownVersion: counters.malformed += 1
            case .unknownKey: counters.unknownKey += 1
            case .notAuthentic: counters.notAuthentic += 1
            }
        }
    }

    // MARK: One step

    private func handle(_ input: Membership.Input) {
        guard membership != nil else { return }
        membership!.handle(input, at: Self.now, effects: &effects)
        for effect in effects { carryOut(effect) }
        if !effects.isEmpty { channel?.flush() }
        effects.removeAll(keepingCapacity: true)
        setTimer()
    }

    private func carryOut(_ effect: Membership.Effect) {
        switch effect {
        case .send(let packet, let endpoint): send(packet, to: endpoint)
        // Asked for when needed: `members`, `pieces`.
        case .changed, .learned: break
        case .duplicate(_, let endpoint):
            let fault = Fault(
                .configuration, "The node at \(Self.text(of: endpoint)) uses this node's number.",
                advice: "Was a data directory copied? Stop the copy, and empty its directory.")
            logger.raise(fault, of: "this node's number", for: .seconds(600))
        case .withdrew(let original):
            originalAddress = Self.text(of: original)
            RaisedFaults.clear("this node's number")
        case .refused(let problem, let endpoint):
            // The sender has a valid key, so this is rare and worth a line.
            logger.debug(
                "can't decode a gossip packet",
                metadata: ["problem": "\(problem)", "from": "\(endpoint.socketAddress)"])
        }
    }

    private static func text(of endpoint: Endpoint) -> String {
        "\(endpoint.socketAddress.ipAddress ?? "") port \(endpoint.port)"
    }

    private func send(_ packet: [UInt8], to endpoint: Endpoint) {
        guard let channel, channel.isWritable else { return }
        let datagram = SealedDatagram.seal(packet, with: keys.sending, cluster: cluster)
        if sendAtOnce(datagram, to: endpoint.socketAddress, on: channel) { return }
        channel.write(
            AddressedEnvelope(remoteAddress: endpoint.socketAddress, data: ByteBuffer(bytes: datagram)), promise: nil)
    }

    /// NIO closes the socket if a firewall or a missing route refuses one datagram, which would silence the node to all.
    /// Returns false if the datagram must wait for room.
    private func sendAtOnce(_ datagram: [UInt8], to address: SocketAddress, on channel: any Channel) -> Bool {
        let isSettled = try? channel.pipeline.syncOperations.withUnsafeTransportIfAvailable(of: CInt.self) {
            socket in
            unsafe address.withSockAddr { unsafe sendto(socket, datagram, datagram.count, 0, $0, socklen_t($1)) } >= 0
                || errno != EAGAIN
        }
        return isSettled ?? false
    }

    /// Timers that are no longer needed aren't cancelled, since an extra tick does nothing.
    private func setTimer() {
        let deadline = membership?.nextDeadline ?? .never
        guard deadline < timer else { return }
        timer = deadline
        eventLoop.scheduleTask(deadline: .uptimeNanoseconds(UInt64(max(deadline.nanoseconds, 0)))) {
            self.assumeIsolated { $0.tick(deadline) }
        }
    }

    private func tick(_ deadline: Instant) {
        if timer == deadline { timer = .never }
        handle(.tick)
    }

    private static var now: Instant { Instant(nanoseconds: Int64(NIODeadline.now().uptimeNanoseconds)) }
}
