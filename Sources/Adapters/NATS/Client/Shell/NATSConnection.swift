package import Logging
package import NIOCore
internal import NIOPosix
internal import Synchronization

/// A NATS client: carries out the decisions of `ClientCore` on one event loop.
///
/// Can be called from any thread; calls run on the event loop, in order. It reconnects until it is closed, and must be
/// closed.
package final class NATSConnection: Sendable {
    package let eventLoop: any EventLoop
    /// Confined to `eventLoop`.
    private let shell: NIOLoopBoundBox<ClientShell>
    private let lastRequest = Atomic<UInt64>(0)
    /// Subscription 1 is the inbox.
    private let lastSubscription = Atomic<UInt64>(1)

    package init(
        _ options: ClientOptions, on eventLoop: any EventLoop = MultiThreadedEventLoopGroup.singleton.next(),
        logger: Logger, notice: @escaping @Sendable (ClientNotice) -> Void = { _ in }
    ) {
        self.eventLoop = eventLoop
        shell = .makeBoxSendingValue(ClientShell(options, eventLoop, logger, notice), eventLoop: eventLoop)
        onLoop { $0.handle(.start) }
    }

    // MARK: Requests

    package func makeRequestID() -> RequestID {
        RequestID(number: lastRequest.add(1, ordering: .relaxed).newValue)
    }

    /// Sends a request. Calls `told` on the event loop: with parts, one end, and late replies if the request lingers.
    package func send(
        _ request: Request, as id: RequestID, told: @escaping @Sendable (RequestEvent) -> Void
    ) {
        onLoop { shell in
            shell.listeners[id] = told
            shell.handle(.send(id, request))
        }
    }

    /// Drops the request and its late replies.
    package func forget(_ id: RequestID) {
        onLoop { shell in
            shell.listeners[id] = nil
            shell.handle(.forget(id))
        }
    }

    /// Sends a request and waits for its outcome.
    package func request(_ request: Request) async -> RequestOutcome {
        var request = request
        request.lingers = false
        let id = makeRequestID()
        return await withCheckedContinuation { continuation in
            send(request, as: id) { event in
                if case .end(let outcome) = event { continuation.resume(returning: outcome) }
            }
        }
    }

    /// Sends a request that changes nothing again and again, and returns the first outcome of any copy.
    func request(_ request: Request, repeatingEvery interval: Duration) async -> RequestOutcome {
        let outcome = eventLoop.makePromise(of: RequestOutcome.self)
        let timer = eventLoop.scheduleRepeatedTask(initialDelay: .zero, delay: TimeAmount(interval)) { [self] _ in
            // A promise keeps its first value.
            send(request, as: makeRequestID()) { if case .end(let found) = $0 { outcome.succeed(found) } }
        }
        defer { timer.cancel() }
        return (try? await outcome.futureResult.get()) ?? .closed
    }

    /// Sends a request with many replies and waits for its outcome, or for `count` replies.
    package func requestMany(
        _ request: Request, upTo count: Int = .max
    ) async -> (parts: [Message], outcome: RequestOutcome) {
        var request = request
        request.replies = .many
        request.lingers = false
        let parts = NIOLoopBoundBox.makeBoxSendingValue([Message](), as: [Message].self, eventLoop: eventLoop)
        let id = makeRequestID()
        return await withCheckedContinuation { continuation in
            send(request, as: id) { event in
                switch event {
                case .part(let message):
                    parts.value.append(message)
                    guard parts.value.count == count else { return }
                    self.forget(id)
                    continuation.resume(returning: (parts.value, .reply(message)))
                case .end(let outcome): continuation.resume(returning: (parts.value, outcome))
                case .late: break
                }
            }
        }
    }

    /// Sends a message that expects no reply.
    package func publish(
        _ subject: String, headers: MessageHeaders = MessageHeaders(), payload: ByteBuffer
    ) async -> RequestOutcome {
        await request(Request(subject: subject, headers: headers, payload: payload, replies: .none))
    }

    // MARK: Subscriptions

    /// The messages of a subject from now on, until the sequence is released or the connection closed.
    package func subscribe(_ subject: String, queue: String? = nil) -> Subscription {
        let number = lastSubscription.add(1, ordering: .relaxed).newValue
        let id = SubscriptionID(number: number)
        let (stream, continuation) = AsyncStream.makeStream(of: Message.self, bufferingPolicy: .unbounded)
        continuation.onTermination = { [self] _ in
            onLoop { shell in
                shell.readers[id] = nil
                shell.handle(.unsubscribe(id))
            }
        }
        onLoop { shell in
            shell.readers[id] = continuation
            shell.handle(.subscribe(id, subject: subject, queue: queue))
        }
        return stream.map { [self] message in
            onLoop { $0.handle(.consumed(id, count: 1, byteCount: message.byteCount)) }
            return message
        }
    }

    /// The messages of a subscription. The client's options limit how many may be unread.
    package typealias Subscription = AsyncMapSequence<AsyncStream<Message>, Message>

    // MARK: State

    /// Waits for a connection that accepts requests and returns its server. Nil if the task is cancelled or the
    /// connection closed.
    package func ready() async -> (address: ServerAddress, info: ServerInfo)? {
        let (servers, waiter) = AsyncStream.makeStream(of: ClientShell.Server.self)
        onLoop { $0.whenReady(waiter) }
        return await servers.first { _ in true }
    }

    package func server() async -> (address: ServerAddress, info: ServerInfo)? {
        await ask { $0.core.server }
    }

    /// Requests without an outcome, and those that wait for late replies.
    package func requestCount() async -> Int {
        await ask { max($0.core.requestCount, $0.listeners.count) }
    }

    /// Switches to another server if `old` is still the current one. Requests under way end with `.lost`.
    package func move(from old: ServerAddress, to new: ServerAddress, because reason: String) {
        onLoop { $0.handle(.move(from: old, to: new, reason)) }
    }

    /// Closes the connection. Requests under way end with `.closed`.
    package func close() async {
        await ask { $0.close() }
    }

    /// Like `close`, without waiting.
    package func beginClosing() {
        onLoop { $0.close() }
    }

    // MARK: Helpers

    private func ask<Value: Sendable>(_ body: @escaping @Sendable (ClientShell) -> Value) async -> Value {
        await withCheckedContinuation { continuation in
            onLoop { continuation.resume(returning: body($0)) }
        }
    }

    private func onLoop(_ body: @escaping @Sendable (ClientShell) -> Void) {
        if eventLoop.inEventLoop {
            body(shell.value)
        } else {
            eventLoop.execute { body(self.shell.value) }
        }
    }
}
