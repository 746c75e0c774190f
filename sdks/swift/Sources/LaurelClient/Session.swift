import Foundation

/// Requests by the rules of docs/reference/sdks.md: credentials, timeouts, retries and streams.
struct Session: Sendable {
    let url: String
    let credential: Credential
    var options: Laurel.Options
    /// Only with a publishable key, which is then the `credential`.
    var account: Account?
    private let transport = Transport()

    /// The server speaks at least every 15 seconds.
    private static let silenceMax = Duration.seconds(45)

    func submit(_ body: String, key: String?, sentAt: Date? = nil) async throws -> Place {
        var update = Request("POST", "/v1/scores/update", body: body)
        update.headers["idempotency-key"] = key
        // An attachment gets a second per 16 KiB, or a slow uplink would block the queue for ever.
        let allowance = Duration.seconds(body.utf8.count / 16_384)
        var patient = self
        patient.options.timeout += allowance
        patient.options.deadline += allowance
        return try await Place(patient.request(update, sentAt: sentAt))
    }

    func request(_ request: Request, sentAt: Date? = nil) async throws -> JSON {
        var (request, sentAt, count) = (request, sentAt, 0)
        let end = ContinuousClock.now + options.deadline
        let key = request.headers["idempotency-key"] ?? (request.path.hasPrefix("/v1/scores/") ? randomKey() : nil)
        request.headers["idempotency-key"] = key
        let isRepeatable = key != nil || request.isIdempotent
        while true {
            if key != nil, let age = sentAt?.distance(to: .now) {
                // A day if the clock was set back.
                request.headers["idempotency-age"] = "\(age < 0 ? 86_400 : Int64(age.rounded(.up)))"
            }
            sentAt = sentAt ?? .now
            do {
                return try await within(min(options.timeout, end - .now)) { [request] in
                    try await attempt(request) { _ in }
                }
            } catch var error as LaurelError {
                error.idempotencyKey = key
                let pause = backoff(options.delay, count, atMost: .seconds(5), after: error)
                count += 1
                guard isRepeatable ? error.isPassing : error.status == 429, count < options.tries, .now + pause < end
                else { throw error }
                try await Task.sleep(for: pause)
            }
        }
    }

    /// Follows server-sent events until it is cancelled or refused.
    func watch(
        _ path: String, onWaiting: (@Sendable (LaurelError) -> Void)?,
        _ take: (_ name: String, _ data: JSON) throws -> Void
    ) async throws {
        var count = 0
        while true {
            var failure: LaurelError?
            do {
                try await stream(path) { name, data in
                    count = 0
                    try take(name, data)
                }
            } catch let error as LaurelError where error.isOffline {
                failure = error
                if let onWaiting { onWaiting(error) } else { logReconnection(error) }
            }
            try await Task.sleep(for: backoff(options.delay * 5, count, atMost: .seconds(30), after: failure))
            count += 1
        }
    }

    /// The events of one connection.
    func stream(_ path: String, _ take: (_ name: String, _ data: JSON) async throws -> Void) async throws {
        _ = try await attempt(Request("GET", path)) { received in
            while let end = received.range(of: Data("\n\n".utf8)) {
                var name = "page"
                for line in received[..<end.lowerBound].split(separator: UInt8(ascii: "\n")) {
                    if line.starts(with: "event: ".utf8) { name = String(decoding: line.dropFirst(7), as: UTF8.self) }
                    if line.starts(with: "data: ".utf8) { try await take(name, JSON(parsing: Data(line.dropFirst(6)))) }
                }
                received = Data(received[end.upperBound...])
            }
        }
    }

    /// The signed-in player, or the user of the token.
    func player() async throws -> String? {
        if let account { try account.stored()["user"].string } else { await credential.subject }
    }

    /// Sends a request, and once more with a new token if the server refuses the old one.
    ///
    /// - Parameter consume: may take bytes from the body while it arrives
    private func attempt(_ request: Request, refused: String? = nil, consume: (inout Data) async throws -> Void)
        async throws -> JSON
    {
        guard let address = URL(string: url.trimmingCharacters(in: ["/"]) + request.path),
            ["http", "https"].contains(address.scheme)
        else {
            throw URLError(.badURL, userInfo: [NSLocalizedDescriptionKey: "url must begin with http:// or https://"])
        }
        var request = request
        let playerToken = try await account?.token(refused: refused)
        let fallback = try await credential.value(refused: refused ?? "")
        let token = playerToken ?? fallback
        let canRenew = refused == nil && (playerToken != nil || credential.isRenewable)
        if let project = options.project { request.headers["laurel-project"] = project }
        if !token.isEmpty { request.headers["authorization"] = "Bearer " + token.filter { !$0.isWhitespace } }
        if let sign = options.sign, request.path.hasPrefix("/v1/scores/") {
            let (time, nonce) = (Int64(Date.now.timeIntervalSince1970), randomKey())
            request.headers["laurel-signature"] =
                "t=\(time),n=\(nonce),v1=" + hex(sign(Data("\(time).\(nonce).\(request.body ?? "")".utf8)))
        }
        var body = Data()
        for try await part in transport.send(request, to: address, silenceMax: max(Self.silenceMax, options.timeout)) {
            switch part {
            case .body(let bytes):
                body += bytes
                try await consume(&body)
            case .end(let head) where head.status == 401 && canRenew && JSON(parsing: body)["code"] != "login_refused":
                return try await attempt(request, refused: token, consume: consume)
            case .end(let head): return try answer(head, body)
            }
        }
        throw CancellationError()
    }

    private func answer(_ head: Head, _ body: Data) throws -> JSON {
        let isGood = head.status < 300
        if head.status == 204 { return .null }
        if isGood, head.type.contains("ndjson") || head.type.contains("csv") {
            return .string(String(decoding: body, as: UTF8.self))
        }
        if isGood, head.type.contains("octet-stream") { return .string(body.base64EncodedString()) }
        let json = JSON(parsing: body)
        if isGood, json.object != nil { return json }
        guard head.type.contains("problem+json"), json["code"].string != nil else {
            throw LaurelError.badAnswer(head)
        }
        throw LaurelError(problem: json, head)
    }
}

func logReconnection(_ error: LaurelError) { NSLog("%@", "Laurel is reconnecting: \(error)") }

func randomKey() -> String { hex((0..<16).map { _ in UInt8.random(in: 0...255) }) }

private func hex(_ bytes: some Sequence<UInt8>) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
}
