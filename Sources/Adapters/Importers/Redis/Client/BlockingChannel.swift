import AsyncIO
import Foundation
import NIOCore
import NIOPosix
import NIOSSL
import RedisProtocol

/// A TCP or TLS connection for a thread that may block.
///
/// It receives only on demand, and meanwhile goes on sending. So a long pipeline neither deadlocks nor fills memory.
final class BlockingChannel: Sendable {
    private let channel: any Channel
    private let inbox = Inbox()
    private let endpoint: RedisEndpoint

    init(to endpoint: RedisEndpoint) throws {
        self.endpoint = endpoint
        let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelOption(.autoRead, value: false)
            .channelInitializer { [inbox] channel in
                channel.eventLoop.makeCompletedFuture {
                    if let tls = endpoint.tls {
                        let handler = try NIOSSLClientHandler(context: tls, serverHostname: endpoint.certifiedName)
                        try channel.pipeline.syncOperations.addHandler(handler)
                    }
                    try channel.pipeline.syncOperations.addHandler(inbox)
                }
            }
        do { channel = try bootstrap.connect(host: endpoint.host, port: endpoint.port).wait() } catch {
            let failure = ConnectionFailure(error)
            if failure == .unknownHost { throw RedisProblem("There is no host \(endpoint.host).") }
            throw RedisProblem("\(endpoint.name) can't be reached: \(failure).", isDisconnection: true)
        }
    }

    deinit { channel.close(promise: nil) }

    func send(_ commands: some Sequence<Words>) {
        // A command has the same encoding as a reply with an array of bulk strings.
        var request = ReplyWriter()
        for command in commands { request.array(command) }
        channel.writeAndFlush(request.buffer, promise: nil)
    }

    /// Nil after the timeout.
    func receive(timeoutSeconds: Double) throws -> ByteBuffer? {
        channel.read()
        do { return try inbox.take(before: Date(timeIntervalSinceNow: timeoutSeconds)) } catch {
            throw problem(error)
        }
    }

    private func problem(_ error: any Error) -> RedisProblem {
        let advice =
            if error is NIOSSLExtraError {
                "Its certificate is for another name."
            } else if ConnectionFailure(error) == .untrustedCertificate {
                "Its certificate has expired, or isn't signed by a trusted authority (--ca-file names others)."
            } else if endpoint.tls != nil {
                "It may need a client certificate (--cert-file), or redis:// if it doesn't use TLS."
            } else {
                "If it uses TLS, its address begins with rediss://."
            }
        return RedisProblem(
            "The connection to \(endpoint.name) was closed." + (inbox.isUnused ? " " + advice : ""),
            isDisconnection: true)
    }
}

/// Hands bytes from the event loop to the waiting thread. Sendable because `condition` guards all its state.
private final class Inbox: ChannelInboundHandler, @unchecked Sendable {
    typealias InboundIn = ByteBuffer

    private let condition = NSCondition()
    private var received: ByteBuffer?
    private var hasReceived = false
    private var failure: (any Error)?

    var isUnused: Bool { condition.withLock { !hasReceived } }

    func take(before deadline: Date) throws -> ByteBuffer? {
        try condition.withLock {
            while received == nil, failure == nil, condition.wait(until: deadline) {}
            if received == nil, let failure { throw failure }
            return received.take()
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        condition.withLock {
            received.setOrWriteImmutableBuffer(unwrapInboundIn(data))
            hasReceived = true
            condition.signal()
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        // A TLS handshake or a partial record yields no bytes.
        if condition.withLock({ received == nil }) { context.read() }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        condition.withLock {
            failure = failure ?? error
            condition.signal()
        }
    }

    func channelInactive(context: ChannelHandlerContext) { errorCaught(context: context, error: ChannelError.eof) }
}
