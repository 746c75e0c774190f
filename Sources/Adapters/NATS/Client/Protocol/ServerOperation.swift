package import NIOCore

/// An operation sent by the server.
package enum ServerOperation: Hashable, Sendable {
    /// The server's description in JSON. Comes first, and again when the cluster changes.
    case info(ByteBuffer)
    case message(Message)
    case ping
    case pong
    case ok
    /// Without its quotes. After most errors the server closes the connection.
    case error(String)
}

/// A received message.
package struct Message: Hashable, Sendable {
    package var subject: String
    package var replyTo: String?
    package var headers = MessageHeaders()
    package var payload = ByteBuffer()
    /// Number of the subscription.
    var subscription: UInt64 = 0

    package var status: Int? { headers.status }
    var byteCount: Int { subject.utf8.count + headers.byteCount + payload.readableBytes }
}
