import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

/// Rotates and retires the keys that sign device secrets.
struct DeviceKeysPage: SimplePage {
    let state: PageState
    /// Empty for a viewer.
    var times: [Timestamp?] = []

    init(_ context: RequestContext) async throws {
        state = context.state
        if context.mayChange { times = try await context.actions.deviceKeyTimes(by: context.principal) }
    }

    func render() -> HTML {
        frame(
            "Device keys", in: "Connections", heading: "A <strong>device key</strong> signs your players’ secrets.",
            remark:
                "Backups include this key. If a backup has leaked, <a href=\"/docs/run/devices#rotate-the-key\">rotate the key</a>.",
            mayChange ? controls : "<p>Your role doesn’t let you change this.</p>",
            overlays: toast(for: ["rotate": "Device key rotated.", "retire": "Previous keys retired."]))
    }

    private var controls: HTML {
        let address = "\(home)/device-keys"
        let rows: [HTML] = times.indices.map { index in
            let created: String = times[index].map { Words.whenShort($0, now) } ?? "With the project"
            let use: String = index == times.count - 1 ? "Signs new secrets" : "Still accepted"
            return "<tr><th scope=\"row\">\(created)</th><td>\(use)</td></tr>"
        }
        let rotation = dialog(
            id: "rotate", [("do", "rotate")], to: address, "Rotate the device key?",
            "<p>Players stay signed in. Each device gets a new secret when it next renews its token.</p>", "Rotate",
            kind: "first")
        let retirement = dialog(
            id: "retire", [("do", "retire")], to: address, "Retire previous keys?",
            "<p>This signs out every device that hasn’t played since the last rotation, or whose game doesn’t store the new secret, as with version 0.2 of the JavaScript SDK. You can’t undo this.</p>",
            "Retire keys")
        let link: HTML? =
            times.count > 1 ? " <a class=\"button danger\" href=\"#retire\">Retire previous keys…</a>" : nil
        return landmark(
            "keys", "Keys",
            """
            \(dataTable(rows, "Created", "Status"))<p class="acts"><a class="button" href="#rotate">Rotate key…</a>\(link)</p>
            \(rotation)\(times.count > 1 ? retirement : nil)
            """)
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let action = context.form["do"] ?? ""
        switch action {
        case "rotate": try await context.actions.rotateDeviceKey(by: context.principal)
        case "retire": try await context.actions.retireDeviceKeys(by: context.principal)
        default: throw AdminProblem.notFound
        }
        return .redirect(to: "\(context.home)/device-keys?done=\(action)")
    }
}
