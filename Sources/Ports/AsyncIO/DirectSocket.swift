/// A connection's socket, for the handler next to it. Short messages bypass NIO's pipeline, whose buffers and calls cost
/// as much as a small command.
///
/// Either side may decline any message, which then goes through the pipeline. Bytes keep their order across both ways.
/// All calls happen on the connection's event loop.
package protocol DirectSocket: AnyObject {
    /// Copies the bytes and sends them soon. False if they must be written to the pipeline instead.
    func send(_ bytes: UnsafeRawBufferPointer) -> Bool
}

/// The handler next to a `DirectSocket`.
package protocol DirectReader: AnyObject {
    /// Called once, if the connection has such a socket.
    func use(_ socket: any DirectSocket)

    /// Offers received bytes, which are valid during the call. True consumes all of them and asks for another read.
    /// After false, they arrive through the pipeline at once.
    func take(_ bytes: UnsafeRawBufferPointer) -> Bool
}

/// The outbound event with which a handler asks for its socket. A handler behind TLS must not send it.
///
/// Sendable because it stays on the connection's event loop.
package struct DirectSocketRequest: @unchecked Sendable {
    package let reader: any DirectReader

    package init(_ reader: any DirectReader) { self.reader = reader }
}
