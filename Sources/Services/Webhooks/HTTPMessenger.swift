import Admission
import AsyncHTTPClient
import Feeds
import Foundation
import HTTPConventions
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
/// answers a moment later. Redirects aren't followed.
final class HTTPMessenger: Messenger {
    /// An address is checked again after this time.
    private static let addressLifetime = Duration.seconds(60)
    /// A longer answer ends the connection.
    private static let answerByteCountMax = 64 << 10
    static let connectionCountMax = 16

    private let rules: TargetRules
    private let clock: any NodeClock
    /// For everything from connecting to the end of the answer.
    private let timeout: TimeAmount
    private let resolve: @Sendable (_ host: String) async throws -> [IPAddress]
    private let lines = Mutex<[String: Line]>([:])

    init(
        _ rules: TargetRules, clock: any NodeClock, timeout: TimeAmount = .seconds(20),
        resolve: @escaping @Sendable (_ host: String) async throws -> [IPAddress] = addresses(of:)
    ) {
        self.rules = rules
        self.clock = clock
        self.timeout = timeout
        self.resolve = resolve
    }

    /// The connections to one host, all to the same address.
    private final class Line: Sendable {
        let client: HTTPClient
        let checkedAt: Duration

        init(to host: String, at address: IPAddress, checkedAt: Duration) {
            var configuration = HTTPClient.Configuration(redirectConfiguration: .disallow)
            configuration.dnsOverride = [host: address.description]
            configuration.timeout.connect = .seconds(10)
            configuration.connectionPool.retryConnectionEstablishment = false
            configuration.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = connectionCountMax
            // Many servers close a connection that is idle for five seconds.
            configuration.connectionPool.idleTimeout = .seconds(4)
            configuration.httpVersion = .http1Only
            var tls = TLSConfiguration.makeClientConfiguration()
            tls.minimumTLSVersion = .tlsv12
            configuration.tlsConfiguration = tls
            client = HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
            self.checkedAt = checkedAt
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
            let line = try await line(to: address)
            var request = HTTPClientRequest(url: address.encodedText)
            request.method = .POST
            for header in message.headers { request.headers.add(name: header.name, value: header.value) }
            request.body = .bytes(ByteBuffer(bytes: message.body))
            let response = try await line.client.execute(request, timeout: timeout)
            // The status decides. An endpoint that said 200 has the event, even if its body breaks off or never ends.
            let text = (try? await self.text(of: response)) ?? ""
            var answer = Answer(result: .init(status: Int(response.status.code), milliseconds: milliseconds()))
            answer.text = text
            answer.retryAfter = response.headers["Retry-After"].first.flatMap {
                HTTPDate.time(retryAfter: $0, at: clock.now())
            }
            return answer
        } catch {
            if Task.isCancelled { throw CancellationError() }
            return Answer(result: .init(status: nil, milliseconds: milliseconds(), problem: Self.reason(error)))
        }
    }

    // MARK: Addresses

    private func line(to address: WebAddress) async throws -> Line {
        let key = "\(address.isSecure) \(address.host)"
        let now = clock.uptime()
        if let line = lines.withLock({ $0[key] }), now - line.checkedAt < Self.addressLifetime { return line }
        let checked = try await checkedAddress(of: address)
        return lines.withLock { lines in
            let line = Line(to: address.host, at: checked, checkedAt: now)
            lines[key] = line
            // Hosts that nobody sends to any more.
            for (host, line) in lines where now - line.checkedAt > Self.addressLifetime * 2 { lines[host] = nil }
            return line
        }
    }

    /// An address of the host. Throws unless all that it has are allowed: one bad address among good ones shows what a
    /// name server is up to.
    func checkedAddress(of address: WebAddress) async throws -> IPAddress {
        let found = try await resolve(address.host)
        guard let first = found.first else { throw Refusal(reason: "\(address.host) has no address.") }
        for each in found {
            if let problem = rules.problem(with: each, isSecure: address.isSecure) { throw Refusal(reason: problem) }
        }
        return first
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

/// All addresses of a host, by the machine's resolver.
private func addresses(of host: String) async throws -> [IPAddress] {
    if let address = IPAddress(host) { return [address] }
    return try await NIOThreadPool.singleton.runIfActive {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        guard getaddrinfo(host, nil, &hints, &list) == 0 else { return [] }
        defer { freeaddrinfo(list) }
        var found: [IPAddress] = []
        var next = list
        while let entry = next {
            // Behind family and port; in version 6 behind the flow, too.
            let (start, count) = entry.pointee.ai_family == AF_INET ? (4, 4) : (8, 16)
            let bytes = UnsafeRawBufferPointer(start: entry.pointee.ai_addr, count: start + count)[start...]
            if let address = IPAddress(bytes: bytes), !found.contains(address) { found.append(address) }
            next = entry.pointee.ai_next
        }
        return found
    }
}
