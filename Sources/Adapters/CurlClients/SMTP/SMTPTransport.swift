import CCurl
package import ControlPlane
import Dispatch
import Synchronization

/// Delivers mail to one SMTP server with libcurl, which blocks and therefore runs on a queue of its own.
package struct SMTPTransport: MailTransport {
    /// Whether an `smtp://` server must offer STARTTLS.
    package var requiresTLS = true
    /// The trusted certificate authorities as PEM. Empty for libcurl's default.
    package var authorities = ""
    package var user: String?
    package var password: String?

    private let url: String
    private let sender: String
    private let queue = DispatchQueue(label: "smtp")
    private static let isInitialized = laurel_smtp_initialize()

    private final class Cancellation: Sendable {
        let isRequested = Atomic(false)
    }

    /// - Parameter url: `smtp://host:port` or `smtps://host:port`
    package init(url: String, sender: Mailbox) {
        // libcurl sends the path as the name in EHLO.
        self.url = "\(url)/\(sender.domain)"
        self.sender = sender.address
    }

    package func deliver(_ message: String, to recipient: String, timeout: Duration) async throws(MailFailure) {
        guard Self.isInitialized else { throw MailFailure("libcurl can't be initialized") }
        let cancellation = Cancellation()
        let failure = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                queue.async { continuation.resume(returning: send(message, to: recipient, timeout, cancellation)) }
            }
        } onCancel: {
            cancellation.isRequested.store(true, ordering: .relaxed)
        }
        if let failure { throw failure }
    }

    private func send(
        _ message: String, to recipient: String, _ timeout: Duration, _ cancellation: Cancellation
    ) -> MailFailure? {
        var buffer = [UInt8](repeating: 0, count: Int(LAUREL_SMTP_REASON_SIZE))
        var concernsMessage = false
        let context = unsafe Unmanaged.passRetained(cancellation)
        defer { unsafe context.release() }
        let isAccepted = unsafe laurel_smtp_send(
            url, requiresTLS, authorities, user, password, sender, recipient, message,
            Int(timeout.components.seconds),
            {
                unsafe Unmanaged<Cancellation>.fromOpaque($0!).takeUnretainedValue().isRequested.load(
                    ordering: .relaxed)
            },
            context.toOpaque(), &buffer, &concernsMessage)
        if isAccepted { return nil }
        let reason = String(decoding: buffer.prefix { $0 >= UInt8(ascii: " ") }, as: UTF8.self)
        // The operator can still fix a relay policy (5.7.x), and a used-up sending limit (5.4.5) passes.
        let mayPass = ["5.7.", "5.4.5"].contains(where: reason.dropFirst(4).hasPrefix)
        return MailFailure(reason, isPermanent: concernsMessage && reason.hasPrefix("55") && !mayPass)
    }
}
