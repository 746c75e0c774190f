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

    private static let retryDelay = Duration.milliseconds(500)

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
        let inspector = ServerInspector(log, logger: logger)
        do throws(StreamLogOpenError) {
            try await check(server, with: inspector, until: deadline)
            await inspector.close()
        } catch {
            await inspector.close()
            throw error
        }
    }

    private func check(
        _ server: ServerInfo, with inspector: ServerInspector, until deadline: ContinuousClock.Instant
    ) async throws(StreamLogOpenError) {
        // Don't create a stream on servers that could lose it.
        var gate = StartUpGate(wantedReplicaCount: options.replicas.rawValue, replicas: [], answers: [:])
        gate.answers = await inspector.ask(expecting: [server.serverName], gate.answers, until: deadline)
        for answer in gate.answers.values {
            if let problem = StartUpGate.problem(of: answer, isReplica: false) { throw problem }
        }
        var info: JetStreamAPI.StreamInfo
        while true {
            info = try await findStream(until: deadline)
            gate.replicas = peers(info, of: server)
            // The leader of a new stream hasn't heard from every replica yet.
            let silent: [String] = options.createsStream ? [] : info.cluster?.silentReplicas ?? []
            gate.answers = await inspector.ask(expecting: gate.awaited(without: silent), gate.answers, until: deadline)
            guard gate.mayPassLater, !inspector.isRefused, .now + Self.retryDelay * 2 < deadline,
                (try? await Task.sleep(for: Self.retryDelay)) != nil
            else { break }
            gate.answers = gate.answers.filter { $0.value.syncsAlways != nil }
        }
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
                log.reader.contact.note(info)
                switch info.error?.err_code {
                case nil where info.error == nil:
                    try configuration.check(message.payload)
                    // A new stream has no leader at first.
                    if options.replicas == .oneForTests || info.cluster?.leader?.isEmpty == false { return info }
                    reason = "the stream has no leader"
                case JetStreamAPI.Problem.streamNotFound:
                    if options.createsStream {
                        reason = try await create(configuration) ?? reason
                    } else if log.isMissing {
                        throw .noStream(log.group.stream)
                    }
                default: reason = info.error?.text ?? reason
                }
            } else {
                reason = outcome.failureText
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
        guard let reply = outcome.decoded(as: JetStreamAPI.ChangeReply.self) else { return outcome.failureText }
        return reply.error?.text
    }

    private func peers(_ info: JetStreamAPI.StreamInfo, of server: ServerInfo) -> [String] {
        // A single server reports no cluster.
        guard let leader = info.cluster?.leader else { return [server.serverName] }
        return [leader] + (info.cluster?.replicas ?? []).map(\.name)
    }
}
