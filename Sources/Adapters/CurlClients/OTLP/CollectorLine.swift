import Admission
import AsyncIO
import Codecs
import Formats
import Leaderboards
import Logging
import Randomness
import Synchronization
import Telemetry

/// The way of one signal to a collector, with the retries that OTLP asks for.
final class CollectorLine: Sendable {
    typealias Batch = (body: [UInt8], count: Int)

    /// A batch is given up after this many attempts, some 30 s apart at the end.
    private static let attemptCountMax = 6
    private static let waitMax = Duration.seconds(300)

    private let signal: Signal
    private let target: ExportSettings.Target
    private let client: CurlHTTPClient
    private let logger: Logger
    private let isWell = Atomic(true)

    init(_ signal: Signal, _ target: ExportSettings.Target, _ logger: Logger) {
        self.signal = signal
        self.target = target
        self.logger = logger
        let trust = target.authority.map { OutboundTrust(only: $0) }
        var configuration = CurlHTTPClient.Configuration(trust: trust ?? .system)
        if let certificate = target.certificate, let key = target.key {
            configuration.identity = ClientIdentity(certificate: certificate, key: key)
            if configuration.identity == nil {
                let message =
                    "OTLP: \(certificate) and \(key) can't be used: they aren't a PEM certificate and its key."
                logger.raise(Fault(.configuration, message, advice: "Correct the files, and restart the node."))
            }
        }
        client = CurlHTTPClient(configuration)
    }

    private enum Outcome {
        /// Nothing of it is sent again.
        case settled(rejected: Int, reason: String)
        case again(after: Duration?, reason: String)
    }

    func deliver(_ batch: Batch) async {
        var backoff = Backoff(.seconds(2) ... .seconds(30))
        for attempt in 1...Self.attemptCountMax {
            switch await send(batch, within: target.timeout) {
            case .settled(let rejected, let reason): return note(lost: rejected, reason)
            case .again(_, let reason) where attempt == Self.attemptCountMax: return note(lost: batch.count, reason)
            case .again(let wish, _):
                let pause = wish.map { min(max($0, .zero), Self.waitMax) } ?? backoff.next(jitter: .random(in: 0..<1))
                guard (try? await Task.sleep(for: pause)) != nil else { return }
            }
        }
    }

    /// A node that stops makes one short attempt.
    func close(after batch: Batch?) async {
        if let batch { _ = await send(batch, within: min(target.timeout, .seconds(2))) }
    }

    private func note(lost count: Int, _ reason: String) {
        Instrument.drop(count, of: signal)
        guard isWell.exchange(count == 0, ordering: .relaxed) != (count == 0) else { return }
        if count > 0 {
            logger.raise(
                .warning(.configuration, "OTLP: dropping \(signal): \(reason).", advice: "Check the collector."),
                of: "OTLP \(signal)")
        } else {
            RaisedFaults.clear("OTLP \(signal)")
            logger.notice("OTLP: the collector accepts \(signal) again")
        }
    }

    private func send(_ batch: Batch, within time: Duration) async -> Outcome {
        let url = WebAddress(target.url)?.encodedText ?? target.url
        var request = OutgoingRequest("POST", url, policy: .unrestricted, timeout: time)
        request.connectTimeout = .seconds(2)
        request.headers = [("Content-Type", "application/x-protobuf"), ("User-Agent", "Laurel")]
        for header in target.headers {
            request.headers.removeAll { $0.name.lowercased() == header.name.lowercased() }
            request.headers.append((header.name, header.text))
        }
        if target.isPacked { request.headers.append(("Content-Encoding", "gzip")) }
        request.body = target.isPacked ? batch.body.gzipped() : batch.body
        do { return try outcome(of: batch, await client.send(request)) } catch {
            return .again(after: nil, reason: "\(error)")
        }
    }

    private func outcome(of batch: Batch, _ response: OutgoingResponse) throws(OutgoingError) -> Outcome {
        let reason = "the collector answers \(response.status)"
        switch response.status {
        case 200..<300:
            let rejection = OTLPEncoder.rejection(in: try response.body)
            return .settled(rejected: min(rejection.count, batch.count), reason: rejection.reason.debugDescription)
        case 429, 502, 503, 504:
            let now = Timestamp(milliseconds: Int64(Stopwatch.now / 1_000_000))
            let end = response.header("Retry-After").flatMap { HTTPDate.time(retryAfter: $0, at: now) }
            return .again(after: end.map { .milliseconds($0.milliseconds - now.milliseconds) }, reason: reason)
        default: return .settled(rejected: batch.count, reason: reason)
        }
    }
}
