import AccessSupport
import Admission
import ControlPlane
import Leaderboards
import Synchronization
import Testing

@testable import Tenancy

@Suite struct SharedTableTests {
    private struct Steam: KeySetFetcher {
        func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] {
            #expect(url.payer == "games")
            return Array(#"{"response": {"params": {"result": "OK", "steamid": "7"}}}"#.utf8)
        }
    }

    @Test("A project's tokens don't evict those of a smaller one")
    func tokens() async throws {
        let place = try await Studio().place
        var cache = PlayerCache(capacity: 8)
        let keys = (0..<100).map { PlayerCache.Key(digest: AccessPlace.pepper.digest(of: "\($0)"), project: nil) }
        for (index, key) in keys.enumerated() {
            let project = try #require(place.directory.project(ProjectID(unchecked: index < 3 ? "others" : "games")))
            let caller = Caller(project.playerRights, user: [1], leaderboards: nil, expiresAt: nil)
            cache.insert(PlayerAccess(caller: caller, expiresAt: .distantFuture, basis: .init(version: 1)), key)
        }
        let kept = keys.indices.filter { cache[keys[$0]] != nil }
        #expect(kept == [0, 1, 2, 95, 96, 97, 98, 99])
    }

    @Test("An address with half of the Steam calls is refused, and others aren't")
    func steam() async throws {
        let place = AccessPlace()
        var settings = ProjectSettings()
        settings.steam = SteamSettings(appID: 1, webAPIKey: "key")
        try await place.addProject("games", settings)
        let project = try #require(place.directory.project(ProjectID(unchecked: "games")))
        let tickets = SteamTickets(fetcher: Steam(), privateRanges: [], clock: place.clock.access)
        let (heavy, light) = (IPAddress(v4: 0xC000_0201), IPAddress(v4: 0xC000_0202))
        project.state.steamCalls.withLock { $0.running.charge(32, to: heavy.site) }
        await #expect(throws: LoginFailure.self) { try await tickets.user(of: "00", in: project, from: heavy) }
        for _ in 0..<64 {
            let user = try await tickets.user(of: "00", in: project, from: light)
            #expect(user == LoginNamespace.steam.user("7"))
        }
    }
}
