package import NIOCore

/// One request and its response. The session reuses the object after `release`.
package final class HTTP2Stream {
    /// The object's index in its session, from 0 and without gaps.
    package let slot: Int
    var id: Int32 = 0
    /// Its head is complete.
    var isAnnounced = false
    /// The session's user has got it, and must release it.
    var isSeen = false
    var isChanged = false
    /// The size of head and trailers, as RFC 9113, 6.5.2 counts it.
    var fieldByteCount = 0

    /// The request's fields, with lower-case names and the pseudo-fields first.
    package internal(set) var fields = FieldList()
    /// The head is over the limit, and `fields` is incomplete. It does have the method.
    package internal(set) var isHeadTooLarge = false
    /// The part of the request's body that has arrived and wasn't taken: at most one flow-control window.
    package internal(set) var input = ByteBuffer()
    package internal(set) var isInputComplete = false
    var output = ByteBuffer()
    var isOutputComplete = false
    /// Both sides have finished, one has reset the stream, or the connection has ended.
    package internal(set) var isClosed = false

    init(slot: Int) { self.slot = slot }

    /// Whether part of the response's body waits for the client's window or for the socket.
    package var hasOutput: Bool { output.readableBytes > 0 }

    func recycle() {
        fields.removeAll()
        input.recycle()
        output.recycle()
        (fieldByteCount, isHeadTooLarge, isSeen) = (0, false, false)
        (isAnnounced, isInputComplete, isOutputComplete, isClosed) = (false, false, false, false)
    }
}
