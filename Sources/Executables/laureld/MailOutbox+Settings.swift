import ControlPlane
import CurlClients
import Foundation
import Jobs
import NodeCalls
import NodeSettings
import NodeStorage

extension MailOutbox {
    /// Nil without a mail server.
    init?(_ context: StartContext, queue: any MailQueue) throws {
        let mail = context.settings.mail
        guard let url = mail.url, let sender = mail.sender else { return nil }
        var transport = SMTPTransport(url: url, sender: sender)
        transport.requiresTLS = !mail.isInsecure
        transport.authorities = Self.authorities(context.settings)
        (transport.user, transport.password) = (mail.user, mail.password)
        let pepper = try context.directory.pepper(context.settings)
        self.init(
            queue, transport: transport, sender: sender, pepper: pepper, clock: SystemClock(), logger: context.logger)
    }

    /// The same as `OutboundTrust`, as a single bundle.
    private static func authorities(_ settings: Settings) -> String {
        func read(_ path: String) -> String? {
            FileManager.default.contents(atPath: path).map { String(decoding: $0, as: UTF8.self) }
        }
        let system = OutboundTrust.systemBundles.compactMap(read).first
        let own = settings.outboundAuthority ?? ProcessInfo.processInfo.environment["SSL_CERT_FILE"]
        return [system, own.flatMap(read)].compactMap(\.self).joined(separator: "\n")
    }
}
