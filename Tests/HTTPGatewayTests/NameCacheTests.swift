import HTTPTypes
import Leaderboards
import ShardModel
import Testing

@testable import HTTPGateway
@testable import NodeCalls

@Suite("The cache of display names", .timeLimit(.minutes(20)))
struct NameCacheTests {
    private let ann = Array("ann".utf8)

    private func teach(_ cache: inout NameCache, _ users: [[UInt8]], from: UInt64, to: UInt64, renamed: [UInt64]?) {
        var lookup = NameLookup()
        (lookup.revision.low, lookup.hasNames, lookup.renamed) = (to, true, renamed)
        lookup.profiles = users.map { Profile(user: $0, name: "name \(to)") }
        let question = NamesQuestion(project: "p", users: users, revision: ContentHash(low: from, high: 0))
        cache.learn(lookup, from: question, at: .seconds(1))
    }

    private func shown(_ cache: NameCache, in project: String = "p") -> String? {
        var cache = cache
        let state = cache.project(project)
        return cache.appearance(of: ann, in: state)?.name
    }

    @Test("Unreadable profiles count as anonymous only in a project that uses anonymity", arguments: [false, true])
    func doubt(usesAnonymity: Bool) async {
        let roster = FakeService()
        let registry = AnonymityRegistry(contains: { _ in usesAnonymity }, insert: { _ in })
        // Its lookups never run.
        let directory = NameDirectory(roster, anonymity: registry)
        let entries = [Entry(rank: Rank(1), user: ann, score: Score(), updatedAt: nil, metadata: nil)]
        for _ in 0..<2 {
            let shown = await directory.seen(by: []).named(entries, in: "p")
            #expect((shown[0].user != ann) == usesAnonymity)
        }
        roster.fail(.unavailable("no owner", retryAfter: 1))
        let forChat = try? await directory.publicNames(of: [ann], in: "p")
        #expect((forChat == nil) == usesAnonymity)
    }

    @Test("A player sees only their own ID among unreadable profiles")
    func doubtfulPlayers() {
        let users: [[UInt8]] = [ann, [1]]
        let shown = ShownProfiles([:], doubtful: Set(users), of: users, for: ann)
        #expect(users.map(shown.id(of:)) == [ann, ShownProfiles.alias(1)])
    }

    @Test("A name stays until it changes, and a late answer doesn't bring it back")
    func revisions() {
        var cache = NameCache()
        teach(&cache, [ann], from: 0, to: 1, renamed: nil)
        teach(&cache, [], from: 1, to: 2, renamed: [7])
        #expect(shown(cache) == "name 1")
        #expect(shown(cache, in: "other") == nil)
        teach(&cache, [], from: 2, to: 3, renamed: [Profile.cacheKey(of: ann)])
        teach(&cache, [ann], from: 1, to: 2, renamed: [7])
        #expect(shown(cache) == nil)
        teach(&cache, [ann], from: 3, to: 3, renamed: nil)
        #expect(shown(cache) == "name 3")
        teach(&cache, [], from: 3, to: 4, renamed: nil)
        #expect(shown(cache) == nil)
    }

    @Test("An outage is forgotten while nobody reads")
    func lapse() {
        var cache = NameCache()
        _ = cache.project("p")
        cache.noteFailure(of: "p", at: .seconds(100))
        let soon = cache.project("p", readAt: .seconds(101))
        let later = cache.project("p", readAt: .seconds(200))
        #expect(soon.isUnreachable && !later.isUnreachable)
    }

    @Test("The cache is bounded")
    func bound() {
        var cache = NameCache()
        let others = (0..<NameCache.countMax).map { (number: Int) in Array(String(number).utf8) }
        teach(&cache, [ann] + others, from: 0, to: 1, renamed: nil)
        #expect(shown(cache) == nil)
    }

    @Test("Another project's names push out only their own")
    func share() {
        var cache = NameCache()
        teach(&cache, [ann], from: 0, to: 1, renamed: nil)
        var lookup = NameLookup()
        lookup.hasNames = true
        let others = (0..<NameCache.countMax).map { (number: Int) in Array(String(number).utf8) }
        cache.learn(lookup, from: NamesQuestion(project: "q", users: others, revision: .zero), at: .seconds(1))
        #expect(shown(cache) == "name 1")
    }

    @Test("A page that requires names fails without the roster")
    func requiredNames() async throws {
        var gateway = Gateway()
        let roster = FakeService()
        gateway.configuration.names = NameDirectory(roster)
        try await gateway.run { client in
            try await client.createSum("a")
            try await client.submit("a", "ann", "1")
            let path = "/v1/leaderboards/a/top"
            #expect(try await client.get(path).status == 200)
            roster.fail(.unavailable("no owner", retryAfter: 1))
            #expect(try await client.get(path, headers: [.laurelNames: "required"]).status == 503)
            #expect(try await client.get(path, headers: [.laurelNames: "required"]).status == 200)
            #expect(try await client.get(path, headers: [.laurelNames: "all"]).status == 400)
        }
    }

    @Test("Only the first reader waits for a roster that doesn't respond")
    func outage() async {
        // Its lookups never run.
        let directory = NameDirectory(Gateway().service)
        var entries = [Entry(rank: Rank(1), user: ann, score: Score(), updatedAt: nil, metadata: nil)]
        let wasReady = directory.addCachedNames(to: &entries, in: "p")
        let named = await directory.named(entries, in: "p")
        let isReady = directory.addCachedNames(to: &entries, in: "p")
        #expect(named == entries)
        #expect(!wasReady && isReady)
    }
}
