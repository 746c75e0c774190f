package import NIOCore

extension Channel {
    /// Closes the socket as a network error would. `close` passes through handlers that wait for the client.
    package func evict() {
        eventLoop.execute { self._channelCore.close0(error: ChannelError.ioOnClosedChannel, mode: .all, promise: nil) }
    }
}
