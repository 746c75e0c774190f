import Formats
import Events
import NodeCalls
import ShardModel

/// The lists and circles in a player's export. Who follows them is other players' data.
struct FriendExport: Equatable, Sendable {
    private var following: [[UInt8]] = []
    private var blocked: [[UInt8]] = []
    private var hasFollowers = false
    private var code: FriendCode?
    private var circles: [Circle] = []

    init() {}

    /// - Parameter viewer: the player, if they read it themselves
    init(of user: [UInt8], in project: String, viewer: [UInt8]?, from service: any LeaderboardService) async throws {
        func ids(_ list: ContactList) async throws -> [[UInt8]] {
            let users = try await service.contacts(list, of: user, in: project, viewer: viewer).map(\.user)
            if users.isEmpty || viewer == nil { return users }
            let shown = ShownProfiles(try await service.currentProfiles(of: users, in: project), of: users, for: viewer)
            return users.map(shown.id(of:))
        }
        following = try await ids(.following)
        blocked = try await ids(.blocked)
        hasFollowers = try await !service.contacts(.followers, of: user, in: project, limit: 1, viewer: viewer).isEmpty
        code = try await service.friendCode(of: user, in: project)
        circles = try await service.circles(of: user, in: project, viewer: viewer)
    }

    func write(to writer: inout JSONWriter, of user: String) {
        if !following.isEmpty { writer.array("following", following) { $0.user($1[...]) } }
        if !blocked.isEmpty { writer.array("blocked_players", blocked) { $0.user($1[...]) } }
        if hasFollowers { writer.member("has_followers", true) }
        if let code { writer.member("friend_code", code.code.text) }
        if circles.isEmpty { return }
        writer.objects("circles", circles) { writer, circle in
            writer.member("id", circle.id.text)
            writer.member("name", circle.name)
            writer.member("is_owner", circle.owner.map { EventDocument.text(of: $0.user) } == user)
        }
    }
}
