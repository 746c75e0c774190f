import ControlPlane
import LaureldSettings
import MailDelivery
import Mailing
import NodeCalls
import NodeStorage
import SMTPClient

extension MailOutbox {
    /// Nil without a mail server.
    init?(_ context: StartContext, queue: any MailQueue) throws {
        let mail = context.settings.mail
        guard let url = mail.url, let sender = mail.sender else { return nil }
        var transport = SMTPTransport(url: url, sender: sender)
        transport.requiresTLS = !mail.isInsecure
        transport.authorityFile = context.settings.outboundAuthority
        (transport.user, transport.password) = (mail.user, mail.password)
        let secret = try context.directory.pepper(context.settings).digest(of: "mail").bytes
        self.init(
            queue, transport: transport, sender: sender, secret: secret, clock: SystemClock(), logger: context.logger)
    }
}
