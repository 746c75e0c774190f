import ControlPlane
import NodeCalls
import PageParts
import ShardModel

/// Shows a player's profile, friends and circles.
extension PlayerPage {
    struct Social: Sendable {
        fileprivate static let listedCountMax = 20

        fileprivate let profile: ProfileFields?
        /// Each has one more than is listed, if there are more.
        fileprivate var lists: [(title: String, contacts: [Contact])] = []
        fileprivate let circles: [Circle]

        init(_ context: RequestContext, of user: [UInt8]) async throws {
            let (service, project) = (context.service, context.project.id.text)
            profile = try await service.currentProfiles(of: [user], in: project)[user]?.details?.fields
            circles = try await service.circles(of: user, in: project, viewer: nil)
            let all: [(String, ContactList)] = [
                ("Following", .following), ("Followers", .followers), ("Blocked by this player", .blocked),
            ]
            for (title, list) in all {
                let contacts = try await service.contacts(list, of: user, in: project, limit: Self.listedCountMax + 1)
                if !contacts.isEmpty { lists.append((title, contacts)) }
            }
        }

        var isEmpty: Bool { profile == nil && lists.isEmpty && circles.isEmpty }
    }

    var anonymityNotice: HTML? {
        social.profile?.isAnonymous == true
            ? "<p class=\"also\">Anonymous: other players see their scores, but not their name, profile or ID.</p>"
            : nil
    }

    var profileSection: HTML? {
        guard let profile = social.profile else { return nil }
        let fields = [("Country", profile.country), ("Tag", profile.tag), ("Avatar", profile.avatar)]
        let items: [HTML] = fields.compactMap { label, text in
            text.map { "<li>\(label) <strong><bdi>\($0)</bdi></strong></li>" }
        }
        if items.isEmpty { return nil }
        let removal = dialog(
            id: "reset-profile", [("do", "reset-profile"), ("user", name)], to: "\(home)/player",
            "Reset the profile of <bdi>\(playerLabel(name))</bdi>?",
            "<p>This removes their country, tag and avatar. To keep a word from coming back, <a href=\"\(home)/names\">block it</a>.</p>",
            "Reset profile")
        let action: HTML =
            "<p class=\"links\"><a class=\"button\" href=\"#reset-profile\">Reset profile…</a></p>\(removal)"
        return "<section><h2>Profile</h2><ul class=\"marks\">\(items)</ul>\(mayChange ? action : nil)</section>"
    }

    var friendSections: HTML {
        let lists: [HTML] = social.lists.map { title, contacts in
            let links: [HTML] = contacts.prefix(Social.listedCountMax).enumerated().map {
                "\($0 == 0 ? "" : ", ")\(link(to: text(of: $1.user)))"
            }
            return
                "<section><h2>\(title)</h2><p>\(links)\(contacts.count > links.count ? " and more" : "")</p></section>"
        }
        let circles: [HTML] = social.circles.map { circle in
            let role = circle.owner?.user == playerName(name) ? "owner, " : ""
            return
                "<li><bdi>\(circle.name)</bdi> <strong>\(role)\(Words.count(circle.memberCount, "member"))</strong></li>"
        }
        return "\(lists)\(listSection("Circles", circles))"
    }
}
