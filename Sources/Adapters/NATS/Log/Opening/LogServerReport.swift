internal import Logging

/// The state of one NATS server, for diagnosis. Unlike opening the log, asking for it doesn't retry or create anything.
package struct LogServerReport: Sendable {
    package var version: String
    /// Why a node would refuse to use this server.
    package var problem: StreamLogOpenError?
    /// The streams that the server reports as nonexistent.
    package var missingStreams: [String] = []
    /// Why it can't tell, for example without a majority.
    package var streamProblem: String?
    /// How a stream differs from what the node requires.
    package var mismatch: StreamLogOpenError?
    /// The size limit of a stream, if it isn't the one in the options.
    package var otherByteCountMax: Int64?

    package static func of(
        _ address: ServerAddress, client: ClientOptions, inspection: StreamLogOptions.Inspection,
        groups: [StreamLogOptions]
    ) async throws(StreamLogOpenError) -> LogServerReport {
        var client = client
        client.servers = [address]
        client.discoversServers = false
        client.connectTimeout = .seconds(5)
        let (connection, server) = try await connect(client)
        var report = LogServerReport(version: server.version)
        for group in groups where report.streamProblem == nil { await report.look(for: group, on: connection) }
        await connection.close()
        if case .systemAccount(let authentication) = inspection { client.authentication = authentication }
        report.problem = await problem(of: server.serverName, client)
        return report
    }

    private mutating func look(for options: StreamLogOptions, on connection: NATSConnection) async {
        let stream = options.group.stream
        guard case .reply(let message) = await connection.request(Request(subject: JetStreamAPI.info + stream)),
            let info = JetStreamAPI.decode(JetStreamAPI.StreamInfo.self, message.payload)
        else {
            streamProblem = "JetStream doesn't respond"
            return
        }
        if info.error?.err_code == JetStreamAPI.Problem.streamNotFound {
            missingStreams.append(stream)
        } else if let error = info.error {
            streamProblem = error.text
        } else {
            if let size = info.config?.max_bytes, size != options.byteCountMax { otherByteCountMax = size }
            do { try StreamConfiguration(options).check(message.payload) } catch { mismatch = error }
        }
    }

    private static func problem(of name: String, _ client: ClientOptions) async -> StreamLogOpenError? {
        guard let (connection, _) = try? await connect(client) else { return .unproven(servers: [name]) }
        struct Filter: Encodable {
            var server_name: String
            var exact_match = true
        }
        let outcome = await connection.request(
            Request(subject: JetStreamAPI.serverVariables, payload: JetStreamAPI.encode(Filter(server_name: name))))
        await connection.close()
        guard let reply = outcome.decoded(as: JetStreamAPI.ServerVariables.self), reply.data != nil
        else { return .unproven(servers: [name]) }
        return StartUpGate.problem(of: reply.report, isReplica: true)
    }

    /// Makes one attempt.
    private static func connect(_ client: ClientOptions) async throws(StreamLogOpenError) -> (
        NATSConnection, ServerInfo
    ) {
        let (notices, continuation) = AsyncStream.makeStream(of: ClientNotice.self)
        let logger = Logger(label: "") { _ in SwiftLogNoOpLogHandler() }
        let connection = NATSConnection(client, logger: logger) { continuation.yield($0) }
        var failure = "cancelled"
        for await notice in notices {
            if case .connected(_, let server) = notice { return (connection, server) }
            guard case .connectFailed(_, let reason) = notice else { continue }
            failure = reason
            break
        }
        await connection.close()
        throw .unreachable(failure)
    }
}
