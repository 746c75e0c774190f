import Leaderboards
import PageParts
import ShardModel
import UseCases

/// Lists a player's devices, signs them out and issues transfer codes.
extension PlayerPage {
    /// Nil for a viewer, and for a player who doesn't sign in through Laurel.
    static func devices(_ context: RequestContext, of user: [UInt8]) async throws -> PlayerDevices? {
        guard context.mayChange else { return nil }
        let player = try await context.actions.devices(of: user, by: context.principal)
        return player.canSignIn ? player : nil
    }

    func deviceSection(_ player: PlayerDevices) -> HTML {
        let rows: [HTML] = player.devices.map { device in
            let id = device.id.text
            let method: String = device.hasLogin ? "with a login" : "with a transfer code"
            let origin: String = device.signedInAt.map { "\(Words.whenShort($0, now)), \(method)" } ?? "as a new guest"
            let action: HTML =
                device.isSignedOut
                ? "Signed out"
                : "<a class=\"quiet\" href=\"#sign-out-\(id)\">Sign out<span class=\"unseen\"> device \(id)</span></a>"
            return
                "<tr><th scope=\"row\"><code>\(id)</code></th><td>\(origin)</td><td class=\"act\">\(action)</td></tr>"
        }
        let list: HTML =
            rows.isEmpty
            ? "<p class=\"soft\">No devices.</p>" : dataTable(rows, "Device", "Signed in", .actions)
        let ids: [String] = player.devices.filter { !$0.isSignedOut }.map(\.id.text) + [PlayerDevices.all]
        var dialogs: [HTML] = ids.map { id in
            dialog(
                id: "sign-out-\(id)", [("do", "sign-out"), ("user", name), ("device", id)], to: "\(home)/player",
                id == PlayerDevices.all ? "Sign out all devices?" : "Sign out device \(id)?",
                "<p>Scores aren’t affected. To sign in again, the player needs a login or a new transfer code.</p>",
                "Sign out")
        }
        var offer: HTML?
        if player.isGuest {
            offer = "<a class=\"button\" href=\"#transfer-code\">Issue a transfer code…</a> "
            dialogs.append(
                dialog(
                    id: "transfer-code", [("do", "transfer-code"), ("user", name)], to: "\(home)/player",
                    "Issue a transfer code?",
                    "<p>Anyone with the code can play as <bdi>\(playerLabel(name))</bdi>, so verify the player’s identity first. It replaces their previous code.</p>",
                    "Issue code", kind: "first"))
        }
        return landmark(
            "devices", "Devices",
            "\(list)<p class=\"acts\">\(offer)<a class=\"button\" href=\"#sign-out-all\">Sign out all devices…</a></p>\(dialogs)"
        )
    }
}

/// Shows a new transfer code. Nothing stores the code, so it can't follow a redirect.
struct TransferCodeView: View {
    let state: PageState
    let user: String
    let code: String

    func render() -> HTML {
        frame(
            "Transfer code", in: nil, trail: link(to: user), heading: "Send this <strong>code</strong> to the player.",
            shownOnce(code, "Transfer code", "They can enter it on one device within 24 hours."))
    }
}
