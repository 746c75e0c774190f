import Admission
import AsyncIO
import Leaderboards

/// Takes each transfer through its origin's queue, the address policy and its attempts, and enforces its timeouts.
///
/// Each origin has its own lookup and connection limit, so a slow one delays no other. libcurl's limit counts by IP
/// address, which tenants behind one CDN share.
/// Invariant: a transfer is either waiting in its origin's queue, or counted as running and has a `connectDeadline`.
final class TransferScheduler {
    private final class Origin {
        let server: WebAddress
        /// Unchecked. The first is the one that was tried last.
        var addresses: [IPAddress] = []
        var expiry: ContinuousClock.Instant
        /// Replaced with the addresses, because a resumed session skips the check of the certificate's chain and expiry.
        var sessions: SessionCache?
        var isResolving = false
        /// Pays for the running lookup, which may outlast its requests.
        var payer: String?
        var waiting: [Transfer] = []
        var runningCount = 0

        init(_ server: WebAddress, at now: ContinuousClock.Instant) {
            self.server = server
            expiry = now
        }

        func prefer(_ address: IPAddress?) {
            if let index = addresses.firstIndex(where: { $0 == address }) { addresses.swapAt(0, index) }
        }
    }

    /// Each lookup blocks a thread. Further origins wait.
    static let lookupCountMax = 256
    /// How long an unused origin remembers its working address.
    private static let retention = Duration.seconds(60)

    /// Starts a lookup that ends with `Command.resolved`, or returns false.
    var lookUp: (WebAddress) -> Bool = { _ in false }

    private let configuration: CurlHTTPClient.Configuration
    private var origins: [String: Origin] = [:]
    private var transfers: [ObjectIdentifier: (transfer: Transfer, origin: Origin)] = [:]
    /// The origins whose queues may be able to move.
    private var changed: [Origin] = []
    private var unresolved: [Origin] = []
    private var lookups = FairShare<String?>(capacity: lookupCountMax)
    private var now = ContinuousClock.now
    private var nextCheck = ContinuousClock.now

    init(_ configuration: CurlHTTPClient.Configuration) { self.configuration = configuration }

    var isIdle: Bool { transfers.isEmpty && lookups.total == 0 }

    /// Returns the latest time for the next step.
    func step(_ commands: [TransferLoop.Command], in pool: ConnectionPool, at now: ContinuousClock.Instant)
        -> ContinuousClock.Instant
    {
        self.now = now
        for command in commands { handle(command, in: pool) }
        admit(to: pool)
        pool.perform()
        while let transfer = pool.nextEnded() { concludeAttempt(of: transfer, in: pool) }
        if now >= nextCheck { sweep() }
        admit(to: pool)
        return nextCheck
    }

    private func handle(_ command: TransferLoop.Command, in pool: ConnectionPool) {
        switch command {
        case .start(let transfer):
            let origin = origins[transfer.server.origin] ?? Origin(transfer.server, at: now)
            origins[transfer.server.origin] = origin
            transfers[ObjectIdentifier(transfer)] = (transfer, origin)
            origin.waiting.append(transfer)
            changed.append(origin)
            checkTimeouts(of: transfer)
        case .resume(let transfer):
            if transfer.attempt?.resume() == false { concludeAttempt(of: transfer, in: pool) }
        case .cancel(let transfer):
            end(transfer, .cancelled)
        case .resolved(let name, let addresses):
            // An origin stays while it is resolving.
            guard let origin = origins[name] else { return }
            lookups.release(of: origin.payer)
            update(origin, with: addresses, in: pool)
        }
    }

    // MARK: Queues

    private func admit(to pool: ConnectionPool) {
        while let origin = changed.popLast() {
            if origin.waiting.isEmpty || origin.isResolving { continue }
            if now < origin.expiry {
                startWaiting(of: origin, in: pool)
            } else if let literal = IPAddress(origin.server.host) {
                update(origin, with: [literal], in: pool)
            } else {
                origin.isResolving = true
                unresolved.append(origin)
            }
        }
        for origin in exchange(&unresolved, with: []) {
            let admitted = origin.waiting.first { mayLookUp(for: $0.request.payer) }
            if admitted == nil, !origin.waiting.isEmpty {
                unresolved.append(origin)
            } else if let admitted, lookUp(origin.server) {
                origin.payer = admitted.request.payer
                lookups.charge(to: origin.payer)
            } else {
                origin.isResolving = false
                for transfer in origin.waiting { end(transfer, .outOfResources) }
            }
        }
    }

    private func mayLookUp(for payer: String?) -> Bool {
        payer == nil ? lookups.free > 0 : lookups.admits(for: payer)
    }

    private func update(_ origin: Origin, with addresses: [IPAddress], in pool: ConnectionPool) {
        let working = origin.addresses.first
        origin.addresses = addresses
        origin.prefer(working)
        if origin.server.isSecure { origin.sessions = SessionCache() }
        origin.expiry = now + configuration.addressLifetime
        origin.isResolving = false
        startWaiting(of: origin, in: pool)
    }

    private func startWaiting(of origin: Origin, in pool: ConnectionPool) {
        while origin.runningCount < configuration.connectionCountMax, !origin.waiting.isEmpty {
            let transfer = origin.waiting.removeFirst()
            origin.runningCount += 1
            transfer.connectDeadline = now + transfer.request.connectTimeout
            do {
                transfer.addresses = try transfer.request.policy.candidates(among: origin.addresses)
                startAttempt(of: transfer, in: pool)
            } catch {
                origin.expiry = now
                end(transfer, error)
            }
        }
    }

    // MARK: Attempts

    private func startAttempt(of transfer: Transfer, in pool: ConnectionPool) {
        let remaining: Duration = (transfer.connectDeadline ?? now) - now
        let share = max(remaining / transfer.addresses.count, min(transfer.request.connectTimeout, .seconds(1)))
        transfer.attempt = Attempt(transfer, to: transfer.addresses[0], connectTimeout: share, configuration)
        let sessions = origins[transfer.server.origin]?.sessions
        if transfer.attempt?.start(in: pool, resuming: sessions) != true { concludeAttempt(of: transfer, in: pool) }
    }

    private func concludeAttempt(of transfer: Transfer, in pool: ConnectionPool) {
        switch transfer.attempt?.outcome ?? .ended(.outOfResources) {
        case .ended(let failure):
            end(transfer, failure)
        case .stale:
            startAttempt(of: transfer, in: pool)
        case .notConnected where transfer.addresses.count > 1:
            transfer.addresses.removeFirst()
            origins[transfer.server.origin]?.prefer(transfer.addresses[0])
            startAttempt(of: transfer, in: pool)
        case .notConnected(let failure):
            // The host may have moved.
            origins[transfer.server.origin]?.expiry = now
            end(transfer, failure)
        }
    }

    private func end(_ transfer: Transfer, _ failure: OutgoingError?) {
        guard let origin = transfers.removeValue(forKey: ObjectIdentifier(transfer))?.origin else { return }
        if transfer.connectDeadline == nil {
            origin.waiting.removeAll { $0 === transfer }
        } else {
            origin.runningCount -= 1
            changed.append(origin)
        }
        transfer.attempt = nil
        transfer.buffer.end(failure)
    }

    private func checkTimeouts(of transfer: Transfer) {
        guard let next = transfer.checkTimeouts(at: now) else { return end(transfer, .timeout) }
        // A sweep visits every transfer, so close deadlines share one.
        nextCheck = min(nextCheck, max(next, now + .milliseconds(20)))
    }

    private func sweep() {
        nextCheck = now + Self.retention
        for (transfer, _) in transfers.values { checkTimeouts(of: transfer) }
        for (name, origin) in origins where now - origin.expiry > Self.retention {
            if origin.runningCount == 0, origin.waiting.isEmpty, !origin.isResolving { origins[name] = nil }
        }
    }
}
