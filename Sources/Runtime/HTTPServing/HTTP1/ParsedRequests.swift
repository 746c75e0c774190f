package import NIOCore

/// The state of the requests that a connection's parser has read, for a handler that answers others ahead of it.
package final class ParsedRequests {
    /// How many have no complete answer yet.
    package internal(set) var openCount = 0
    /// One of them was refused, and the connection ends.
    package internal(set) var isOver = false
    /// The body of the last one is still arriving.
    package internal(set) var isReadingBody = false
    /// When the parser last got a whole head or part of a body, or an answer ended.
    package internal(set) var lastProgress = NIODeadline.distantPast

    package init() {}
}
