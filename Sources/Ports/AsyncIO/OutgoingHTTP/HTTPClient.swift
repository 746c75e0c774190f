/// Sends HTTP requests to other servers.
///
/// A request is sent at most once, and only to an address that its policy allows. Redirects aren't followed, because
/// they would take its secrets elsewhere.
package protocol HTTPClient: Sendable {
    /// Returns when the response has ended. Throws only if no status arrived: `OutgoingResponse.body` throws later errors.
    func send(_ request: OutgoingRequest) async throws(OutgoingError) -> OutgoingResponse
}

package struct OutgoingRequest: Sendable {
    package var method: String
    /// An `http` or `https` URL without user or password. Its path isn't normalized.
    package var url: String
    package var policy: AddressPolicy
    /// The client adds only `Host` and `Content-Length`.
    package var headers: [(name: String, value: String)] = []
    package var body: [UInt8] = []
    package var responseByteCountMax = 1 << 20
    /// The project that chose the host, and pays for its lookup.
    package var payer: String?

    /// From the call to the response's last byte.
    package var timeout: Duration
    /// From the call to the end of the response's headers.
    package var headTimeout: Duration?
    /// For TCP and TLS. The host's addresses share it, but each gets up to a second in any case.
    package var connectTimeout = Duration.seconds(10)
    /// How long both bodies may make no progress.
    package var idleTimeout: Duration?

    package init(_ method: String, _ url: String, policy: AddressPolicy, timeout: Duration) {
        self.method = method
        self.url = url
        self.policy = policy
        self.timeout = timeout
    }
}

package struct OutgoingResponse: Sendable {
    package var status: Int
    package var headers: [(name: String, value: String)]
    /// As much of the body as arrived within the request's limits.
    package var received: [UInt8] = []
    /// Why the body is incomplete.
    package var failure: OutgoingError?

    package init(status: Int, headers: [(name: String, value: String)] = []) {
        self.status = status
        self.headers = headers
    }

    /// The whole body.
    package var body: [UInt8] {
        get throws(OutgoingError) {
            if let failure { throw failure }
            return received
        }
    }

    /// The first value of a header, whatever the case of its name.
    package func header(_ name: String) -> String? {
        headers.first { $0.name.utf8.count == name.utf8.count && $0.name.lowercased() == name.lowercased() }?.value
    }
}
