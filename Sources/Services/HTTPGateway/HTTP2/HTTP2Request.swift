import Codecs
import HTTPServing
import HTTPTypes
import HummingbirdCore
import NIOCore
import UseCases

/// The request on one HTTP/2 stream. One that arrives whole goes to an `Exchange`, like a plain HTTP/1 request, and
/// needs no task. Uploads, documents and streamed responses get one.
///
/// The object is reused for the next request in its slot, unless a task has seen it.
/// Used on its event loop only, hence `@unchecked Sendable`.
final class HTTP2Request: ExchangeOwner, @unchecked Sendable {
    private enum Phase {
        case unused
        /// The body may be right behind the head.
        case gathering
        /// The gateway hasn't responded yet.
        case working
        /// A task writes the response's body.
        case streaming
        case answered
        /// The stream object belongs to another request now.
        case retired
    }

    private let stream: HTTP2Stream
    private let connection: HTTP2Handler
    private var phase = Phase.unused
    /// When gathering began, or the last output was written.
    private var since = NIODeadline.distantPast
    private var hasTask = false
    /// Nil unless the body is read or discarded while it arrives.
    private var body: HTTP2Body?
    /// The task's write, until its bytes are sent.
    private var written: EventLoopPromise<Void>?
    /// Of a live board, whose task would otherwise notice the stream's end only at its next write.
    private var watcher: Watcher?

    /// Many clients send head and body in separate packets. A request that takes longer or is larger starts without
    /// its body, so that it can be refused early.
    private static let gathering = TimeAmount.milliseconds(50)
    private static let gatheredByteCountMax = 16 << 10

    init(_ stream: HTTP2Stream, on connection: HTTP2Handler) {
        self.stream = stream
        self.connection = connection
    }

    var isOpen: Bool { phase != .unused && phase != .retired }

    /// Acts on a change of the stream.
    func proceed() {
        if stream.isClosed { return end() }
        if phase == .unused || phase == .gathering { return gather() }
        if body?.proceed(isAnswered: phase == .answered) == false { reset() }
        if !stream.hasOutput { written.take()?.succeed() }
    }

    /// Returns the next deadline.
    func checkDeadlines(at now: NIODeadline) -> NIODeadline {
        guard isOpen, !stream.isClosed else { return .distantFuture }
        if phase == .gathering {
            guard now >= since + Self.gathering else { return since + Self.gathering }
            startTask()
        }
        var next = body?.checkDeadlines(at: now) ?? .distantFuture
        let limits = connection.clients.limits
        if stream.hasOutput || phase == .answered && stream.isInputComplete {
            next = min(next, since + limits.idleTimeout)
        }
        if phase == .answered, body?.hasFailed == true { next = min(next, since + limits.farewell) }
        if now < next { return next }
        reset()
        return .distantFuture
    }

    private func reset() {
        // A client may keep a complete response, and only stop sending (RFC 9113, 8.1).
        connection.session.reset(stream, phase == .answered && !stream.hasOutput ? .noError : .cancel)
    }

    private func end() {
        body.take()?.close()
        written.take()?.fail(ChannelError.ioOnClosedChannel)
        watcher.take()?.leave()
        // The slot stays in use, so resetting streams doesn't let a client start unlimited work.
        if phase == .working { return }
        phase = hasTask ? .retired : .unused
        connection.release(stream, isReusable: !hasTask)
    }

    // MARK: Starting

    private func gather() {
        if stream.isHeadTooLarge { return refuseHead() }
        if stream.isInputComplete { return startWhole() }
        if phase == .unused, stream.fields.expectsContinue {
            connection.session.inform(stream, .continue)
            return startTask()
        }
        if stream.input.readableBytes >= Self.gatheredByteCountMax { return startTask() }
        guard phase == .unused else { return }
        (phase, since) = (.gathering, connection.eventLoop.now)
        connection.wake(at: since + Self.gathering)
    }

    private func refuseHead() {
        // Discards what the client still sends.
        body = HTTP2Body(stream, on: connection)
        let response = connection.clients.responder.gateway.refusalOfLargeHead()
        send(stream.fields.isHEAD ? response.withoutBody : response, tag: 0)
    }

    private func startWhole() {
        let exchange = connection.exchanges.take()
        guard exchange.request.take(stream.fields), exchange.request.isAnsweredWhole else {
            connection.exchanges.give(exchange)
            return startTask()
        }
        phase = .working
        stream.input.withUnsafeReadableBytes { exchange.request.appendBody($0) }
        exchange.start(from: connection.client, for: self)
    }

    private func startTask() {
        let body = HTTP2Body(stream, on: connection)
        (phase, hasTask, self.body) = (.working, true, body)
        let request = Request(stream.fields, body: RequestBody(asyncSequence: body))
        connection.clients.startTask { [connection] in
            let response = try? await connection.clients.response(to: request, connection.client)
            connection.eventLoop.execute { self.send(response ?? Response(status: .badRequest), tag: 0) }
        }
    }

    // MARK: Responding

    func send(_ reply: Reply, tag: Int) {
        let status: StaticString = reply.isOverload ? "503" : "200"
        connection.head.write(":status", status.bytes)
        reply.writeFields(to: &connection.head)
        connection.respond(on: stream, body: reply.body, isComplete: true)
        wrote(isLast: true)
    }

    func send(_ response: Response, tag: Int) {
        connection.head.append(":status", String(response.status.code))
        for field in response.allHeaders { connection.head.append(field.name.rawName, field.value) }
        switch response.body {
        case .complete(let bytes):
            bytes.withUnsafeReadableBytes { connection.respond(on: stream, body: $0, isComplete: true) }
            wrote(isLast: true)
        case .stream(let write): startStreaming(write)
        case .live(let events):
            watcher = events.watcher
            startStreaming { try await events.write(to: &$0) }
        }
    }

    private func startStreaming(
        _ write: @escaping @concurrent @Sendable (inout any ResponseBodyWriter) async throws -> Void
    ) {
        hasTask = true
        connection.respond(on: stream, body: UnsafeRawBufferPointer(start: nil, count: 0), isComplete: false)
        wrote(isLast: false)
        guard phase == .streaming else { return }
        connection.clients.startTask {
            var writer: any ResponseBodyWriter = Writer(request: self)
            try? await write(&writer)
            self.connection.eventLoop.execute {
                // The client must not take a partial body for the whole.
                if self.phase == .streaming { self.reset() }
                self.connection.sendSoon()
            }
        }
    }

    private func write(_ bytes: ByteBuffer, isLast: Bool) -> EventLoopFuture<Void> {
        guard phase == .streaming, written == nil else {
            return connection.eventLoop.makeFailedFuture(ChannelError.ioOnClosedChannel)
        }
        let promise = connection.eventLoop.makePromise(of: Void.self)
        written = promise
        connection.session.write(bytes, on: stream, isLast: isLast)
        wrote(isLast: isLast)
        return promise.futureResult
    }

    private func wrote(isLast: Bool) {
        (phase, since) = (isLast ? .answered : .streaming, connection.eventLoop.now)
        if isLast, body?.hasFailed == true { connection.wake(at: since + connection.clients.limits.farewell) }
        proceed()
        connection.sendSoon()
    }

    private struct Writer: ResponseBodyWriter {
        let request: HTTP2Request

        @concurrent func write(_ bytes: ByteBuffer) async throws { try await write(bytes, isLast: false) }

        @concurrent func finish(_ trailers: HTTPFields?) async throws { try await write(ByteBuffer(), isLast: true) }

        private func write(_ bytes: ByteBuffer, isLast: Bool) async throws {
            try await request.connection.eventLoop.flatSubmit { request.write(bytes, isLast: isLast) }.get()
        }
    }
}
