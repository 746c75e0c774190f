import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import PageParts
import UseCases

/// Lets an owner rename or delete the studio.
struct StudioPage: SimplePage {
    let state: PageState
    private let tenant: Tenant
    private let delay: Duration

    static let path = "/studio"

    init(_ context: RequestContext) async throws {
        guard case .member(_, let id, _) = context.call.administrator else { throw AdminProblem.notFound }
        try context.call.administrator.check(.own, in: id)
        (state, delay) = (context.state, context.admin.hooks.purgeDelay)
        tenant = try await context.admin.tenant(id, context.call)
    }

    func render() -> HTML {
        let (naming, deleting) = (mistake(if: form["do"] == "rename"), mistake(if: form["do"] == "delete"))
        let attributes: HTML = "required maxlength=\"\(Tenant.nameByteCountMax)\" autocomplete=\"organization\""
        let studio = hiddenInputs([("tenant", tenant.id.text)])
        return frame(
            "Studio settings", in: nil, heading: "Your studio is called <strong><bdi>\(tenant.name)</bdi></strong>.",
            remark: "The name appears on invitations and invoices.", isSplit: true,
            """
            <form class="stack" method="post" action="\(Self.path)"><input type="hidden" name="do" value="rename">
            \(studio)\(naming.input("name", "Studio name", naming.typed["name"] ?? tenant.name, attributes))
            <p class="acts"><button class="button first">Rename studio</button></p></form>
            <div class="beside"><section><h2>Delete this studio</h2>
            <form class="stack" method="post" action="\(Self.path)"><input type="hidden" name="do" value="delete">
            <p>All games go offline immediately, members lose access, and your subscription won’t renew. \
            To keep a game’s data, first download it from the game’s settings.</p>
            <p>\(restorePeriod(delay))</p>
            \(studio)\(deleting.confirmation("Type the studio’s name to confirm"))
            <p class="acts"><button class="button danger">Delete studio</button></p></form></section></div>
            """, overlays: toast(for: ["renamed": "Studio renamed."]))
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let tenant = try await Self(context).tenant
        // Another tab may have switched the session since the form was loaded.
        if let meant = context.form["tenant"], meant != tenant.id.text {
            throw AdminProblem(.notFound, "Nothing was changed, because you’ve switched to “\(tenant.name)”.")
        }
        switch context.form["do"] {
        case "rename":
            _ = try await context.admin.renameTenant(tenant.id, to: NamePage.name(in: context.form), context.call)
            return .redirect(to: "\(path)?done=renamed")
        case "delete":
            try context.form.requireConfirmation(of: tenant.name)
            _ = try await context.admin.deleteTenant(tenant.id, context.call)
            return .redirect(to: DeletedStudiosPage.path)
        default: throw AdminProblem.notFound
        }
    }
}
