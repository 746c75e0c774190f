package import ControlPlane
import Cryptography
import EventHistories
import Leaderboards
package import Logging
package import NodeCalls
import Telemetry

/// Queues mail in the control database, and delivers it from there at least once.
///
/// Every node delivers, and a lease keeps two from taking the same message. Messages are sealed, because their links
/// give access to accounts: a nonce, then the encrypted recipient, a line feed and the message.
package struct MailOutbox: Mailer {
    /// For links, and again for other mail.
    private static let waitingMax = 10_000
    /// What each payer may have waiting even if the outbox is full.
    private static let reservedCount = 10
    private static let attemptTimeout = Duration.seconds(30)
    private static let lease = Duration.seconds(180)
    private static let lifetime = Duration.seconds(86_400)
    private static let idempotencyWindow = Duration.seconds(40 * 86_400)
    /// For messages that another node has left behind.
    private static let pollInterval = Duration.seconds(10)

    private static let server = "the mail server"

    private let queue: any MailQueue
    private let transport: any MailTransport
    private let sender: Mailbox
    private let sealingKeys: [SealingKey]
    private let idKey: [UInt8]
    private let clock: any NodeClock
    private let logger: Logger
    private let wakeup = Wakeup()

    /// - Parameter pepper: the same on all nodes
    package init(
        _ queue: any MailQueue, transport: any MailTransport, sender: Mailbox, pepper: KeyPepper, clock: any NodeClock,
        logger: Logger
    ) {
        self.queue = queue
        self.transport = transport
        self.sender = sender
        sealingKeys = pepper.storedDigests(of: "mail").map {
            SealingKey(HMAC.code(of: "seal".utf8, key: $0.bytes).bytes)!
        }
        // With other IDs, a warning that was already mailed would be sent again.
        idKey = HMAC.code(of: "id".utf8, key: pepper.original.digest(of: "mail").bytes).bytes
        self.clock = clock
        self.logger = logger
    }

    package func send(_ mail: Mail) async throws {
        guard Mail.isAddress(mail.recipient) else {
            return logger.warning("mail to \(mail.recipient.debugDescription) is dropped: the address isn't supported")
        }
        let (now, nonce) = (clock.now(), (0..<SealingKey.nonceByteCount).map { _ in UInt8.random(in: 0...255) })
        let identity = "\(mail.recipient.lowercased())\n\(mail.idempotencyKey ?? base64(nonce))"
        let id = digest(of: identity)
        let content = "\(mail.recipient)\n\(mail.message(from: sender, id: id, at: now))"
        let sealed = nonce + sealingKeys[0].seal(Array(content.utf8), nonce: nonce, label: Array(id.utf8))
        var queued = QueuedMail(id: id, sealed: sealed, queuedAt: now)
        (queued.payer, queued.isLink) = (mail.payer ?? digest(of: mail.recipient.lowercased()), mail.isLink)
        let isQueued = try await queue.addMail(queued) { own, all in
            own < Self.reservedCount || FairShare<String>.admits(held: own, free: Self.waitingMax - all)
        }
        guard isQueued else { throw ControlError.unavailable("too many messages are waiting for the mail server") }
        wakeup.signal()
    }

    package func job(when mayDeliver: @escaping @Sendable () async -> Bool) -> PeriodicJob<Duration> {
        PeriodicJob("mail delivery", every: .milliseconds(100), state: .zero, clock: clock, logger: logger) {
            $0 = try await deliverDue(when: mayDeliver)
        }
        .resting(until: wakeup) { $0 }
    }

    private func digest(of text: String) -> String {
        Array(HMAC.code(of: text.utf8, key: idKey).bytes.prefix(16)).hexadecimal
    }

    /// Returns how long to wait before looking again.
    private func deliverDue(when mayDeliver: () async -> Bool) async throws -> Duration {
        var payer = ""
        while !Task.isCancelled, let due = try await queue.nextMailDue() {
            let now = clock.now()
            if due > now { return min(Self.pollInterval, .milliseconds(due.milliseconds - now.milliseconds)) }
            guard await mayDeliver() else { return .seconds(1) }
            guard let mail = try await queue.leaseMail(after: payer, at: now, until: now.advanced(by: Self.lease))
            else { continue }
            payer = mail.payer
            if let delay = await attempt(mail) {
                try await queue.postponeMail(mail.id, until: clock.now().advanced(by: delay))
            } else {
                try await queue.finishMail(mail.id, forgettingBefore: now.advanced(by: .zero - Self.idempotencyWindow))
            }
        }
        return Self.pollInterval
    }

    /// Returns the delay before a retry, or nil if the message was delivered or dropped.
    private func attempt(_ mail: QueuedMail) async -> Duration? {
        guard let (recipient, message) = open(mail) else {
            logger.warning("mail \(mail.id) is dropped: it was sealed with another pepper")
            return nil
        }
        guard clock.now() < mail.queuedAt.advanced(by: Self.lifetime) else {
            logger.warning("mail to \(recipient) is dropped: it couldn't be delivered within a day")
            return nil
        }
        do {
            try await transport.deliver(message, to: recipient, timeout: Self.attemptTimeout)
            RaisedFaults.clear(Self.server)
            return nil
        } catch {
            let fate = error.isPermanent ? "is dropped" : "failed and will be retried"
            logger.warning("mail to \(recipient) \(fate): \(error)")
            // Greylisting passes within minutes.
            if !error.isPermanent, clock.now() > mail.queuedAt.advanced(by: .seconds(600)) {
                let fault = Fault(
                    .mail, "Mail has been waiting for over ten minutes: \(error).",
                    advice: "Check the mail server, and the settings smtp, smtp-user and mail-from.")
                logger.raise(fault, of: Self.server, for: .seconds(1200))
            }
            return error.isPermanent ? nil : .seconds(1 << min(mail.attemptCount - 1, 9))
        }
    }

    private func open(_ mail: QueuedMail) -> (recipient: String, message: String)? {
        let nonce = Array(mail.sealed.prefix(SealingKey.nonceByteCount))
        let contents = sealingKeys.compactMap {
            $0.open(mail.sealed[nonce.count...], nonce: nonce, label: Array(mail.id.utf8))
        }
        guard let content = contents.first else { return nil }
        let parts = content.split(separator: UInt8(ascii: "\n"), maxSplits: 1)
        return (String(decoding: parts[0], as: UTF8.self), String(decoding: parts[1], as: UTF8.self))
    }
}
