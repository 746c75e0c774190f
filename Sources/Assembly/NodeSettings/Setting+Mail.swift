package import ControlPlane

package struct MailSettings: Sendable {
    /// `smtp://host:port` or `smtps://host:port`. Nil if no mail is sent.
    package var url: String?
    package var user: String?
    package var password: String?
    package var isInsecure = false
    package var sender: Mailbox?
}

extension Setting {
    static let mail: [Setting] = [
        Setting(
            key: "smtp", kind: .url, values: "off, smtp://host:port or smtps://host:port", defaultText: "off",
            scope: .cluster, meaning: "Mail server for invitations, password resets and warnings."
        ) { text, settings in
            settings.mail.url = nil
            if text == "off" { return nil }
            if text.contains("@") { return "has credentials: use smtp-user and smtp-password" }
            guard let url = text.wholeMatch(of: /(smtps?):\/\/([\w.-]+|\[[\da-fA-F:.]+\])(?::(\d+))?\/?/),
                let port = UInt16(url.3 ?? (url.1 == "smtps" ? "465" : "587")), port > 0
            else { return "is neither off nor a URL like smtp://mail.example.com:587" }
            settings.mail.url = "\(url.1)://\(url.2):\(port)"
            return nil
        },
        optional("smtp-user", .text, none: "none", \.mail.user, .cluster, "User name for the mail server."),
        optional("smtp-password", .secret, none: "none", \.mail.password, .cluster, "Password for smtp-user."),
        boolean(
            "smtp-insecure", \.mail.isInsecure, .cluster,
            "Sends mail to an smtp:// server without TLS, for a relay on the same machine."),
        Setting(
            key: "mail-from", kind: .text, values: "none, an address, or a name and an address", defaultText: "none",
            scope: .cluster, meaning: "Sender of all mail. Required with smtp."
        ) { text, settings in
            settings.mail.sender = Mailbox(text)
            return text == "none" || settings.mail.sender != nil
                ? nil : "isn't a sender like laurel@example.com or Laurel <laurel@example.com>"
        },
    ]
}

extension Settings {
    var mailProblems: [String] {
        guard let url = mail.url else { return [] }
        var problems: [String] = []
        if texts["mail-from", default: "none"] == "none" { problems.append("smtp: needs mail-from") }
        if (mail.user == nil) != (mail.password == nil) {
            problems.append("smtp-user, smtp-password: set both, or neither")
        }
        if mail.isInsecure, mail.password != nil, url.hasPrefix("smtp:") {
            problems.append("smtp-insecure: would send smtp-password in clear text")
        }
        if lacksDashboardURL {
            problems.append("smtp: needs dashboard-url for the links in its messages")
        }
        return problems
    }
}
