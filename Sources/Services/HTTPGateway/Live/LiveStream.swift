import HTTPServing
import HTTPTypes
import HummingbirdCore
import NIOCore
import NodeCalls
import ServiceLifecycle
import Tenancy
import UseCases

/// The events of one connection that watches boards. The connection counts until this is given up.
final class LiveStream: Sendable {
    let watcher: Watcher
    private let boards: LiveBoards
    private let slots: [LimitSlot]

    init(_ watcher: Watcher, of boards: LiveBoards, slots: [LimitSlot]) {
        self.watcher = watcher
        self.boards = boards
        self.slots = slots
    }

    deinit { boards.remove(watcher) }

    /// The node stops.
    func leaveSoon() { watcher.leave(within: boards.farewell) }

    /// Writes the events to a client behind TLS, in a task.
    @concurrent
    func write(to output: inout any ResponseBodyWriter) async throws {
        let (signals, signal) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        watcher.follow { signal.yield() }
        try await withGracefulShutdownHandler {
            for await _ in signals {
                let (bytes, isLast) = watcher.take(at: .now())
                if let bytes { try await output.write(bytes) }
                if isLast { break }
            }
        } onGracefulShutdown: {
            self.leaveSoon()
        }
        try await output.finish(nil)
    }
}

/// Sends the events of a stream on a connection in cleartext, without a task. Used on its event loop only.
final class LiveSender {
    private let stream: LiveStream
    private let context: ChannelHandlerContext
    private var isSending = false
    private var sendingSince = NIODeadline.uptimeNanoseconds(0)

    /// How long a client may read nothing.
    private static let patience = TimeAmount.seconds(60)
    /// The kernel would keep megabytes for a client that doesn't read.
    private static let kernelByteCount = 32 << 10

    init(_ stream: LiveStream, _ context: ChannelHandlerContext) {
        self.stream = stream
        self.context = context
    }

    func begin() {
        context.channel.setOption(.socketOption(.so_sndbuf), value: Self.kernelByteCount).whenFailure { _ in }
        let eventLoop = context.eventLoop
        let bound = NIOLoopBound(Weak(sender: self), eventLoop: eventLoop)
        stream.watcher.follow { Courier.send(to: eventLoop) { bound.value.sender?.send() } }
    }

    private struct Weak {
        weak var sender: LiveSender?

    }

    private func send() {
        if isSending {
            if .now() - sendingSince > Self.patience { context.close(promise: nil) }
            return
        }
        let now = NIODeadline.now()
        let (bytes, isLast) = stream.watcher.take(at: now)
        if isLast { context.resetOnClose(false) }
        guard let bytes else {
            if isLast { context.close(promise: nil) }
            return
        }
        (isSending, sendingSince) = (true, now)
        let written = context.eventLoop.makePromise(of: Void.self)
        written.futureResult.assumeIsolated().whenComplete { _ in
            self.isSending = false
            // Whatever came in the meantime.
            if isLast { self.context.close(promise: nil) } else { self.send() }
        }
        context.writeAndFlush(NIOAny(IOData.byteBuffer(bytes)), promise: written)
    }

    func leaveSoon() { stream.leaveSoon() }
}
