import AsyncIO
import NIOCore
import Sockets
import TestSupport
import Testing

@Suite("Connections on a ring", .timeLimit(.minutes(5)))
struct RingConnectionTests {
    private func expectRings(_ server: EchoServer, _ count: Int = 1) throws {
        try skip(unless: !server.rings.areForbidden, needs: "io_uring")
        #expect(server.rings.joinedCount >= count)
    }

    @Test("everything comes back whole and in order", arguments: 1...4 as ClosedRange<UInt64>)
    func order(seed: UInt64) async throws {
        try await EchoServer.with { server in
            try await withThrowingTaskGroup(of: Void.self) { group in
                for number in 0..<12 as Range<UInt64> {
                    group.addTask {
                        var random = SplitMix64(seed: seed << 8 | number)
                        try await server.connect { reader, writer in
                            for _ in 0..<60 {
                                // Mostly small; some exceed what the ring takes at once, in either direction.
                                let count = 1 + random.below(random.chance(8) ? 300_000 : 200)
                                let first = UInt8(random.below(256))
                                let bytes = pattern(count) { first &+ UInt8(truncatingIfNeeded: $0 ^ $0 >> 8) }
                                // What the server sends meanwhile has room in the sockets or with NIO.
                                async let sent: Void = writer.write(ByteBuffer(bytes: bytes))
                                let isSame = try await reader.read(count) == bytes
                                try await sent
                                #expect(isSame)
                            }
                        }
                    }
                }
                try await group.waitForAll()
            }
            try expectRings(server, 12)
        }
    }

    /// Answers the first bytes, then sends numbered parts of growing size until the client has to be waited for and some
    /// more, each flushed by itself.
    private final class Flood: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer
        let whenFull: Waiter
        var readCount = 0

        init(_ whenFull: Waiter) { self.whenFull = whenFull }

        static func part(_ number: Int) -> [UInt8] {
            Array(repeating: UInt8(truncatingIfNeeded: number), count: 1 + number * 7 % 40_000)
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            readCount += 1
            guard readCount > warmUpCount else { return context.writeAndFlush(data, promise: nil) }
            for number in 0..<2000 {
                context.writeAndFlush(wrapOutboundOut(ByteBuffer(bytes: Self.part(number))), promise: nil)
            }
            if !context.channel.isWritable { whenFull.resume() }
        }
    }

    @Test("a client that reads late gets everything in order, and the server notices")
    func lateReader() async throws {
        let full = Waiter()
        try await EchoServer.with({ Flood(full) }) { server in
            try await server.connect { reader, writer in
                for _ in 0..<warmUpCount {
                    try await writer.write(ByteBuffer(string: "x"))
                    #expect(try await reader.read(1) == [UInt8(ascii: "x")])
                }
                try await writer.write(ByteBuffer(string: "x"))
                await full.wait()
                for number in 0..<2000 {
                    let part = Flood.part(number)
                    let isSame = try await reader.read(part.count) == part
                    #expect(isSame, "part \(number)")
                }
            }
            try expectRings(server)
        }
    }

    /// Echoes by every combination of the pipeline and the direct way.
    private final class Mixer: ChannelInboundHandler, DirectReader {
        typealias InboundIn = ByteBuffer
        private var random = SplitMix64(seed: 1)
        private var context: ChannelHandlerContext?
        private var socket: (any DirectSocket)?

        func handlerAdded(context: ChannelHandlerContext) {
            self.context = context
            context.triggerUserOutboundEvent(DirectSocketRequest(self), promise: nil)
        }

        func handlerRemoved(context: ChannelHandlerContext) { self.context = nil }
        func use(_ socket: any DirectSocket) { self.socket = socket }

        func take(_ bytes: UnsafeRawBufferPointer) -> Bool {
            if random.below(3) == 0 { return false }
            echo(bytes)
            return true
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            unwrapInboundIn(data).withUnsafeReadableBytes(echo)
        }

        private func echo(_ bytes: UnsafeRawBufferPointer) {
            for half in [bytes[..<(bytes.count / 2)], bytes[(bytes.count / 2)...]] {
                if random.below(3) > 0, socket?.send(UnsafeRawBufferPointer(rebasing: half)) == true { continue }
                context?.write(NIOAny(ByteBuffer(bytes: half)), promise: nil)
            }
            context?.flush()
        }
    }

    @Test("bytes keep their order between the pipeline and the direct way")
    func directOrder() async throws {
        try await EchoServer.with({ Mixer() }) { server in
            try await server.connect { reader, writer in
                var random = SplitMix64(seed: 2)
                for round in 0..<200 {
                    let bytes = (0...random.below(round % 20 == 0 ? 60_000 : 100)).map { _ in UInt8(random.below(256)) }
                    try await writer.write(ByteBuffer(bytes: bytes))
                    let isSame = try await reader.read(bytes.count) == bytes
                    #expect(isSame, "round \(round)")
                }
            }
            try expectRings(server)
        }
    }

    /// Echoes twice, and leaves the second copy unflushed until the next request.
    private final class Laggard: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            context.writeAndFlush(data, promise: nil)
            context.write(data, promise: nil)
        }
    }

    @Test("output that NIO has when a connection joins the ring isn't overtaken")
    func joining() async throws {
        try await EchoServer.with({ Laggard() }) { server in
            try await server.connect { reader, writer in
                for number in 0...UInt8(warmUpCount) {
                    try await writer.write(ByteBuffer(bytes: [number]))
                    if number > 0 { try #require(try await reader.read(1) == [number - 1]) }
                    #expect(try await reader.read(1) == [number])
                }
            }
            try expectRings(server)
        }
    }

    /// Stops reading after the first requests, until another client says something.
    private final class Pause: ChannelDuplexHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundIn = ByteBuffer

        /// Used on one event loop only.
        final class Gate: @unchecked Sendable { var open: (() -> Void)? }

        private let gate: Gate
        private var count = 0
        private var isPaused = false
        private var isReadWanted = false

        init(_ gate: Gate) { self.gate = gate }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            if isPaused { return context.close(promise: nil) }
            count += 1
            context.writeAndFlush(data, promise: nil)
            gate.open?()
            guard count == warmUpCount else { return }
            isPaused = true
            gate.open = { [self] in
                gate.open = nil
                isPaused = false
                if isReadWanted { context.read() }
            }
        }

        func read(context: ChannelHandlerContext) { if isPaused { isReadWanted = true } else { context.read() } }
    }

    @Test("a handler that doesn't read gets nothing, and everything later")
    func pausedReading() async throws {
        let gate = Pause.Gate()
        try await EchoServer.with({ Pause(gate) }) { server in
            try await server.connect { reader, writer in
                for _ in 0..<warmUpCount {
                    try await writer.write(ByteBuffer(string: "x"))
                    #expect(try await reader.read(1) == [UInt8(ascii: "x")])
                }
                let bytes = pattern(3_000_000) { UInt8(truncatingIfNeeded: $0 >> 4) }
                async let sent: Void = writer.write(ByteBuffer(bytes: bytes))
                try await server.connect { reader, writer in
                    try await writer.write(ByteBuffer(string: "x"))
                    _ = try await reader.read(1)
                }
                let isSame = try await reader.read(bytes.count) == bytes
                try await sent
                #expect(isSame)
            }
            try expectRings(server)
        }
    }

    @Test("a client that closes its side gets what it is owed, and then the end", arguments: [1, 100_000, 2_000_000])
    func halfClosed(byteCount: Int) async throws {
        try await EchoServer.with { server in
            try await server.connect { reader, writer in
                for _ in 0..<warmUpCount {
                    try await writer.write(ByteBuffer(string: "x"))
                    #expect(try await reader.read(1) == [UInt8(ascii: "x")])
                }
                let bytes = pattern(byteCount) { UInt8(truncatingIfNeeded: $0 >> 3) }
                async let sent: Void = {
                    try await writer.write(ByteBuffer(bytes: bytes))
                    writer.finish()
                }()
                let isSame = try await reader.read(byteCount + 1) == bytes
                try await sent
                #expect(isSame)
            }
            try expectRings(server)
        }
    }

    /// Answers, and closes at once after the last request.
    private final class Farewell: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer
        var count = 0

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            count += 1
            context.writeAndFlush(data, promise: nil)
            if count > warmUpCount { context.close(promise: nil) }
        }
    }

    @Test("what was flushed arrives before the end, and nothing reaches the next client at the same place")
    func farewell() async throws {
        try await EchoServer.with({ Farewell() }) { server in
            for number in 0..<200 {
                try await server.connect { reader, writer in
                    let text = [UInt8]("client \(number)".utf8)
                    for _ in 0...warmUpCount {
                        try await writer.write(ByteBuffer(bytes: text))
                        #expect(try await reader.read(text.count) == text)
                    }
                    #expect(try await reader.read(1) == [])
                }
            }
            try expectRings(server, 200)
        }
    }
}

/// Requests after which a connection uses the ring.
private let warmUpCount = 10

/// Like `(0..<count).map(byte)`, which takes many times as long in unoptimised code.
private func pattern(_ count: Int, _ byte: (Int) -> UInt8) -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: count) { buffer, index in
        guard let bytes = buffer.baseAddress else { return }
        while index < count {
            bytes[index] = byte(index)
            index += 1
        }
    }
}
