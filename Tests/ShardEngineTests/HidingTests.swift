import Leaderboards
import ShardEngine
import ShardModel
import TestSupport
import Testing

@Suite("Hidden members")
struct HidingTests {
    private let key = LeaderboardKey(project: "p", id: "a")

    /// A leaderboard with some scores of 60 members, many of them equal.
    private func harness(_ random: inout SplitMix64) throws -> ShardHarness {
        let harness = ShardHarness(at: RandomDefinitions.start)
        let column = Column(
            name: "points", type: random.chance(2) ? .integer : .decimal,
            order: random.chance(2) ? .ascending : .descending, operator: .latest)
        let tie = random.pick(TieRule.allCases)
        _ = harness.create(key, LeaderboardDefinition(columns: [column], tie: tie))
        let entrants = (0..<60).map { Entrant(user: "m\($0)", score: [.integer(Int64(random.below(20)))]) }
        _ = try harness.submit(SubmissionBatch(entrants))
        return harness
    }

    private func hide(_ isHidden: Bool, _ user: String, _ harness: ShardHarness) -> Refusal? {
        harness.command { shard, record throws(Refusal) in
            try shard.setHidden(isHidden, key, user: Array(user.utf8), into: &record)
        }.refusal
    }

    @Test("Whoever is shown again is exactly where they were", arguments: 1...10 as ClosedRange<UInt64>)
    func undo(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = try harness(&random)
        let before = harness.shard.stateHash()
        let users = Set((0..<20).map { _ in "m\(random.below(60))" }).sorted()
        for user in users { #expect(hide(true, user, harness) == nil) }
        #expect(harness.shard.stateHash() != before)
        for user in users.reversed() { #expect(hide(false, user, harness) == nil) }
        harness.commit()
        #expect(harness.shard.stateHash() == before)
        #expect(try harness.replayed().stateHash() == before)
    }

    @Test("A Redis client sees the same as an API client", arguments: 1...40 as ClosedRange<UInt64>)
    func sortedSet(seed: UInt64) throws {
        var random = SplitMix64(seed: seed)
        let harness = try harness(&random)
        var hidden: Set<[UInt8]> = []
        for _ in 0..<30 {
            let user = "m\(random.below(60))"
            let isHidden = !random.chance(3)
            #expect(hide(isHidden, user, harness) == nil)
            if isHidden { hidden.insert(Array(user.utf8)) } else { hidden.remove(Array(user.utf8)) }
        }
        let page = try harness.shard.page(
            key, BoardSelector(), .from(offset: 0, limit: 100), metadata: false, now: harness.now)
        #expect(page.total == 60 - hidden.count && !page.entries.contains { hidden.contains($0.user) })
        let set = try #require(harness.shard.sortedSet(key, at: harness.now))
        #expect(set.count == page.total)
        var ascending: [[UInt8]] = []
        set.forEach(0..<100) { name, _ in ascending.append(Array(name)) }
        var descending: [[UInt8]] = []
        set.forEach(0..<100, descending: true) { name, _ in descending.append(Array(name)) }
        #expect(descending == ascending.reversed() && Set(ascending) == Set(page.entries.map(\.user)))
        #expect(ascending == page.entries.map(\.user) || descending == page.entries.map(\.user))
        var scanned: Set<[UInt8]> = []
        _ = set.scan(from: 0, countMax: 1000) { name, _ in scanned.insert(Array(name)) }
        #expect(scanned == Set(ascending))
        let (start, end) = (random.below(50), random.below(50))
        var part: [[UInt8]] = []
        set.forEach(min(start, end)..<max(start, end)) { name, _ in part.append(Array(name)) }
        #expect(part == Array(ascending.dropFirst(min(start, end)).prefix(abs(end - start))))
        for (place, name) in ascending.enumerated() {
            #expect(name.withUnsafeBytes { set.index(of: $0) } == place)
        }
        for name in hidden {
            let seen = try harness.shard.page(
                key, BoardSelector(), .from(offset: 0, limit: 100), seenBy: name, metadata: false, now: harness.now)
            let around = try harness.shard.page(
                key, BoardSelector(), .around(user: name, radius: 100), metadata: false, now: harness.now)
            #expect(seen.entries == around.entries && seen.total == page.total + 1)
            // As many lower scores, or more if equal ones are in front.
            let score = name.withUnsafeBytes { set.score(of: $0) }!
            let index = name.withUnsafeBytes { set.index(of: $0) }!
            #expect(
                (set.count(below: score, inclusive: false)...set.count(below: score, inclusive: true)).contains(index))
        }
    }

    @Test("A leaderboard on disk has as many entries as others see, and its hidden members stay hidden")
    func stored() throws {
        var random = SplitMix64(seed: 3)
        let harness = try harness(&random)
        for user in ["m1", "m2"] { #expect(hide(true, user, harness) == nil) }
        harness.checkpoint()
        let stored = try #require(try harness.store.manifest(harness.generation)?.leaderboards.first)
        #expect(try harness.store.loader.description(of: stored).entryCount == 58)
        try harness.restart()
        try harness.load(harness.shard.missing(for: key))
        #expect(try harness.shard.describe(key, now: harness.now).entryCount == 58)
        let names = try harness.shard.hiddenMembers(of: key, after: nil, limit: 10, now: harness.now)
        #expect(names == [Array("m1".utf8), Array("m2".utf8)])
    }

    @Test("Only members of leaderboards can be shown")
    func refusals() throws {
        var random = SplitMix64(seed: 1)
        let harness = try harness(&random)
        #expect(hide(false, "nobody", harness) == .unknownUser)
        harness.commit()
        let count = harness.payloads.count
        #expect(hide(false, "m1", harness) == nil)
        harness.commit()
        #expect(harness.payloads.count == count, "nothing changes, so nothing is recorded")
    }
}
