import Admission
import AsyncIO
import CCurl
import Synchronization

/// A client's thread and its inbox.
///
/// It is `Sendable` because only that thread uses the scheduler, and `Inbox.hasThread` allows one thread at a time.
final class TransferLoop: @unchecked Sendable {
    enum Command {
        case start(Transfer)
        case resume(Transfer)
        case cancel(Transfer)
        case resolved(origin: String, [IPAddress])
    }

    private struct Inbox {
        var commands: [Command] = []
        var hasThread = false
        /// Set only while the thread sleeps, so a burst of commands costs one wake-up.
        var waker: CInt?
    }

    private let inbox = Mutex(Inbox())
    private let scheduler: TransferScheduler
    private let keepAlive: Duration

    init(_ configuration: CurlHTTPClient.Configuration) {
        scheduler = TransferScheduler(configuration)
        keepAlive = .seconds(configuration.keepAliveSeconds)
        scheduler.lookUp = { [unowned self] server in
            startThread(named: "http-resolver") { [self] in
                post(.resolved(origin: server.origin, configuration.resolve(server.host)))
            }
        }
    }

    /// Returns false if the thread can't be started. It keeps running while a transfer or a lookup does.
    @discardableResult
    func post(_ command: Command) -> Bool {
        inbox.withLock { inbox in
            if !inbox.hasThread { inbox.hasThread = startThread(named: "http-client") { self.run() } }
            guard inbox.hasThread else { return false }
            inbox.commands.append(command)
            if let waker = inbox.waker.take() { laurel_pool_wake(waker) }
            return true
        }
    }

    func wait(for event: ResponseBuffer.Event, of transfer: Transfer) async {
        await withTaskCancellationHandler {
            await transfer.buffer.wait(for: event)
        } onCancel: {
            cancel(transfer)
        }
    }

    func cancel(_ transfer: Transfer) {
        if transfer.buffer.end(.cancelled) { post(.cancel(transfer)) }
    }

    private func run() {
        var isNeeded = true
        while isNeeded {
            if let pool = ConnectionPool() {
                serve(pool)
            } else {
                for case .start(let transfer) in takeCommands() { transfer.buffer.end(.outOfResources) }
            }
            inbox.withLock { inbox in
                isNeeded = !inbox.commands.isEmpty
                inbox.hasThread = isNeeded
            }
        }
    }

    /// Returns once the pool has been idle for `keepAlive`. libcurl closes idle connections only when a request starts.
    private func serve(_ pool: ConnectionPool) {
        var lastBusy = ContinuousClock.now
        while true {
            let commands = takeCommands()
            let now = ContinuousClock.now
            if !commands.isEmpty || !scheduler.isIdle { lastBusy = now }
            if now - lastBusy >= keepAlive { return }
            let nextCheck = scheduler.step(commands, in: pool, at: now)
            let waker = pool.waker
            let maySleep = inbox.withLock { inbox in
                if inbox.commands.isEmpty { inbox.waker = waker }
                return inbox.commands.isEmpty
            }
            pool.wait(atMost: maySleep ? min(nextCheck, lastBusy + keepAlive) - .now : .zero)
        }
    }

    private func takeCommands() -> [Command] {
        inbox.withLock { inbox in
            inbox.waker = nil
            return exchange(&inbox.commands, with: [])
        }
    }
}
