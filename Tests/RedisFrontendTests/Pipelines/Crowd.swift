import AccessSupport
import AsyncIO
import ControlPlane
import Logging
import NIOCore
import NIOEmbedded
import NodeCalls

@testable import RedisFrontend

/// Authenticated clients of one event loop. Every fifth one speaks RESP3.
struct Crowd: Sendable {
    let loop = NIOAsyncTestingEventLoop()
    private var clients: [(channel: NIOAsyncTestingChannel, socket: Socket)] = []

    static let otherProjectsKey = AccessPlace.key(2).text

    static func connect(
        _ count: Int, to shards: any SortedSetService, isDirect: Bool = true, rate: Rate? = nil,
        _ body: (Crowd) async throws -> Void
    ) async throws {
        let access = AccessPlace()
        try await access.addProject("p")
        try await access.addKey(1, of: "p", rate: rate)
        try await access.addProject("q")
        try await access.addKey(2, of: "q")
        let context = SessionContext(
            service: shards, gatekeeper: access.gatekeeper, configuration: RedisConfiguration(),
            logger: Logger(label: "test"))
        async let _ = context.background.runAll()
        defer { context.background.finish() }
        var crowd = Crowd()
        for index in 0..<count {
            let socket = Socket(isDirect: isDirect)
            let channel = try await NIOAsyncTestingChannel(loop: crowd.loop) { channel in
                try channel.pipeline.syncOperations.addHandlers(socket, RedisConnection(context, on: channel.eventLoop))
            }
            try await channel.connect(to: SocketAddress(ipAddress: "127.0.0.1", port: 1)).get()
            crowd.clients.append((channel, socket))
            try await crowd.ask("HELLO \(index % 5 == 4 ? 3 : 2) AUTH default \(TestClient.key)", as: index)
        }
        try await body(crowd)
        for client in crowd.clients { try await client.channel.close() }
        await crowd.loop.shutdownGracefully()
    }

    /// Sends a command that needs a task, and waits for its reply.
    func ask(_ line: String, as index: Int) async throws {
        try await clients[index].channel.writeInbound(ByteBuffer(string: multibulk(line)))
        _ = try await reply(to: index)
    }

    /// Waits for the next write to a client.
    func reply(to index: Int) async throws -> String {
        String(buffer: try await clients[index].channel.waitForOutboundWrite(as: ByteBuffer.self))
    }

    /// Sends one pipeline for each client in one turn of the event loop. Returns what each has received.
    func send(_ pipelines: [[String]]) async throws -> [String] {
        try await loop.executeInContext {
            for (client, lines) in zip(clients, pipelines) where !lines.isEmpty {
                client.socket.receive(ByteBuffer(string: lines.map(multibulk).joined()))
            }
        }
        await loop.run()
        var replies = clients.map { _ in "" }
        for (index, client) in clients.enumerated() {
            while let more = try await client.channel.readOutbound(as: ByteBuffer.self) {
                replies[index] += String(buffer: more)
            }
        }
        return replies
    }
}

/// Declines every third reply. Used only on its event loop.
private final class Socket: ChannelOutboundHandler, DirectSocket, @unchecked Sendable {
    typealias OutboundIn = ByteBuffer
    private let isDirect: Bool
    private var context: ChannelHandlerContext?
    private var reader: (any DirectReader)?
    private var replyCount = 0

    init(isDirect: Bool) { self.isDirect = isDirect }

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }
    func handlerRemoved(context: ChannelHandlerContext) { (self.context, reader) = (nil, nil) }

    func triggerUserOutboundEvent(context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?) {
        if isDirect { reader = (event as? DirectSocketRequest)?.reader }
        reader?.use(self)
    }

    func receive(_ bytes: ByteBuffer) {
        if bytes.withUnsafeReadableBytes({ reader?.take($0) }) == true { return }
        context?.fireChannelRead(NIOAny(bytes))
        context?.fireChannelReadComplete()
    }

    func send(_ bytes: UnsafeRawBufferPointer) -> Bool {
        replyCount += 1
        if replyCount % 3 == 0 { return false }
        context?.writeAndFlush(NIOAny(ByteBuffer(bytes: bytes)), promise: nil)
        return true
    }
}
