import Admission
import AsyncHTTPClient
import Codecs
import Formats
import Leaderboards
import Logging
import NIOCore
import NIOHTTP1
import NIOSSL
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
    private let client: HTTPClient
    private let logger: Logger
    private let isWell = Atomic(true)

    init(_ signal: Signal, _ target: ExportSettings.Target, _ logger: Logger) {
        self.signal = signal
        self.target = target
        self.logger = logger
        var tls = TLSConfiguration.makeClientConfiguration()
        if let authority = target.authority { tls.trustRoots = .file(authority) }
        if let certificate = target.certificate, let key = target.key {
            do {
                tls.privateKey = .privateKey(try NIOSSLPrivateKey(file: key, format: .pem))
                tls.certificateChain = try NIOSSLCertificate.fromPEMFile(certificate).map { .certificate($0) }
            } catch {
                logger.error("OTLP: \(certificate) and \(key) can't be used: \(error)")
            }
        }
        // A redirect would send the headers' secrets elsewhere.
        var configuration = HTTPClient.Configuration(tlsConfiguration: tls, redirectConfiguration: .disallow)
        configuration.connectionPool.retryConnectionEstablishment = false
        configuration.timeout.connect = .seconds(2)
        client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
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
        try? await client.shutdown()
    }

    private func note(lost count: Int, _ reason: String) {
        Instrument.drop(count, of: signal)
        guard isWell.exchange(count == 0, ordering: .relaxed) != (count == 0) else { return }
        if count > 0 {
            logger.warning("OTLP: \(signal) are dropped: \(reason)")
        } else {
            logger.notice("OTLP: \(signal) are taken again")
        }
    }

    /// The client's own timeout ends with the head of an answer. This one has its body too.
    private func send(_ batch: Batch, within time: Duration) async -> Outcome {
        await withTaskGroup(of: Outcome?.self) { group in
            group.addTask {
                do { return try await self.send(batch) } catch { return .again(after: nil, reason: "\(error)") }
            }
            group.addTask {
                try? await Task.sleep(for: time)
                return nil
            }
            defer { group.cancelAll() }
            return await group.next()?.flatMap(\.self) ?? .again(after: nil, reason: "no whole answer in time")
        }
    }

    private func send(_ batch: Batch) async throws -> Outcome {
        var request = HTTPClientRequest(url: WebAddress(target.url)?.encodedText ?? target.url)
        request.method = .POST
        request.headers = ["Content-Type": "application/x-protobuf", "User-Agent": "Laurel"]
        for header in target.headers { request.headers.replaceOrAdd(name: header.name, value: header.text) }
        if target.isPacked { request.headers.add(name: "Content-Encoding", value: "gzip") }
        let body = ByteBuffer(bytes: batch.body)
        request.body = .bytes(target.isPacked ? body.gzipped() : body)
        let response = try await client.execute(request, timeout: TimeAmount(target.timeout))
        let reason = "the collector answers \(response.status.code)"
        switch response.status.code {
        case 200..<300:
            let rejection = OTLPEncoder.rejection(
                in: Array(try await response.body.collect(upTo: 1 << 20).readableBytesView))
            return .settled(rejected: min(rejection.count, batch.count), reason: rejection.reason.debugDescription)
        case 429, 502, 503, 504:
            let now = Timestamp(milliseconds: Int64(Stopwatch.now / 1_000_000))
            let end = response.headers["Retry-After"].first.flatMap { HTTPDate.time(retryAfter: $0, at: now) }
            return .again(after: end.map { .milliseconds($0.milliseconds - now.milliseconds) }, reason: reason)
        default: return .settled(rejected: batch.count, reason: reason)
        }
    }
}
