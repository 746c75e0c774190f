package import Logging
internal import NIOCore

extension StreamLog {
    /// Opens the log of a group after checking its servers and its stream.
    package static func open(
        _ options: StreamLogOptions, logger: Logger,
        notice: @escaping @Sendable (StreamLogNotice) -> Void = { _ in }
    ) async throws(StreamLogOpenError) -> StreamLog {
        let main = NATSConnection(options.client, logger: logger)
        let replicas = ReplicaSet(main: main, options: options.client, logger: logger)
        let log = StreamLog(options: options, replicas: replicas, notice: notice)
        do throws(StreamLogOpenError) {
            try await LogOpening(log: log, logger: logger).run()
            return log
        } catch {
            await log.close()
            throw error
        }
    }
}

extension JetStreamAPI.StreamInfo.Cluster {
    /// The replicas from which the leader hasn't heard for three seconds, or never.
    var silentReplicas: [String] {
        (replicas ?? []).filter { peer in
            let age: Duration = .nanoseconds(peer.active ?? 0)
            return peer.offline == true || age == .zero || age > .seconds(3)
        }.map(\.name)
    }
}

/// The checks between a connection and a usable log.
struct LogOpening {
    let log: StreamLog
    let logger: Logger

    private var options: StreamLogOptions { log.options }
    private var main: NATSConnection { log.replicas.main }

    func run() async throws(StreamLogOpenError) {
        let deadline = ContinuousClock.now + options.openPatience
        guard let server = await within(deadline, { await main.ready() })?.info else {
            throw .unreachable(options.client.servers.map(\.description).joined(separator: ", "))
        }
        // Checked before anything is created on a server that is too old.
        if ServerVersion(server.version).map({ $0 < .least }) ?? true {
            throw .oldServer(server.serverName, version: server.version)
        }
        guard server.hasJetStream else { throw .noJetStream(server: server.serverName) }
        // Don't create a stream on servers that could lose it.
        var gate = StartUpGate(wantedReplicaCount: options.replicas.rawValue, replicas: [], answers: [:])
        gate.answers = try await ask(expecting: [server.serverName], gate.answers, until: deadline)
        for answer in gate.answers.values {
            if let problem = StartUpGate.problem(of: answer, isReplica: false) { throw problem }
        }
        let info = try await findStream(until: deadline)
        gate.replicas = peers(info, of: server)
        // The leader of a new stream hasn't heard from every replica yet.
        let silent: [String] = options.createsStream ? [] : info.cluster?.silentReplicas ?? []
        gate.answers = try await ask(expecting: gate.awaited(without: silent), gate.answers, until: deadline)
        if let problem = gate.verdict { throw problem }
        for server in gate.unproven { log.notice(.unproven(server: server)) }
        _ = log.raiseFirst(to: info.state?.first_seq ?? 0)
    }

    // MARK: The stream

    /// The stream's state, once the stream exists and is configured correctly.
    private func findStream(until deadline: ContinuousClock.Instant) async throws(StreamLogOpenError)
        -> JetStreamAPI.StreamInfo
    {
        let configuration = StreamConfiguration(options)
        var reason = "no answer"
        while ContinuousClock.now < deadline {
            let outcome = await main.request(
                Request(subject: JetStreamAPI.info + log.group.stream, timeout: .seconds(2)))
            if case .reply(let message) = outcome, let info = outcome.decoded(as: JetStreamAPI.StreamInfo.self) {
                switch info.error?.err_code {
                case nil where info.error == nil:
                    try configuration.check(message.payload)
                    // A new stream has no leader at first.
                    if options.replicas == .oneForTests || info.cluster?.leader?.isEmpty == false { return info }
                    reason = "the stream has no leader"
                case JetStreamAPI.Problem.streamNotFound:
                    guard options.createsStream else { throw .noStream(log.group.stream) }
                    reason = try await create(configuration) ?? reason
                default: reason = info.error?.text ?? reason
                }
            } else {
                reason = "\(outcome)"
            }
            // The current server may be cut off from the others. This switches to one that isn't.
            if options.replicas != .oneForTests { _ = try? await log.reader.leadership() }
            await log.reader.pause()
        }
        throw .failed(reason)
    }

    /// Creates the stream. Returns the reason if that failed. Several nodes may do this at once, with the same
    /// configuration.
    private func create(_ configuration: StreamConfiguration) async throws(StreamLogOpenError) -> String? {
        let outcome = await main.request(
            Request(
                subject: JetStreamAPI.create + log.group.stream, payload: configuration.request, timeout: .seconds(5)))
        guard let reply = outcome.decoded(as: JetStreamAPI.ChangeReply.self) else { return "\(outcome)" }
        return reply.error?.text
    }

    private func peers(_ info: JetStreamAPI.StreamInfo, of server: ServerInfo) -> [String] {
        // A single server reports no cluster.
        guard let leader = info.cluster?.leader else { return [server.serverName] }
        return [leader] + (info.cluster?.replicas ?? []).map(\.name)
    }

    // MARK: The servers

    /// Asks all servers for their configuration until the expected ones have answered or the time is up.
    private func ask(
        expecting names: [String], _ known: [String: StartUpGate.Server], until deadline: ContinuousClock.Instant
    ) async throws(StreamLogOpenError) -> [String: StartUpGate.Server] {
        if names.allSatisfy({ known[$0] != nil }) { return known }
        let connection = inspector()
        var answers = known
        // Servers that are down don't answer. A few seconds are enough for the others.
        let end = min(deadline, ContinuousClock.now + .seconds(3))
        if let found = await within(end, { await connection.ready() }) {
            while ContinuousClock.now < end {
                // The replies that arrive shortly after the first.
                let request = Request(subject: JetStreamAPI.serverVariables, timeout: .milliseconds(300))
                for part in await connection.requestMany(request, upTo: max(names.count, 3)).parts {
                    let server = JetStreamAPI.decode(JetStreamAPI.ServerVariables.self, part.payload)?.report
                    if let server { answers[server.name] = server }
                }
                if names.allSatisfy({ answers[$0] != nil }) { break }
                // A server that is cut off from the others answers only for itself.
                if let server = await main.server()?.address {
                    connection.move(from: found.address, to: server, because: "not all servers answer there")
                }
                await log.reader.pause()
            }
        }
        if connection !== main { await connection.close() }
        return answers
    }

    private func inspector() -> NATSConnection {
        guard case .systemAccount(let authentication) = options.inspection else { return main }
        var client = options.client
        client.authentication = authentication
        client.name += "-inspector"
        return NATSConnection(client, on: main.eventLoop, logger: logger)
    }
}
