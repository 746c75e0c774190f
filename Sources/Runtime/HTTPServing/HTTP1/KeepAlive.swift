import Glibc
package import NIOCore
import NIOHTTP1

/// Decides after which response an HTTP/1 connection ends, and says so in the headers (RFC 9112, 9.3).
///
/// Hummingbird knows nothing of HTTP/1.0, and ends a connection only if `Connection` is exactly `close`.
struct KeepAlive {
    private var requestCount = 0
    private var responseCount = 0
    /// The number of the request after which the connection ends.
    private var lastRequest: Int?
    /// The client uses HTTP/1.0.
    private var isOld = false
    /// The caller must close the connection to mark the end of the current response: HTTP/1.0 has no chunks.
    private(set) var endsByClosing = false

    /// - Parameter isLast: ends the connection even if the client wants to keep it
    mutating func receive(_ head: inout HTTPRequestHead, isLast: Bool = false) {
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
    mutating func send(_ head: inout HTTPResponseHead) {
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

extension ChannelHandlerContext {
    /// If closing marks the end of a response, only a TCP reset can tell the client that it is incomplete.
    package func resetOnClose(_ isOn: Bool) {
        _ = (channel as? any SocketOptionProvider)?.setSoLinger(linger(l_onoff: isOn ? 1 : 0, l_linger: 0))
    }

    /// Closes the connection once the data has been sent.
    func writeAndClose(_ data: NIOAny, promise: EventLoopPromise<Void>?) {
        resetOnClose(false)
        let written = promise ?? eventLoop.makePromise()
        written.futureResult.assumeIsolated().whenComplete { _ in self.close(promise: nil) }
        write(data, promise: written)
    }
}
