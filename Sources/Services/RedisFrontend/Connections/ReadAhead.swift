internal import ControlPlane
internal import Leaderboards
internal import NIOCore
internal import Tenancy

/// Buffers a client's commands while it doesn't read its replies.
///
/// Clients such as redis-py send a whole pipeline before they read, so both sides would otherwise wait for each other. A
/// connection gets this handler when its replies first back up.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class ReadAhead: ChannelDuplexHandler, @unchecked Sendable {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = ByteBuffer

    private static let chunkByteCount = 1 << 16

    private let reservation: BufferReservation
    private let onProgress: () -> Void
    private var context: ChannelHandlerContext?
    private var chunks = CircularBuffer<ByteBuffer>()
    /// The client has closed its side, and the connection learns that after the last chunk.
    private var isEndPending = false
    private var isDeliveryScheduled = false
    private var isRetryScheduled = false

    init(_ reservation: BufferReservation, onProgress: @escaping () -> Void) {
        self.reservation = reservation
        self.onProgress = onProgress
    }

    var isEmpty: Bool { chunks.isEmpty && !isEndPending }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        readIfStalled()
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        chunks.removeAll()
        reservation.resize(to: 0)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if isEmpty, context.channel.isWritable { return context.fireChannelRead(data) }
        var bytes = Self.unwrapInboundIn(data)
        while bytes.readableBytes > 0 {
            if chunks.last?.writableBytes ?? 0 == 0 {
                chunks.append(context.channel.allocator.buffer(capacity: Self.chunkByteCount))
                onProgress()
            }
            var chunk = chunks.removeLast()
            chunk.writeImmutableBuffer(bytes.readSlice(length: min(bytes.readableBytes, chunk.writableBytes))!)
            chunks.append(chunk)
        }
        reservation.resize(to: chunks.count * Self.chunkByteCount)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        context.fireChannelReadComplete()
        readIfStalled()
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        context.fireChannelWritabilityChanged()
        if context.channel.isWritable { context.channel.read() } else { readIfStalled() }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard case ChannelEvent.inputClosed = event, !isEmpty || !context.channel.isWritable else {
            return context.fireUserInboundEventTriggered(event)
        }
        isEndPending = true
    }

    func read(context: ChannelHandlerContext) {
        if isEmpty { return context.read() }
        if exchange(&isDeliveryScheduled, with: true) { return }
        // A task that is due at once would run before the event loop has served its other sockets.
        context.eventLoop.scheduleTask(in: .microseconds(50)) { self.deliver() }
    }

    private func deliver() {
        isDeliveryScheduled = false
        guard let context, context.channel.isWritable else { return }
        if let chunk = chunks.popFirst() {
            reservation.resize(to: chunks.count * Self.chunkByteCount)
            context.fireChannelRead(Self.wrapInboundOut(chunk))
            context.fireChannelReadComplete()
            context.channel.read()
        } else if exchange(&isEndPending, with: false) {
            context.fireUserInboundEventTriggered(ChannelEvent.inputClosed)
        }
    }

    private func readIfStalled() {
        guard let context, !context.channel.isWritable, !isEndPending, !isRetryScheduled else { return }
        if reservation.mayGrow { return context.read() }
        isRetryScheduled = true
        context.eventLoop.scheduleTask(in: .milliseconds(100)) {
            self.isRetryScheduled = false
            self.readIfStalled()
        }
    }
}

extension RedisConnection {
    func startReadingAhead(_ context: ChannelHandlerContext) {
        guard readAhead == nil, let tenant = session.caller?.tenant else { return }
        let handler = ReadAhead(.init(of: tenant, in: shared.configuration.buffers)) { [weak self] in
            self?.progressTimeout.noteProgress()
        }
        readAhead = handler
        // Fails only if the channel is closed.
        try? context.pipeline.syncOperations.addHandler(handler, position: .before(self))
    }
}
