import Formats
import HTTPServing
import Leaderboards
import NIOCore
import NodeCalls

/// The idle exchanges of one event loop. The last one returned is taken first, while its memory is still in the cache.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
final class ExchangePool: @unchecked Sendable {
    typealias GeneralPath = @Sendable (Request, GatewayContext) async throws -> Response

    static let idleCountMax = 256

    var plainReply = PlainReply()
    var boards = KnownBoards()
    /// Exchanges that were taken and not given back.
    private(set) var busyCount = 0
    private let responder: PublicResponder
    private let general: GeneralPath
    private let actor: LoopActor
    private var idle: [Exchange] = []
    private var dateSecond = Int64.min
    private var dateBytes = ByteStore()

    /// - Parameter general: replaces the responder's general path
    init(_ responder: PublicResponder, on eventLoop: any EventLoop, general: GeneralPath? = nil) {
        self.responder = responder
        self.general = general ?? { try await responder.respond(to: $0, $1) }
        actor = LoopActor(eventLoop)
    }

    var isSecure: Bool { responder.configuration.listener.certificate != nil }
    var eventLoop: any EventLoop { actor.eventLoop }

    /// An exchange with an empty request.
    func take() -> Exchange {
        let exchange = idle.popLast() ?? Exchange(responder, general, on: actor)
        exchange.pool = self
        busyCount += 1
        return exchange
    }

    /// Takes back an exchange that wasn't started. One that was started returns by itself.
    func give(_ exchange: Exchange) {
        exchange.reset()
        busyCount -= 1
        if idle.count < Self.idleCountMax { idle.append(exchange) }
    }

    /// The value of the header `Date`, valid until the next call.
    var date: UnsafeRawBufferPointer {
        let now = SystemClock().now()
        if now.milliseconds / 1000 != dateSecond {
            dateSecond = now.milliseconds / 1000
            var date = HTTPDate()
            dateBytes.removeAll(keepingAtMost: .max)
            dateBytes.append(text: date.text(at: now))
        }
        return dateBytes.bytes
    }
}

/// Runs tasks on an event loop. A shard on the same event loop is then called without anything being scheduled.
actor LoopActor {
    nonisolated let eventLoop: any EventLoop
    nonisolated var unownedExecutor: UnownedSerialExecutor { eventLoop.executor.asUnownedSerialExecutor() }

    init(_ eventLoop: any EventLoop) { self.eventLoop = eventLoop }

    /// Starts `work` immediately, and calls `finish` on the event loop. Precondition: the caller is on the event loop.
    nonisolated func run<Value: Sendable>(
        _ work: @escaping @Sendable () async throws -> Value,
        then finish: @escaping @Sendable (Result<Value, any Error>) -> Void
    ) {
        assumeIsolated { $0.start(work, finish) }
    }

    private func start<Value: Sendable>(
        _ work: @escaping @Sendable () async throws -> Value,
        _ finish: @escaping @Sendable (Result<Value, any Error>) -> Void
    ) {
        Task.immediate { await self.wait(for: work, finish) }
    }

    private func wait<Value: Sendable>(
        for work: @Sendable () async throws -> Value, _ finish: @Sendable (Result<Value, any Error>) -> Void
    ) async {
        do { finish(.success(try await work())) } catch { finish(.failure(error)) }
    }
}
