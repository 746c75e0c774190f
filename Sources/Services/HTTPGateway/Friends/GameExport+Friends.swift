import Events
import Formats
import NodeCalls
import ShardEngine
import ShardModel
import UseCases

extension GameExport {
    /// Leaves out codes, which are credentials.
    func writeFriends(to output: ExportWriter) async throws {
        var lists: [OwnContacts] = []
        repeat {
            try Task.checkCancellation()
            lists = try await service.allContacts(in: project, after: lists.last?.player.number)
            for own in lists where !own.following.isEmpty || !own.blocked.isEmpty {
                try await output.add("following") {
                    $0.player(own.player.user)
                    $0.array("following", own.following) { $0.user($1.user[...]) }
                    $0.array("blocked_players", own.blocked) { $0.user($1.user[...]) }
                }
            }
        } while !lists.isEmpty
        var circles: [Circle] = []
        repeat {
            try Task.checkCancellation()
            circles = try await service.allCircles(in: project, after: circles.last?.id)
            for circle in circles {
                try await output.add("circle") {
                    $0.member("id", circle.id.text)
                    $0.member("name", circle.name)
                    $0.member("created_at", circle.createdAt)
                    $0.member("owner", circle.owner.map { EventDocument.text(of: $0.user) })
                    $0.array("members", circle.members) { $0.user($1.user[...]) }
                }
            }
        } while !circles.isEmpty
    }
}
