internal import Glibc
internal import NIOCore
internal import NIOPosix
internal import NIOTLS

/// Reports the events of one connection to the shell.
final class ClientHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private let id: ConnectionID
    private let shell: ClientShell
    private var reason = "the connection ended"

    init(id: ConnectionID, shell: ClientShell) {
        self.id = id
        self.shell = shell
    }

    func channelActive(context: ChannelHandlerContext) {
        shell.opened(id, context.channel)
        context.fireChannelActive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        shell.handle(.received(id, unwrapInboundIn(data)))
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case .handshakeCompleted? = event as? TLSUserEvent { shell.handle(.secured(id)) }
        context.fireUserInboundEventTriggered(event)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        reason = Self.describe(error)
        context.close(promise: nil)
    }

    /// Why a connection failed, for operators.
    static func describe(_ error: any Error) -> String {
        if let error = error as? NIOConnectionError {
            return error.connectionErrors.first.map { describe($0.error) } ?? "the host name can't be resolved"
        }
        if let error = error as? IOError { return String(cString: strerror(error.errnoCode)) }
        let text = "\(error)"
        return text.contains("CERTIFICATE_VERIFY_FAILED")
            ? "its certificate has expired, or isn't signed by a trusted authority" : text
    }

    func channelInactive(context: ChannelHandlerContext) {
        shell.handle(.lost(id, reason))
        context.fireChannelInactive()
    }
}
