internal import Logging
internal import Synchronization

/// Asks a log's servers for their configuration. Must be closed.
struct ServerInspector {
    private final class Findings: Sendable {
        let isRefused = Mutex(false)
        /// Grows while replies are missing, or a busy machine would always be too late.
        let timeout = Mutex(Duration.milliseconds(300))
    }

    private let log: StreamLog
    private let connection: NATSConnection
    private let findings = Findings()

    init(_ log: StreamLog, logger: Logger) {
        self.log = log
        guard case .systemAccount(let authentication) = log.options.inspection else {
            connection = log.replicas.main
            return
        }
        var client = log.options.client
        client.authentication = authentication
        client.name += "-inspector"
        connection = NATSConnection(client, on: log.replicas.main.eventLoop, logger: logger) { [findings] notice in
            // NATS has no error codes for logins.
            if case .connectFailed(_, let reason) = notice, reason.lowercased().contains("authorization violation") {
                findings.isRefused.withLock { $0 = true }
            }
        }
    }

    /// Whether the user may not log in or ask, so that a retry is pointless.
    var isRefused: Bool { findings.isRefused.withLock { $0 } }

    /// Asks all servers until the expected ones have answered, or for a few seconds: those that are down never will.
    func ask(
        expecting names: [String], _ known: [String: StartUpGate.Server], until deadline: ContinuousClock.Instant
    ) async -> [String: StartUpGate.Server] {
        if names.allSatisfy({ known[$0] != nil }) { return known }
        let end = min(deadline, ContinuousClock.now + .seconds(3))
        guard let found = await within(end, { await connection.ready() }) else { return known }
        var answers = known
        while ContinuousClock.now < end {
            let request = Request(subject: JetStreamAPI.serverVariables, timeout: findings.timeout.withLock { $0 })
            let (parts, outcome) = await connection.requestMany(request, upTo: max(names.count, 3))
            findings.isRefused.withLock { $0 = outcome == .noResponders || outcome == .refused(.notPermitted) }
            for part in parts {
                let server = JetStreamAPI.decode(JetStreamAPI.ServerVariables.self, part.payload)?.report
                if let server { answers[server.name] = server }
            }
            if names.allSatisfy({ answers[$0] != nil }) { break }
            if parts.count < 2 { findings.timeout.withLock { $0 = min($0 * 2, .seconds(5)) } }
            // A server that is cut off from the others answers only for itself.
            if let server = await log.replicas.main.server()?.address {
                connection.move(from: found.address, to: server, because: "not all servers answer there")
            }
            await log.reader.pause()
        }
        return answers
    }

    func close() async {
        if connection !== log.replicas.main { await connection.close() }
    }
}
