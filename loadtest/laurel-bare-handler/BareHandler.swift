import NIOCore
import NIOPosix

/// The limit for HTTP figures: a handler that answers each request with the same JSON, and reads no more of it than where it
/// ends.
@main
struct BareHandler {
    static func main() async throws {
        let port = CommandLine.arguments.dropFirst().first.flatMap { Int($0) } ?? 8090
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelOption(.backlog, value: 1024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.socketOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(FixedAnswers())
                }
            }
            .bind(host: "127.0.0.1", port: port).get()
        try await server.closeFuture.get()
    }
}

private final class FixedAnswers: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private static let body =
        #"{"leaderboard":"bench","user":"player-00000001","accepted":true,"score":7,"previous_score":null,"rank":1}"#
    private static let answer =
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: \(body.utf8.count)\r\n\r\n\(body)"

    private var bytes = ByteBuffer()
    private var output = ByteBuffer()

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var arrived = unwrapInboundIn(data)
        if bytes.readableBytes == 0 { bytes = arrived } else { bytes.writeBuffer(&arrived) }
        output.clear()
        while let count = bytes.withUnsafeReadableBytes(Self.byteCount), count <= bytes.readableBytes {
            bytes.moveReaderIndex(forwardBy: count)
            output.writeString(Self.answer)
        }
        if output.readableBytes > 0 { context.writeAndFlush(wrapOutboundOut(output), promise: nil) }
    }

    /// The length of the first request, with its body. Nil if its head isn't complete.
    private static func byteCount(_ bytes: UnsafeRawBufferPointer) -> Int? {
        let name = "content-length:"
        var lineStart = 0
        var bodyByteCount = 0
        for index in bytes.indices where bytes[index] == UInt8(ascii: "\n") {
            let line = bytes[lineStart..<index]
            if line.count <= 1 { return index + 1 + bodyByteCount }
            if line.count > name.utf8.count, zip(line, name.utf8).allSatisfy({ $0 | 0x20 == $1 | 0x20 }) {
                let digits = line.dropFirst(name.utf8.count).filter { (0x30...0x39).contains($0) }
                bodyByteCount = digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
            }
            lineStart = index + 1
        }
        return nil
    }
}
