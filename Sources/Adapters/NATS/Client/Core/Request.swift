package import NIOCore

/// Identifies a request of a client.
package struct RequestID: Hashable, Comparable, Sendable {
    let number: UInt64
    package static func < (left: RequestID, right: RequestID) -> Bool { left.number < right.number }
}

/// A message to publish, and the replies it expects.
package struct Request: Sendable {
    package enum Replies: Sendable {
        /// None. The request ends when the socket has the message.
        case none
        /// Replies go to the subscribers of this subject. The request ends when the socket has the message.
        case elsewhere(String)
        case one
        /// Any number of messages without a status, then one with a status, which ends the request. JetStream answers
        /// batches like this.
        case many
    }

    package var subject: String
    package var headers: MessageHeaders
    package var payload: ByteBuffer
    package var replies: Replies
    /// Time until the reply, or with `many` between two replies.
    package var timeout: Duration
    /// Whether replies after the outcome are still reported, until the request is forgotten.
    package var lingers: Bool

    package init(
        subject: String, headers: MessageHeaders = MessageHeaders(), payload: ByteBuffer = ByteBuffer(),
        replies: Replies = .one, timeout: Duration = .seconds(5), lingers: Bool = false
    ) {
        self.subject = subject
        self.headers = headers
        self.payload = payload
        self.replies = replies
        self.timeout = timeout
        self.lingers = lingers
    }
}

/// How a request ended. Each request has exactly one outcome.
package enum RequestOutcome: Hashable, Sendable {
    case reply(Message)
    /// It expected no reply, and the socket has it.
    case sent
    /// It reached a server, but nobody subscribes to its subject.
    case noResponders
    /// It was sent, and nobody replied in time. It may have taken effect.
    case timedOut
    /// The connection was lost after sending. It may have taken effect.
    case lost(String)
    /// There was no connection, or no room. It wasn't sent and won't be.
    case notSent(String)
    /// It is invalid, or the server doesn't permit it.
    case refused(RequestRefusal)
    /// The client was closed. The request may have taken effect.
    case closed

    /// Why the request gave no usable reply.
    var failureText: String {
        switch self {
        case .reply, .sent: "unexpected response"
        case .noResponders: "no server responded"
        case .timedOut: "timed out"
        case .lost(let reason): "connection lost: \(reason)"
        case .notSent(let reason), .refused(.invalid(let reason)): reason
        case .refused(.tooLarge(let byteCount, let limit)): "the request has \(byteCount) bytes; the limit is \(limit)"
        case .refused(.notPermitted): "permission denied"
        case .closed: "the connection is closed"
        }
    }
}

package enum RequestRefusal: Hashable, Sendable {
    case invalid(String)
    /// Together with its headers it is larger than the server accepts.
    case tooLarge(byteCount: Int, max: Int)
    case notPermitted
}

/// An event for the sender of a request.
package enum RequestEvent: Hashable, Sendable {
    /// One of many replies.
    case part(Message)
    case end(RequestOutcome)
    /// A reply after the end.
    case late(Message)
}
