import Leaderboards
@testable import NodeCalls
import ShardEngine
import ShardModel
import Testing

struct PlayerLinksTests {
    private let login = Array("_club:ann".utf8)
    private let guest = Array("_guest:1".utf8)

    @Test func aLoginStandsForItsGuest() async throws {
        let links = PlayerLinks(try await TwoProjects(), project: "a")
        _ = try await links.link(login, to: guest, generation: 0)
        #expect(try await links.player(login, on: "race") == guest)
    }

    @Test(arguments: [1, Bans.bannedCountMax / 2]) func linksLeaveHalfOfTheBansToModerators(count: Int) async throws {
        let service = try await TwoProjects()
        var record = service.shard.makeRecord(at: service.now)
        try service.shard.accounts.register(login: login, in: "a", into: &record)
        for user in [login] + (1..<count).map({ Array("bot\($0)".utf8) }) {
            _ = try service.apply(UserRequest(key: service.keys[0], user: user, change: .ban, isTold: false))
        }
        let account = try await PlayerLinks(service, project: "a").link(login, to: guest, generation: 0)
        #expect(account.user == (count == 1 ? guest : login))
        #expect(try await service.isBanned(guest, in: "a") == (count == 1))
    }
}
