import HTTPServing
import HummingbirdCore
import Logging
import NIOCore
import NIOSSL

/// A connection over TLS, with the certificate that is current when it begins.
///
/// The handshake needs no timer of its own: the idle timeout closes a connection without a request, and without a
/// handshake there can't be one.
struct SecureAdminChannel: ServerChildChannel {
    let certificate: @Sendable () -> NIOSSLContext
    let http1: KeepAliveChannel

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
        channel.eventLoop.makeCompletedFuture {
            try channel.pipeline.syncOperations.addHandler(NIOSSLServerHandler(context: certificate()))
        }.flatMap { http1.setup(channel: channel, logger: logger) }
    }

    func handle(value: HTTP1Channel.Value, logger: Logger) async { await http1.handle(value: value, logger: logger) }
}
