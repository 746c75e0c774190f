internal import AsyncIO
internal import Glibc
internal import NIOCore

/// Receives through the ring of its event loop, and sends short answers through it. First in a connection's pipeline.
///
/// NIO does everything else: long answers, those that the socket doesn't take at once, and reading what is left after the
/// client has closed its side.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class RingConnection: ChannelDuplexHandler, DirectSocket, @unchecked Sendable {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundIn = IOData
    typealias OutboundOut = IOData

    private let ring: SocketRing
    private let connectionCountMin: Int
    private var context: ChannelHandlerContext?
    private var reader: (any DirectReader)?
    /// Nil until the connection uses the ring.
    private(set) var place: Place?
    /// How often NIO has read.
    private var readCount = 0

    private var isReadWanted = false
    /// There is something that wasn't received.
    private var isReadable = false
    /// The ring is going to receive, and hasn't delivered yet.
    private var isReceiving = false
    /// The client sends nothing more, or there was an error. NIO notices both.
    private var isInputOver = false
    /// How much to receive at once.
    private(set) var receivedByteCountMax = 2 << 10
    /// What was received and not delivered: a part of the ring's input.
    private var input = 0..<0
    /// Memory for short input. Handlers may keep it until they have answered, so connections don't share it.
    private var shortInput: ByteBuffer?

    /// What was written and not flushed.
    private var written: (bytes: ByteBuffer, promise: EventLoopPromise<Void>?)?
    /// What the ring is sending: a part of its output.
    private var sending: Range<Int>?
    private var sendingPromise: EventLoopPromise<Void>?
    private var rest: ByteBuffer?
    /// NIO has something to send, and must get all that follows.
    private var isNIOSending = false

    /// Joining the ring costs more than a request or two. With TLS, one request takes up to six reads.
    private var readCountMin: Int { reader == nil ? 8 : 3 }
    /// Longer answers are sent from where they are.
    private static let copiedByteCountMax = 16 << 10
    private static let receivedByteCountMaxMax = 128 << 10
    /// Multiplied by thousands of connections.
    private static let shortByteCountMax = 2 << 10

    init(_ ring: SocketRing, connectionCountMin: Int) {
        self.ring = ring
        self.connectionCountMin = connectionCountMin
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        ring.connectionCount += 1
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        ring.connectionCount -= 1
        leave()
        self.context = nil
        reader = nil
    }

    func triggerUserOutboundEvent(context: ChannelHandlerContext, event: Any, promise: EventLoopPromise<Void>?) {
        guard let request = event as? DirectSocketRequest else {
            return context.triggerUserOutboundEvent(event, promise: promise)
        }
        reader = request.reader
        request.reader.use(self)
        promise?.succeed()
    }

    func channelInactive(context: ChannelHandlerContext) {
        leave()
        context.fireChannelInactive()
    }

    private func join(_ context: ChannelHandlerContext) -> Bool {
        guard readCount >= readCountMin, ring.connectionCount >= connectionCountMin, !isInputOver else {
            return false
        }
        let added = try? context.pipeline.syncOperations.withUnsafeTransportIfAvailable(of: NIOBSDSocket.Handle.self) {
            ring.add(self, descriptor: $0)
        }
        place = added ?? nil
        if place == nil { readCount = .min }
        // NIO may have earlier output. The next flush finds out.
        isNIOSending = place != nil
        return place != nil
    }

    func leave() {
        guard let place else { return }
        self.place = nil
        isInputOver = true
        ring.remove(place)
        written?.promise?.fail(ChannelError.ioOnClosedChannel)
        sendingPromise?.fail(ChannelError.ioOnClosedChannel)
        (sending, rest, written, sendingPromise) = (nil, nil, nil, nil)
    }

    // MARK: Receiving

    func read(context: ChannelHandlerContext) {
        guard place != nil || join(context) else { return context.read() }
        isReadWanted = true
        receiveIfReady()
    }

    private func receiveIfReady() {
        guard isReadWanted, isReadable, !isReceiving, !isInputOver else { return }
        isReceiving = true
        ring.receive(from: self)
    }

    /// - Parameter isWatched: false if the ring must be asked to watch the socket again
    func becameReadable(isWatched: Bool, error: Bool) {
        if error { isInputOver = true }
        isReadable = true
        if !isWatched, !isInputOver, let place { ring.watch(place) }
        receiveIfReady()
    }

    func beginReceiving(at start: Int) {
        input = start..<start
        // What arrives from now on is announced again.
        isReadable = false
    }

    func received(_ count: Int, error: CInt) {
        if count == 0 { isInputOver = isInputOver || error != -EAGAIN }
        guard count > 0 else { return }
        input = input.lowerBound..<input.lowerBound + count
        if count == receivedByteCountMax {
            // There may be more, which isn't announced.
            isReadable = true
            receivedByteCountMax = min(2 * receivedByteCountMax, Self.receivedByteCountMaxMax)
        } else if count < receivedByteCountMax / 8 {
            receivedByteCountMax = max(receivedByteCountMax / 2, 2 << 10)
        }
    }

    /// Passes on what has arrived, as NIO does after a read.
    func deliver(from received: UnsafeRawBufferPointer) {
        isReceiving = false
        let bytes = unsafe UnsafeRawBufferPointer(rebasing: received[input])
        if unsafe input.isEmpty || reader?.take(bytes) == true { return receiveIfReady() }
        if let context { unsafe passOn(bytes, context) }
    }

    private func passOn(_ received: UnsafeRawBufferPointer, _ context: ChannelHandlerContext) {
        isReadWanted = false
        let isShort = input.count <= Self.shortByteCountMax
        var bytes = (isShort ? shortInput.take() : ring.takeBuffer()) ?? ByteBuffer()
        bytes.clear()
        unsafe bytes.writeBytes(received)
        context.fireChannelRead(Self.wrapInboundOut(bytes))
        if isShort { shortInput = bytes } else { ring.reuse(&bytes) }
        context.fireChannelReadComplete()
        if !isReadWanted, self.context != nil { context.channel.read() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        readCount += 1
        // The ring continues with reads of this size. Each piece of a split pipeline would wait for its own sync.
        let count = min(2 * Self.unwrapInboundIn(data).readableBytes, Self.receivedByteCountMaxMax)
        if place == nil { receivedByteCountMax = max(receivedByteCountMax, count) }
        context.fireChannelRead(data)
    }

    // MARK: Sending

    func send(_ bytes: UnsafeRawBufferPointer) -> Bool {
        guard case .none = written, !hasRest, sending == nil, 1...Self.copiedByteCountMax ~= bytes.count else {
            return false
        }
        return unsafe beginSending(bytes)
    }

    private func beginSending(_ bytes: UnsafeRawBufferPointer) -> Bool {
        guard !isNIOSending, let place, let start = unsafe ring.send(bytes, place) else { return false }
        sending = start..<start + bytes.count
        return true
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if place != nil, written == nil, !isNIOSending, case .byteBuffer(let bytes) = Self.unwrapOutboundIn(data),
            bytes.readableBytes > 0, bytes.readableBytes <= Self.copiedByteCountMax
        {
            written = (bytes, promise)
            return
        }
        passOnOutput(context)
        context.write(data, promise: promise)
    }

    func flush(context: ChannelHandlerContext) {
        guard let (bytes, promise) = written, place != nil else { return flushByNIO(context) }
        finishSending()
        guard unsafe bytes.withUnsafeReadableBytes({ unsafe beginSending($0) }) else {
            passOnOutput(context)
            return flushByNIO(context)
        }
        written = nil
        sendingPromise = promise
    }

    private func flushByNIO(_ context: ChannelHandlerContext) {
        context.flush()
        guard isNIOSending else { return }
        let waiting = try? context.channel.syncOptions?.getOption(.bufferedWritableBytes)
        isNIOSending = waiting != 0
    }

    /// NIO gets everything that must be sent before what it gets next.
    private func passOnOutput(_ context: ChannelHandlerContext) {
        guard place != nil else { return }
        finishSending()
        isNIOSending = true
        guard let (bytes, promise) = written else { return }
        written = nil
        context.write(wrapOutboundOut(.byteBuffer(bytes)), promise: promise)
    }

    private func finishSending() {
        if sending != nil { ring.finishSending() }
        sendRest()
    }

    /// Takes the result of sending: how much the socket took of a part of the ring's output.
    func sent(_ count: Int, of output: UnsafeRawBufferPointer) {
        guard let sending else { return }
        self.sending = nil
        if count == sending.count, sendingPromise == nil { return }
        unsafe rest = ByteBuffer(bytes: output[(sending.lowerBound + count)..<sending.upperBound])
        isNIOSending = isNIOSending || count < sending.count
    }

    var hasRest: Bool { if case .some = rest { true } else { false } }

    /// Gives NIO what the socket didn't take. NIO finds out whether it's full or broken.
    func sendRest() {
        guard let rest, let context else { return }
        let promise = sendingPromise
        (self.rest, sendingPromise) = (nil, nil)
        if rest.readableBytes == 0 { return promise?.succeed() ?? () }
        context.write(wrapOutboundOut(.byteBuffer(rest)), promise: promise)
        flushByNIO(context)
    }

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        // What was flushed is sent.
        finishSending()
        context.close(mode: mode, promise: promise)
    }
}
