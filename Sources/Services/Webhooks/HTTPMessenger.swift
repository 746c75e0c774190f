import Admission
import AsyncIO
import EventHistories
import Formats
import Leaderboards
import NodeCalls

/// Sends messages over HTTP, to addresses that the rules allow.
struct HTTPMessenger: Messenger {
    /// A longer answer ends the connection.
    private static let answerByteCountMax = 64 << 10

    let rules: TargetRules
    let client: any HTTPClient
    let clock: any NodeClock
    var timeout = Duration.seconds(20)

    func send(_ message: Message) async throws(CancellationError) -> Answer {
        guard let address = WebAddress(message.url) else { return .unsent("The address isn't valid.") }
        let begun = clock.uptime()
        func milliseconds() -> Int { Int((clock.uptime() - begun) / .milliseconds(1)) }
        let policy = AddressPolicy { [rules] in rules.problem(with: $0, isSecure: address.isSecure) == nil }
        var request = OutgoingRequest("POST", address.encodedText, policy: policy, timeout: timeout)
        request.headers = message.headers
        // Without it, any coding is allowed (RFC 9110, 12.5.3).
        if message.expectsVerdict { request.headers.append(("accept-encoding", "identity")) }
        request.body = message.body
        request.payer = message.project
        request.responseByteCountMax = Self.answerByteCountMax
        do {
            let response = try await client.send(request)
            var answer = self.answer(response, milliseconds: milliseconds())
            if message.expectsVerdict, answer.isSuccess, answer.verdict == nil, !answer.defersVerdict {
                answer.result.problem = Self.missingVerdict(because: response.failure)
            }
            return answer
        } catch {
            if Task.isCancelled { throw CancellationError() }
            return Answer(result: .init(status: nil, milliseconds: milliseconds(), problem: reason(error, address)))
        }
    }

    /// The status decides. An endpoint that said 200 has the event, even if its body breaks off or never ends.
    private func answer(_ response: OutgoingResponse, milliseconds: Int) -> Answer {
        var answer = Answer(result: .init(status: response.status, milliseconds: milliseconds))
        let start = response.received.prefix(DeliveryAttempt.answerByteCountMax)
        answer.text = String(decoding: start.filter { $0 != 0 }, as: UTF8.self)
        answer.body = try? response.body
        answer.retryAfter = response.header("Retry-After").flatMap { HTTPDate.time(retryAfter: $0, at: clock.now()) }
        if response.header("X-RateLimit-Remaining") == "0",
            let seconds = ClientNumber.decimal(response.header("X-RateLimit-Reset-After"), in: 0.0...3600.0)
        {
            answer.limitResetsAt = clock.now().advanced(by: .milliseconds(Int(seconds * 1000) + 1))
        }
        return answer
    }

    private static func missingVerdict(because failure: OutgoingError?) -> String {
        switch failure {
        case nil:
            "The response needs a verdict (accept, reject or review) in uncompressed JSON. "
                + "A reason has at most 500 bytes."
        case .responseTooLong?: "The response is larger than 64 KiB."
        case .timeout?: "The response didn't end within 20 seconds."
        default: "The response broke off."
        }
    }

    /// In words for the owner of the endpoint.
    private func reason(_ error: OutgoingError, _ address: WebAddress) -> String? {
        switch error {
        case .unknownHost: "\(address.host) has no address."
        case .forbiddenAddress(let ip): rules.problem(with: ip, isSecure: address.isSecure)
        case .connectTimeout: "No connection within 10 seconds."
        case .timeout: "No answer within 20 seconds."
        case .connectionClosed: "The connection was closed before an answer came."
        case .connectionRefused: "The connection was refused."
        case .unreachable(let reason): "The connection failed: \(reason)."
        case .untrustedCertificate: "The certificate isn't signed by an authority that Laurel trusts, or has ended."
        case .certificateNameMismatch: "The certificate is for another name."
        case .handshakeFailed: "The TLS handshake failed."
        case .notHTTP: "The answer isn't HTTP."
        case .invalidURL, .invalidHeader, .responseTooLong, .cancelled, .other: "The request failed: \(error)."
        }
    }
}
