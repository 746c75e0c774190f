import Codecs
import HTTPServing
import NIOCore

/// The body of an HTTP/2 request, read by a task while it arrives. The client's window opens only as the task reads.
/// It has the limits that `SlowClientGuard` applies to HTTP/1.
///
/// The iterator moves to the event loop, where everything else is used, hence `@unchecked Sendable`.
final class HTTP2Body: AsyncSequence, AsyncIteratorProtocol, @unchecked Sendable {
    private let stream: HTTP2Stream
    private let connection: HTTP2Handler
    private var reader: EventLoopPromise<ByteBuffer?>?
    /// Once it is set, the reader never touches the stream again.
    private var failure: (any Error)?
    private var pace = BodyPace()
    private var windowEnd = NIODeadline.distantFuture
    private var lastProgress: NIODeadline
    private var leftoverByteCount = 0

    private var limits: ClientLimits { connection.clients.limits }
    var hasFailed: Bool { failure != nil }

    init(_ stream: HTTP2Stream, on connection: HTTP2Handler) {
        self.stream = stream
        self.connection = connection
        lastProgress = connection.eventLoop.now
        guard !stream.isInputComplete, limits.bodyBytesPerSecondMin > 0 else { return }
        beginWindow(at: lastProgress)
        pace.pause(at: lastProgress)
        connection.wake(at: windowEnd)
    }

    func makeAsyncIterator() -> HTTP2Body { self }

    @concurrent func next() async throws -> ByteBuffer? {
        try await withTaskCancellationHandler {
            try await connection.eventLoop.flatSubmit { self.read() }.get()
        } onCancel: {
            connection.eventLoop.execute { self.fail(CancellationError()) }
        }
    }

    private func read() -> EventLoopFuture<ByteBuffer?> {
        if let failure { return connection.eventLoop.makeFailedFuture(failure) }
        let promise = reader ?? connection.eventLoop.makePromise()
        reader = promise
        pace.resume(at: connection.eventLoop.now)
        deliver()
        connection.sendSoon()
        return promise.futureResult
    }

    /// Passes on what has arrived, or discards it after the response. False if too much was discarded.
    func proceed(isAnswered: Bool) -> Bool {
        deliver()
        guard isAnswered else { return true }
        pace.resume(at: connection.eventLoop.now)
        leftoverByteCount += take()?.readableBytes ?? 0
        return leftoverByteCount <= limits.leftoverByteCountMax
    }

    /// Fails a body that is too slow. Returns the next deadline, which is in the past if the stream must be reset.
    func checkDeadlines(at now: NIODeadline) -> NIODeadline {
        if stream.isInputComplete || hasFailed { return .distantFuture }
        if now >= windowEnd {
            let rate = limits.bodyBytesPerSecondMin
            if pace.isTooSlow(at: now, bytesPerSecond: rate, over: limits.bodyWindow) {
                fail(SlowBody(limits))
            }
            beginWindow(at: now)
        }
        return Swift.min(windowEnd, lastProgress + limits.idleTimeout)
    }

    func close() { fail(ChannelError.ioOnClosedChannel) }

    private func deliver() {
        guard reader != nil, stream.input.readableBytes > 0 || stream.isInputComplete else { return }
        pace.pause(at: connection.eventLoop.now)
        let bytes = take()
        reader.take()?.succeed(bytes)
    }

    private func take() -> ByteBuffer? {
        guard stream.input.readableBytes > 0 else { return nil }
        pace.count(stream.input.readableBytes)
        lastProgress = connection.eventLoop.now
        return connection.session.takeInput(of: stream)
    }

    private func beginWindow(at now: NIODeadline) {
        pace.begin(at: now)
        windowEnd = now + limits.bodyWindow
    }

    private func fail(_ error: any Error) {
        failure = failure ?? error
        reader.take()?.fail(error)
    }
}
