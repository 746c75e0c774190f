import ClusterTopology
import EventHistories
import Events
import Foundation
import InMemoryPorts
import Leaderboards
import NodeCalls
import NodeRuntime
import Routing
import ShardModel
import StoragePorts
import Synchronization
import TestSupport
import Testing

/// Runs 4 seeds, or as many as `LAUREL_SEEDS` says.
@Suite("Dividing the shards of a serving cluster", .timeLimit(.minutes(20)))
struct DivisionTests {
    private static let seeds = UInt64(ProcessInfo.processInfo.environment["LAUREL_SEEDS"] ?? "") ?? 4
    private let keys = LeaderboardKey.spread(over: 8)

    private func create(_ place: ClusterPlace, _ members: [ClusterPlace.Member]) async throws {
        for key in keys {
            try await place.pass { await holder(of: key, among: members) != nil }
            _ = try await place.passing { try await place.service(of: members[0]).create(key, .points()) }
        }
    }

    private func divide(_ place: ClusterPlace, _ members: [ClusterPlace.Member], into count: Int) async throws {
        let layout = try #require(ShardLayout(from: members[0].node.places.layout.to, to: count))
        try await place.passing { try await members[0].node.divide(layout) }
        try await place.pass { members.allSatisfy { $0.node.places.layout == ShardLayout(count) } }
    }

    @Test(
        "Through lost answers and changing owners, every score counts once, is read at once, and is told in order",
        arguments: 1...seeds, [false, true])
    func faults(seed: UInt64, isSeparation: Bool) async throws {
        let dedications = Dedications.none.revised(to: [.init(tenant: "t", pool: "", modulus: 2, projects: ["p"])])!
        let layout = isSeparation ? ShardLayout(from: 2, to: 2, dedications)! : ShardLayout(from: 2, to: 8)!
        var random = SplitMix64(seed: seed)
        let (place, history) = (ClusterPlace(shardCount: 2), InMemoryHistory())
        var feed = NodeFeed(reader: history)
        // Defers most scores.
        if seed.isMultiple(of: 2) { feed.roundScoreCountMax = 1 }
        let members = (1...4).map { place.member($0, feed: feed) }
        let services = members.map(place.service(of:))
        try await place.run(members) {
            try await create(place, members)
            try await place.passing { try await members[0].node.divide(layout) }
            let losses = Mutex((random: SplitMix64(seed: seed), left: 6))
            place.wires.set { operation, _, answer throws(ServiceError) in
                let isLost = operation == .division && losses.withLock { $0.left > 0 && $0.random.chance(8) }
                guard isLost else { return answer }
                losses.withLock { $0.left -= 1 }
                throw .outcomeUnknown("lost")
            }
            var count = 0
            while count < 3 || members.contains(where: { $0.node.places.layout != layout.completed }) {
                count += 1
                try #require(count < 300)
                let (victim, writer, reader) = (random.pick(members), random.pick(services), random.pick(services))
                if count < 8, random.chance(2) { place.rumours.set(victim.id, .gone) }
                try await place.passing { [count] in try await round(count, writer, reader) }
                await place.pass(.milliseconds(count < 8 ? random.below(4000) : 200))
                place.rumours.set(victim.id, .alive)
            }
            let usage = try await place.passing { try await services[0].usage(of: "p").value }
            #expect(
                usage.counters.scoresAccepted == 8 * count && usage.counters.leaderboardsCreated == 8
                    && usage.counters.leaderboardsDeleted == 0)
            #expect(usage.holdings.entries == 8 * count && usage.holdings.leaderboards == 8)
            try await place.pass { history.all.count { $0.type == .scoreChanged } >= 8 * count }
            for key in keys {
                #expect(
                    history.all.filter { $0.type == .scoreChanged && $0.leaderboard == key.id }.map(\.user)
                        == (1...count).map { "u\($0)" })
            }
        }
        #expect(try await history.gaps() == [])
    }

    /// Submits a new user to all leaderboards in one batch, with a repetition of the first one.
    private func round(_ number: Int, _ writer: RoutedService, _ reader: RoutedService) async throws {
        var batch = SubmissionBatch()
        for key in keys {
            for user in ["u\(number)", "u1"] {
                var submission = Submission()
                (submission.leaderboard, submission.user) = (batch.append(key.id.utf8), batch.append(user.utf8))
                (submission.score, submission.requestKey) = (
                    Score([.integer(1)]), batch.append("\(key.id) \(user)".utf8)
                )
                batch.submissions.append(submission)
            }
        }
        #expect(try await writer.submit(batch, project: "p", upload: nil).compactMap(\.error) == [])
        for key in keys {
            #expect(try await reader.table(key) == (1...number).map { "u\($0) 1" }.joined(separator: ", "))
        }
        #expect(try await reader.keys(ofProject: "p", after: nil, countMax: 100) == keys.sorted())
        #expect(try await reader.keyCounts(of: "p").total == 8)
    }

    @Test("Hidden users stay hidden, a mirror follows, and nodes that hear nothing find the shards in the log")
    func twiceAndAgain() async throws {
        let place = ClusterPlace(shardCount: 2)
        let (member, mirror) = (place.member(1), place.member(9, isMirror: true))
        for each in [member, mirror] { each.membership.believe(alive: [1]) }
        let service = place.service(of: member)
        try await place.run(member, mirror) {
            try await create(place, [member])
            for key in keys { try await service.add("ann", "bob", "cid", to: key) }
            try await service.setBanned(true, project: "p", user: Array("ann".utf8))
            for count in [4, 8] { try await divide(place, [member, mirror], into: count) }
            try await service.setBanned(true, project: "p", user: Array("bob".utf8))
            let question = PageQuestion(
                keys[7], BoardSelector(), .from(offset: 0, limit: 9), ReadOptions(ageMax: .seconds(60)))
            try await place.pass { (try? await mirror.node.answer(question).rows) == "cid 1" }
        }
        let new = place.member(2)
        new.membership.believe(alive: [2])
        try await place.run(new) {
            for key in keys { try await place.pass { (try? await new.node.table(key)) == "cid 1" } }
        }
    }

    @Test("A divided shard refuses whatever was meant for it as it was")
    func stalePlaces() async throws {
        let place = ClusterPlace(shardCount: 1)
        let member = place.member(1)
        try await place.run(member) {
            try await create(place, [member])
            let (key, before) = (keys[1], member.node.place(of: keys[1]))
            try await divide(place, [member], into: 2)
            let work = TestWork(.enter("ann"), key)
            member.node.enqueue(work, at: before)
            #expect(await work.end() == .moved(to: nil) && work.runCount == 0)
            #expect(
                await problem {
                    try await member.node.perform(at: before, loading: [key], changing: true) { _, _, _ in }
                } == .moved(to: nil))
            #expect(await problem { try await member.node.keyCounts(of: "p", in: before.number).total } == .divided)
            #expect(
                await problem { try await member.node.deletePlainSets(of: "p", database: nil, at: before) } == .divided)
        }
    }
}
