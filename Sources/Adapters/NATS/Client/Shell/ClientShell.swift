internal import AsyncIO
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import NIOSSL

/// The sockets, timers and listeners of a client. Used only on its event loop.
final class ClientShell {
    typealias Server = (address: ServerAddress, info: ServerInfo)
    private(set) var core: ClientCore
    var listeners: [RequestID: @Sendable (RequestEvent) -> Void] = [:]
    var readers: [SubscriptionID: AsyncStream<Message>.Continuation] = [:]

    private let eventLoop: any EventLoop
    private let logger: Logger
    private let notice: @Sendable (ClientNotice) -> Void
    private let tls: Result<NIOSSLContext, any Error>?
    private let clock = ContinuousClock()
    private var channels: [ConnectionID: any Channel] = [:]
    private var waiters: [AsyncStream<Server>.Continuation] = []
    private var timer: (at: ContinuousClock.Instant, scheduled: Scheduled<Void>)?
    /// Inputs that arrived while another is handled: a channel may call back synchronously.
    private var inputs: [ClientCore.Input] = []
    private var isHandling = false
    /// Whether a failed attempt was logged as a warning since the last connection. Attempts repeat many times a second.
    private var hasWarned = false
    private var hasConnected = false
    private var unflushed: Set<ConnectionID> = []
    private var isClosed = false

    init(
        _ options: ClientOptions, _ eventLoop: any EventLoop, _ logger: Logger,
        _ notice: @escaping @Sendable (ClientNotice) -> Void
    ) {
        var random = SystemRandomNumberGenerator()
        let inbox = "_INBOX." + String(random.next(), radix: 36) + String(random.next(), radix: 36)
        core = ClientCore(options: options, seed: random.next(), inbox: inbox)
        self.eventLoop = eventLoop
        self.logger = logger
        self.notice = notice
        tls = options.tls.map { settings in Result { try settings.context() } }
    }

    func handle(_ input: ClientCore.Input) {
        inputs.append(input)
        guard !isHandling else { return }
        isHandling = true
        var next = 0
        while next < inputs.count {
            var effects: [ClientCore.Effect] = []
            core.handle(inputs[next], at: clock.now, effects: &effects)
            next += 1
            for effect in effects { carryOut(effect) }
        }
        inputs.removeAll(keepingCapacity: true)
        isHandling = false
        if isClosed { letGo() } else { schedule() }
    }

    private func carryOut(_ effect: ClientCore.Effect) {
        switch effect {
        case .open(let id, let address): open(id, address)
        case .secure(let id, let host): secure(id, host)
        case .write(let id, let bytes): write(id, bytes)
        case .close(let id): channels.removeValue(forKey: id)?.close(promise: nil)
        case .tell(let id, let event, let isLast): tell(id, event, isLast)
        case .deliver(let id, let message): readers[id]?.yield(message)
        case .notice(let notice): note(notice)
        }
    }

    private func tell(_ id: RequestID, _ event: RequestEvent, _ isLast: Bool) {
        guard let listener = listeners[id] else { return }
        if isLast { listeners[id] = nil }
        listener(event)
    }

    private func note(_ note: ClientNotice) {
        switch note {
        case .connected:
            // A node opens many connections at its start. Only one that ends trouble is news.
            logger.log(level: hasConnected || hasWarned ? .info : .debug, "NATS: \(note)")
            hasConnected = true
            hasWarned = false
        case .disconnected, .slowConsumer, .complaint, .leaving: logger.warning("NATS: \(note)")
        case .connectFailed:
            logger.log(level: hasWarned ? .debug : .warning, "NATS: \(note)")
            hasWarned = true
        }
        if case .connected = note, let server = core.server {
            for waiter in waiters { waiter.yield(server) }
            waiters = []
        }
        notice(note)
    }

    func whenReady(_ waiter: AsyncStream<Server>.Continuation) {
        if isClosed { return waiter.finish() }
        if let server = core.server { waiter.yield(server) } else { waiters.append(waiter) }
    }

    func close() {
        guard !isClosed else { return }
        isClosed = true
        handle(.close)
    }

    private func letGo() {
        timer.take()?.scheduled.cancel()
        for reader in readers.values { reader.finish() }
        readers = [:]
        listeners = [:]
        for waiter in waiters { waiter.finish() }
        waiters = []
    }

    // MARK: Sockets

    private func open(_ id: ConnectionID, _ address: ServerAddress) {
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        ClientBootstrap(group: eventLoop)
            .connectTimeout(TimeAmount(core.options.connectTimeout))
            .channelOption(.socketOption(.so_keepalive), value: 1)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(ClientHandler(id: id, shell: bound.value))
                }
            }
            .connect(host: address.host, port: address.port)
            .hop(to: eventLoop)
            .assumeIsolated()
            .whenFailure { bound.value.handle(.lost(id, "\(ConnectionFailure($0))")) }
    }

    func opened(_ id: ConnectionID, _ channel: any Channel) {
        guard core.isCurrent(id) else { return channel.close(promise: nil) }
        channels[id] = channel
        handle(.opened(id))
    }

    private func secure(_ id: ConnectionID, _ host: String) {
        guard let channel = channels[id], let tls else { return }
        do {
            let name = core.options.tls?.serverName ?? host
            let isAddress = (try? SocketAddress(ipAddress: name, port: 0)) != nil
            let handler = try NIOSSLClientHandler(context: try tls.get(), serverHostname: isAddress ? nil : name)
            try channel.pipeline.syncOperations.addHandler(handler, position: .first)
        } catch {
            handle(.lost(id, "TLS can't be used: \(error)"))
        }
    }

    private func write(_ id: ConnectionID, _ bytes: ByteBuffer) {
        guard let channel = channels[id] else { return }
        let count = bytes.readableBytes
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        let written = eventLoop.makePromise(of: Void.self)
        written.futureResult.whenComplete { _ in bound.value.handle(.flushed(id, byteCount: count)) }
        channel.write(bytes, promise: written)
        // Flush once per turn of the event loop, so that its requests go out together.
        guard unflushed.insert(id).inserted else { return }
        eventLoop.assumeIsolated().execute {
            let shell = bound.value
            shell.unflushed.remove(id)
            shell.channels[id]?.flush()
        }
    }

    // MARK: Time

    private func schedule() {
        guard let deadline = core.nextDeadline else {
            timer.take()?.scheduled.cancel()
            return
        }
        // A timer that fires early just schedules the next one. Cheaper than a new timer for each request.
        if let timer, timer.at <= deadline { return }
        timer?.scheduled.cancel()
        let bound = NIOLoopBound(self, eventLoop: eventLoop)
        let wait = max(.zero, clock.now.duration(to: deadline))
        let scheduled = eventLoop.scheduleTask(in: TimeAmount(wait) + .microseconds(100)) {
            bound.value.timer = nil
            bound.value.handle(.deadline)
        }
        timer = (deadline, scheduled)
    }
}

extension TLSSettings {
    fileprivate func context() throws -> NIOSSLContext {
        var configuration = TLSConfiguration.makeClientConfiguration()
        configuration.minimumTLSVersion = .tlsv12
        if let authorities { configuration.trustRoots = .file(authorities) }
        if let certificate {
            configuration.certificateChain = try NIOSSLCertificate.fromPEMFile(certificate).map {
                .certificate($0)
            }
            configuration.privateKey = .privateKey(try NIOSSLPrivateKey(file: key ?? certificate, format: .pem))
        }
        return try NIOSSLContext(configuration: configuration)
    }
}
