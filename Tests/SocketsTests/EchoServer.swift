import Logging
import NIOCore
import NIOPosix
import Sockets

/// A server on one event loop whose connections use its ring.
struct EchoServer {
    let port: Int
    let rings: SocketRings

    static func with(
        _ makeHandler: @escaping @Sendable () -> any ChannelHandler = { Echo() }, _ body: (Self) async throws -> Void
    ) async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let rings = SocketRings(connectionCountMin: 0, logger: Logger(label: "rings"))
        let server = try await ServerBootstrap(group: group)
            .childChannelOption(.allowRemoteHalfClosure, value: true)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try rings.prepare(channel)
                    try channel.pipeline.syncOperations.addHandler(makeHandler())
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        var result = Result<Void, any Error>.success(())
        do { try await body(Self(port: server.localAddress!.port!, rings: rings)) } catch { result = .failure(error) }
        try await group.shutdownGracefully()
        try result.get()
    }

    /// Connects, and closes the connection after `body`.
    func connect<Value>(
        _ body: (inout Reader, NIOAsyncChannelOutboundWriter<ByteBuffer>) async throws -> Value
    ) async throws -> Value {
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connect(host: "127.0.0.1", port: port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<ByteBuffer, ByteBuffer>(
                        wrappingChannelSynchronously: channel, configuration: .init(isOutboundHalfClosureEnabled: true))
                }
            }
        return try await channel.executeThenClose { inbound, outbound in
            var reader = Reader(parts: inbound.makeAsyncIterator())
            return try await body(&reader, outbound)
        }
    }

    struct Reader {
        var parts: NIOAsyncChannelInboundStream<ByteBuffer>.AsyncIterator
        private var bytes = ByteBuffer()

        init(parts: NIOAsyncChannelInboundStream<ByteBuffer>.AsyncIterator) { self.parts = parts }

        /// Fewer bytes only if the connection ends before.
        mutating func read(_ count: Int) async throws -> [UInt8] {
            while bytes.readableBytes < count, let part = try await parts.next(isolation: #isolation) {
                bytes.writeImmutableBuffer(part)
            }
            return bytes.readBytes(length: min(count, bytes.readableBytes))!
        }
    }
}

/// Sends back what it gets, and closes when the client has closed its side.
final class Echo: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    func channelRead(context: ChannelHandlerContext, data: NIOAny) { context.write(data, promise: nil) }
    func channelReadComplete(context: ChannelHandlerContext) { context.flush() }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case .inputClosed? = event as? ChannelEvent else { return }
        let bound = NIOLoopBound(context, eventLoop: context.eventLoop)
        context.writeAndFlush(wrapOutboundOut(ByteBuffer())).whenComplete { _ in bound.value.close(promise: nil) }
    }
}
