import ClusterTopology
import Leaderboards
import Logging
import LoggingSupport
import NodeCalls
import ShardModel
import StoragePorts
import Synchronization
import Testing

@testable import NodeRuntime

@Suite("Which shards a node reads", .timeLimit(.minutes(20)))
struct SelectionTests {
    @Test("Of five nodes, three read a shard, and all know its owner and its last record")
    func readers() async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = (1...5).map { place.member($0) }
        try await place.run(members) {
            try await place.pass { await owner(of: .a, among: members) != nil }
            let holder = try #require(await owner(of: .a, among: members))
            _ = try await holder.node.create(.a, .points())
            try await holder.node.add("ann", points: 3)
            let last = try #require(await holder.node.shards()[0].lastWord())
            try await place.pass {
                var readerCount = 0
                for member in members {
                    guard let keeper = member.node.keeper else { return false }
                    let sight = await keeper.sight(of: ShardID(0))
                    guard sight.owner == holder.id.number, sight.number >= last.number else { return false }
                    if await keeper.selections[0].shards != [] { readerCount += 1 }
                }
                return readerCount == 3
            }
        }
    }

    @Test(
        "A gateway or a dedicated node reads nothing while it looks for the shared nodes, and stands in if there are none",
        arguments: [NodeProfile(id: NodeID(1), weight: 0), NodeProfile(id: NodeID(1), pools: [Pool("gold")])])
    func startingAlone(profile: NodeProfile) async throws {
        let place = ClusterPlace(shardCount: 1)
        let member = place.member(1)
        member.membership.profile.withLock { $0 = profile }
        try await place.run(member) {
            await place.pass(.seconds(4))
            let keeper = try #require(member.node.keeper)
            #expect(await !keeper.kept[0].isSelected)
            try await place.pass { await owner(of: .a, among: [member]) != nil }
        }
    }

    @Test("A survey that keeps failing is logged once with its cause, and so is a last record that can't be read")
    func surveyFailures() async throws {
        let (place, log) = (ClusterPlace(shardCount: 1), KeptLog(.warning))
        let member = place.member(1, logger: log.logger)
        member.log.surveyOutcome.withLock { $0 = .failure(.failed("no replica")) }
        try await place.run(member) {
            try await place.pass { log.text.contains("no replica") }
            await place.pass(.seconds(3))
            #expect(log.lines.count { $0.contains("no replica") } == 1)
            var survey = LogSurvey(next: .start)
            survey.problems[ShardID(0)] = "at 7: checksum"
            member.log.surveyOutcome.withLock { [survey] in $0 = .success(survey) }
            try await place.pass { log.lines.contains("the last record of shard 0 can't be read: at 7: checksum") }
        }
    }

    @Test("A follower finds a record that its replica has omitted, although no other record follows")
    func omittedRecord() async throws {
        let place = ClusterPlace(shardCount: 1)
        let members = [place.member(1), place.member(2)]
        try await place.run(members) {
            try await place.pass { await owner(of: .a, among: members) != nil }
            let holder = try #require(await owner(of: .a, among: members))
            let follower = try #require(members.first { $0.id != holder.id }).node
            func rows() async -> String? {
                let options = ReadOptions(ageMax: .seconds(1))
                return try? await follower.page(.a, BoardSelector(), .from(offset: 0, limit: 10), options).rows
            }
            _ = try await holder.node.create(.a, .points())
            try await holder.node.add("ann", points: 3)
            try await place.pass { await rows() == "ann 3" }
            // From now on the log passes the shard's records without delivering them.
            let selection = try #require(await follower.keeper?.selections[0])
            selection.shards = []
            try await holder.node.add("bob", points: 5)
            try await place.pass { await rows() == "bob 5, ann 3" }
        }
    }
}
