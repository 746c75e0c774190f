import AdminUseCases
import Admission
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

extension ProtectionPage {
    var settings: HTML { editor(of: Self.fields(of: project.settings), to: address) }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (action, old) = (context.form["do"] ?? "", context.project.settings)
        try await fields(of: old).submit(context.form) { edits in
            switch action {
            case "save": try await context.configure(by: edits)
            case "share": try await context.configure(by: ["fair_shares": .boolean(true)])
            case "deny", "allow":
                let address = context.form.trimmed("address") ?? ""
                let denied = old.deniedAddresses.filter { $0 != address } + (action == "deny" ? [address] : [])
                try await context.configure(by: ["denied_addresses": .strings(denied)])
            default: throw AdminProblem.notFound
            }
        }
        return .redirect(to: "\(context.home)/protection?done=\(action)")
    }

    private static func fields(of settings: ProjectSettings) -> SettingsForm {
        SettingsForm(document: settings.shown, groups: limits(settings) + restrictions(settings) + filter)
    }

    private static func limits(_ settings: ProjectSettings) -> [SettingsForm.Group] {
        func rate(_ path: String, _ label: String, _ usual: String) -> SettingField {
            SettingField(path, label, .line(.rate), "Default: \(usual).")
        }
        let share = settings.hasFairShares ? "a fair share" : "no limit"
        return [
            .section(
                "Fair shares",
                "Limits each player and IP address to a share of your plan, and reserves capacity for your servers.",
                [SettingField("fair_shares", "Status", .toggle(false, "Off", or: "On"))]),
            .section(
                "Guests", "Anyone with your publishable key can become a guest. Existing guests can always play.",
                [
                    SettingField("sessions.guests", "New guests", .toggle(true, "Allowed", or: "Not allowed")),
                    rate("sessions.guest_rate", "New guests per IP address", "60 per hour"),
                    SettingField(
                        "sessions.account_rate", "Account actions per IP address", .line(.rate),
                        "Links, transfer codes, exports and erasures. Default: 30 per hour each."),
                ]),
            .section(
                "Rate limits", "Enter a request rate, such as “5 per second” or “60 per minute, 20 at once”.",
                [
                    rate("user_rate", "Per player", share), rate("address_rate", "Per IP address", share),
                    rate("key_rate", "Per API key", "no limit"), rate("rate", "Whole project", "your plan’s rate"),
                ]),
        ]
    }

    private static func restrictions(_ settings: ProjectSettings) -> [SettingsForm.Group] {
        let isSigned = settings.submitSecret != nil
        let boards = SettingField(
            "authoritative_leaderboards", "Leaderboard IDs", .longLine(.strings),
            "Comma-separated IDs or prefixes, such as ranked-*.")
        let secret = SettingField(
            "submit_secret", isSigned ? "New signing secret" : "Signing secret", .secret(isRemovable: isSigned),
            "32 to 256 characters. Keep a copy, because you can’t view it again.")
        let addresses = SettingField(
            "allowed_addresses", "Allowed IP addresses", .longLine(.strings),
            "Comma-separated addresses or ranges, such as 203.0.113.0/24. Leave empty to allow all.")
        return [
            .section(
                "Authoritative leaderboards",
                "These accept scores only from your servers, with a secret key. Players can still read them.", [boards]),
            .section(
                "Signed scores",
                isSigned
                    ? "On. Scores that aren’t signed with your secret are rejected."
                    : "Off. Once you set a secret, scores that aren’t signed with it are rejected.", [secret]),
            .section("IP allowlist", "Rejects API requests from all other addresses, including players’.", [addresses]),
        ]
    }

    private static var filter: [SettingsForm.Group] {
        let rules: [(value: String, label: HTML)] = FilterRule.allCases.map { ($0.id, "<code>\($0.id)</code>") }
        let fields = [
            SettingField("filter.mode", "Mode", .words(["detect": "Detect only", "block": "Block", "off": "Off"])),
            SettingField(
                "filter.threshold", "Threshold", .line(.integer),
                "From 1 (strictest) to 100. Each matching rule adds 2 to 5 points."),
        ]
        return [
            .section("Request filter", "Looks for attack patterns in names, metadata and other text.", fields),
            .folded(
                "Disable filter rules", [SettingField("filter.disabled_rules", "Disabled rules", .checkboxes(rules))]),
        ]
    }
}
