import AdminUseCases
import ControlPlane
import HummingbirdCore
import PageParts

/// The general settings of a project, with links to all others.
struct SettingsPage: DashboardPage {
    let state: PageState

    private static let places = [
        ("connections", "Connections", "API keys, webhooks, allowed origins and player logins"),
        ("protection", "Protection", "Guests, rate limits, signed scores, IP addresses and the request filter"),
        ("names", "Player names", "Unique names and blocked words"),
        ("leaderboards", "Leaderboards", "Rules and public pages"),
        ("members", "Members", "Your team and its roles"),
    ]

    static func load(_ context: RequestContext) async throws -> any View { Self(state: context.state) }

    func render() -> HTML {
        let rows: [HTML] = Self.places.map { path, title, contents in
            "<tr><th scope=\"row\"><a href=\"\(home)/\(path)\">\(title)</a></th><td class=\"extra\">\(contents)</td></tr>"
        }
        let others = landmark("more", "More settings", dataTable(rows, "Page", .extra("Settings")))
        return frame(
            "Settings", in: "Settings", heading: "Settings for <strong><bdi>\(project.name)</bdi></strong>",
            remark: mayChange ? nil : "Your role can view these settings, but can’t change them.",
            "\(editor(of: Self.fields(of: project.settings), to: "\(home)/settings"))\(others)\(gameActions)",
            overlays: toast(for: ["save": "Settings saved."]))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        try await fields(of: context.project.settings).submit(context.form) { try await context.configure(by: $0) }
        return .redirect(to: "\(context.home)/settings?done=save")
    }

    private static func fields(of settings: ProjectSettings) -> SettingsForm {
        let general = [
            SettingField(
                "time_zone", "Time zone", .line(.string),
                "Sets when a day starts in analytics, such as Europe/Oslo. Default: UTC."),
            SettingField(
                "stop_at_limits", "At a plan limit", .toggle(false, "Follow the plan", or: "Always reject requests"),
                "Some plans allow usage beyond their limits."),
        ]
        let history = [
            SettingField(
                "history", "Events to store",
                .words(["changes": "Changes only", "all": "Changes and all scores", "none": "None"])),
            SettingField(
                "history_backpressure", "If the history falls too far behind",
                .toggle(false, "Drop events", or: "Reject scores")),
        ]
        let sessions = [
            SettingField(
                "sessions.token_seconds", "Token lifetime", .line(.seconds), "Up to 1d, such as 30m. Default: 1h."),
            SettingField(
                "sessions.offline_seconds_max", "Maximum age of offline scores", .line(.seconds),
                "Default: 7d, or the value for your own player tokens."),
        ]
        return SettingsForm(
            document: settings.shown,
            groups: [
                .section("General", "These settings apply to the whole project.", general),
                .section("Event history", "A record of scores and other changes to your leaderboards.", history),
                .section("Player sessions", "For guests and players who sign in with a login provider.", sessions),
            ])
    }
}
