package import NIOHTTP1

/// Decides after which response an HTTP/1 connection ends, and says so in the headers (RFC 9112, 9.3).
///
/// Hummingbird knows nothing of HTTP/1.0, and ends a connection only if `Connection` is exactly `close`.
package struct KeepAlive {
    private var requestCount = 0
    private var responseCount = 0
    /// The number of the request after which the connection ends.
    private var lastRequest: Int?
    /// The client uses HTTP/1.0.
    private var isOld = false
    /// The caller must close the connection to mark the end of the current response: HTTP/1.0 has no chunks.
    package private(set) var endsByClosing = false

    package init() {}

    /// - Parameter isLast: ends the connection even if the client wants to keep it
    package mutating func receive(_ head: inout HTTPRequestHead, isLast: Bool = false) {
        requestCount += 1
        if head.version == .http1_0 {
            isOld = true
            // HTTP/1.0 has no interim responses (RFC 9110, 15.2).
            head.headers.remove(name: "expect")
        }
        guard isLast || !head.isKeepAlive else { return }
        head.headers.replaceOrAdd(name: "connection", value: "close")
        lastRequest = lastRequest ?? requestCount
    }

    /// Precondition: it isn't an interim response.
    package mutating func send(_ head: inout HTTPResponseHead) {
        responseCount += 1
        endsByClosing = isOld && head.status.mayHaveResponseBody && !head.headers.contains(name: "content-length")
        if endsByClosing { head.version = .http1_0 }
        if endsByClosing || responseCount == lastRequest {
            // The client may be about to send the next request.
            head.headers.replaceOrAdd(name: "connection", value: "close")
        } else if isOld, !head.headers.contains(name: "connection") {
            // Otherwise the client waits for the connection to close.
            head.headers.add(name: "connection", value: "keep-alive")
        }
    }
}
