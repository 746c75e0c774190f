import Admission
import AsyncHTTPClient
import EventHistories
import Formats
import Foundation
import HTTPServing
import Leaderboards
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import NodeCalls
import Synchronization

/// Sends messages over HTTP, to addresses that the rules allow.
///
/// The host of an endpoint is resolved here, and connections go to an address that was checked, whatever the name server
/// answers a moment later. If one address takes no connection, the next one is tried. Redirects aren't followed.
final class HTTPMessenger: Messenger {
    /// An address is checked again after this time.
    private static let addressLifetime = Duration.seconds(60)
    /// A longer answer ends the connection.
    private static let answerByteCountMax = 64 << 10
    /// For one host. Each endpoint has a far lower limit, so a slow one leaves connections to others on its host.
    private static let connectionCountMax = 1024

    private let rules: TargetRules
    private let trust: OutboundTrust
    private let clock: any NodeClock
    /// For everything from connecting to the end of the answer.
    private let timeout: TimeAmount
    private let resolve: @Sendable (_ host: String) async throws -> [IPAddress]
    /// By origin. The first line is the one that has worked last.
    private let hosts = Mutex<[String: (lines: [Line], checkedAt: Duration)]>([:])

    init(
        _ rules: TargetRules, trust: OutboundTrust = .system, clock: any NodeClock, timeout: TimeAmount = .seconds(20),
        resolve: @escaping @Sendable (_ host: String) async throws -> [IPAddress] = {
            try await HostAddresses.resolve($0)
        }
    ) {
        self.rules = rules
        self.trust = trust
        self.clock = clock
        self.timeout = timeout
        self.resolve = resolve
    }

    /// The connections to one host, all to the same address.
    private final class Line: Sendable {
        let client: HTTPClient
        let address: IPAddress

        init(to host: String, at address: IPAddress, connectTimeout: TimeAmount, trust: OutboundTrust) {
            var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
            configuration.dnsOverride = [host: address.description]
            configuration.timeout.connect = connectTimeout
            configuration.connectionPool.retryConnectionEstablishment = false
            configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = connectionCountMax
            // Many servers close a connection that is idle for five seconds.
            configuration.connectionPool.idleTimeout = .seconds(4)
            configuration.httpVersion = .http1Only
            configuration.tlsConfiguration = trust.configuration
            client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
            self.address = address
        }

        /// The last request that uses it has ended.
        deinit { client.shutdown { _ in } }
    }

    /// Nothing is sent.
    struct Refusal: Error, Hashable {
        var reason: String
    }

    func send(_ message: Message) async throws(CancellationError) -> Answer {
        let begun = clock.uptime()
        func milliseconds() -> Int { Int((clock.uptime() - begun) / .milliseconds(1)) }
        do {
            guard let address = WebAddress(message.url) else { throw Refusal(reason: "The address isn't valid.") }
            let lines = try await lines(to: address)
            defer { withExtendedLifetime(lines) {} }
            var request = HTTPClientRequest(url: address.encodedText)
            request.method = .POST
            for header in message.headers { request.headers.add(name: header.name, value: header.value) }
            request.body = .bytes(ByteBuffer(bytes: message.body))
            let response = try await HostAddresses.firstReachable(of: lines) {
                [deadline = NIODeadline.now() + timeout] line in
                if line !== lines[0] { prefer(line, for: address) }
                return try await line.client.execute(request, deadline: deadline)
            }
            // The status decides. An endpoint that said 200 has the event, even if its body breaks off or never ends.
            let text = (try? await self.text(of: response)) ?? ""
            var answer = Answer(result: .init(status: Int(response.status.code), milliseconds: milliseconds()))
            answer.text = text
            answer.retryAfter = response.headers["Retry-After"].first.flatMap {
                HTTPDate.time(retryAfter: $0, at: clock.now())
            }
            if response.headers["X-RateLimit-Remaining"].first == "0",
                let seconds = ClientNumber.decimal(response.headers["X-RateLimit-Reset-After"].first, in: 0.0...3600.0)
            {
                answer.limitResetsAt = clock.now().advanced(by: .milliseconds(Int(seconds * 1000) + 1))
            }
            return answer
        } catch {
            if Task.isCancelled { throw CancellationError() }
            return Answer(result: .init(status: nil, milliseconds: milliseconds(), problem: Self.reason(error)))
        }
    }

    // MARK: Addresses

    private func lines(to address: WebAddress) async throws -> [Line] {
        let (key, now) = (address.origin, clock.uptime())
        if let host = hosts.withLock({ $0[key] }), now - host.checkedAt < Self.addressLifetime { return host.lines }
        let checked = try await checkedAddresses(of: address)
        let connectTimeout = TimeAmount.milliseconds(10_000 / Int64(checked.count))
        return hosts.withLock { hosts in
            var lines = (hosts[key]?.lines ?? []).filter { checked.contains($0.address) }
            // Their share of the time has changed.
            if hosts[key]?.lines.count != checked.count { lines = [] }
            for each in checked where !lines.contains(where: { $0.address == each }) {
                lines.append(Line(to: address.host, at: each, connectTimeout: connectTimeout, trust: trust))
            }
            hosts[key] = (lines, now)
            // Hosts that nobody sends to any more.
            for (key, host) in hosts where now - host.checkedAt > Self.addressLifetime * 2 { hosts[key] = nil }
            return lines
        }
    }

    private func prefer(_ line: Line, for address: WebAddress) {
        hosts.withLock { hosts in
            guard let index = hosts[address.origin]?.lines.firstIndex(where: { $0 === line }) else { return }
            hosts[address.origin]?.lines.swapAt(0, index)
        }
    }

    /// The addresses to try. Throws unless all that the host has are allowed: one bad address among good ones shows what
    /// a name server is up to.
    func checkedAddresses(of address: WebAddress) async throws -> [IPAddress] {
        let found = try await resolve(address.host)
        if found.isEmpty { throw Refusal(reason: "\(address.host) has no address.") }
        for each in found {
            if let problem = rules.problem(with: each, isSecure: address.isSecure) { throw Refusal(reason: problem) }
        }
        return HostAddresses.candidates(among: found)
    }

    // MARK: Answers

    /// The beginning of the body. The rest is read so that the connection can be used again.
    private func text(of response: HTTPClientResponse) async throws -> String {
        if response.headers["Content-Length"].first == "0" || response.status == .noContent { return "" }
        return try await withThrowingTaskGroup(of: String?.self) { group in
            group.addTask {
                var start = ByteBuffer()
                var count = 0
                for try await part in response.body {
                    count += part.readableBytes
                    let room = DeliveryAttempt.answerByteCountMax - start.readableBytes
                    start.writeBytes(part.readableBytesView.prefix(room))
                    if count > Self.answerByteCountMax { break }
                }
                return String(decoding: start.readableBytesView, as: UTF8.self).replacing("\0", with: "")
            }
            group.addTask { [timeout] in
                try await Task.sleep(for: .nanoseconds(timeout.nanoseconds))
                return nil
            }
            defer { group.cancelAll() }
            guard let text = try await group.next() ?? nil else { throw HTTPClientError.deadlineExceeded }
            return text
        }
    }

    /// In words for the owner of the endpoint.
    private static func reason(_ error: any Error) -> String {
        switch error {
        case let refusal as Refusal: refusal.reason
        case let error as HTTPClientError where error == .connectTimeout: "No connection within 10 seconds."
        case let error as HTTPClientError where error == .deadlineExceeded: "No answer within 20 seconds."
        case let error as HTTPClientError where error == .remoteConnectionClosed:
            "The connection was closed before an answer came."
        case let error as IOError where error.errnoCode == ECONNREFUSED: "The connection was refused."
        case let error as IOError: "The connection failed: \(String(cString: strerror(error.errnoCode)))."
        case let error as NIOSSLError where "\(error)".contains("CERTIFICATE_VERIFY_FAILED"):
            "The certificate isn't signed by an authority that Laurel trusts, or has ended."
        case is NIOSSLExtraError: "The certificate is for another name."
        case is NIOSSLError: "The TLS handshake failed."
        case is HTTPParserError: "The answer isn't HTTP."
        default: "The request failed: \(error)"
        }
    }
}
