import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel
import StoragePorts
import Testing

@testable import NodeRuntime

@Suite("Work in several shards of one node", .timeLimit(.minutes(20)))
struct JointWorkTests {
    @Test("it takes one append, and all work that arrives meanwhile shares the next")
    func sharedAppends() async throws {
        let place = NodePlace(shardCount: 4)
        try await place.run { node async throws in
            #expect(await Everywhere("first", node).ends() == [nil, nil, nil, nil])
            place.log.step()
            let second = Everywhere("second", node)
            await place.log.arrival()
            let later = (0..<20).map { Everywhere("later-\($0)", node) }
            #expect(second.parts.allSatisfy { $0.work.endCount == 0 })
            place.log.decide()
            #expect(await second.ends() == [nil, nil, nil, nil])
            await place.log.arrival()
            place.log.decide()
            for work in later { #expect(await work.ends() == [nil, nil, nil, nil]) }
        }
        #expect(await place.verify() == [])
        // Now the sets are only on disk.
        try await place.run { node async throws in
            #expect(await Everywhere("last", node).ends() == [nil, nil, nil, nil])
            #expect(await node.memberCounts() == [23, 23, 23, 23])
        }
    }

    @Test(
        "all shards roll back if the log refuses their records, or an earlier record of one of them",
        arguments: [AppendError.noSpace, .withdrawn("too large")], [false, true])
    func refused(error: AppendError, isEarlier: Bool) async throws {
        let place = NodePlace(shardCount: 4)
        try await place.run { node async throws in
            _ = await Everywhere("first", node).ends()
            place.log.step()
            if isEarlier {
                _ = node.start(.enter("alone"), node.keyOfEachShard()[0])
                await place.log.arrival()
            }
            let lost = Everywhere("lost", node)
            await until { lost.parts.allSatisfy { $0.work.runCount == 1 } }
            await place.log.arrival()
            place.log.decide(error)
            let ends = await lost.ends()
            #expect(ends.allSatisfy { $0 != nil && ($0 == .noSpace) == (error == .noSpace) })
            place.log.run()
            #expect(await node.memberCounts() == [1, 1, 1, 1])
            place.clock.advance(by: .seconds(1))
            #expect(await Everywhere("again", node).ends() == [nil, nil, nil, nil])
        }
        #expect(await place.verify() == [])
        try await place.run { node async throws in #expect(await node.memberCounts() == [2, 2, 2, 2]) }
    }

    @Test("a project's flood doesn't keep another project out of the next append")
    func flood() async throws {
        let place = NodePlace(shardCount: 4)
        try await place.run { node async throws in
            _ = await Everywhere("first", node).ends()
            place.log.step()
            _ = Everywhere("second", node)
            await place.log.arrival()
            let flood = (0..<1000).map { Everywhere("flood-\($0)", node) }
            let neighbour = Everywhere("ann", node, project: "neighbour")
            place.log.decide()
            await place.log.arrival()
            #expect(flood.count { $0.parts[0].work.runCount == 1 } == 128)
            place.log.decide()
            #expect(await neighbour.ends() == [nil, nil, nil, nil])
            place.log.run()
            for work in flood { #expect(await work.ends() == [nil, nil, nil, nil]) }
        }
    }

    @Test("nothing runs if one part can't, or if durability is relaxed", arguments: [false, true])
    func declined(isRelaxed: Bool) async throws {
        let place = NodePlace(shardCount: 4)
        if isRelaxed { place.configuration.durability = .relaxed }
        try await place.run { node async throws in
            let work = Everywhere("never", node, unableShard: isRelaxed ? nil : 2)
            await until { work.declined.isRaised }
            #expect(await node.memberCounts() == [nil, nil, nil, nil])
        }
    }
}

/// Enters a member into a set of each shard.
private final class Everywhere: JointWork {
    final class Part: JointPart {
        let work: TestWork
        let place: ShardPlace
        let isAble: Bool

        init(_ work: TestWork, at place: ShardPlace, isAble: Bool) {
            (self.work, self.place, self.isAble) = (work, place, isAble)
        }

        var project: String { work.project }
        var cost: Int { 1 }
        var isChanging: Bool { true }

        func canRun(on shard: Shard, hasBlockedClients: Bool) -> Bool { isAble }
        func missing(in shard: Shard) -> [MissingPiece] { work.missing(in: shard) }
        func run(_ step: ShardStep, into record: inout RecordBuilder) { work.run(step, into: &record) }
        func finish(_ result: Result<LogPosition, ServiceError>) { work.finish(result) }
    }

    let parts: [Part]
    let declined = Flag()

    init(_ member: String, _ node: Node, project: String = LeaderboardKey.a.project, unableShard: Int? = nil) {
        parts = node.keyOfEachShard(project).enumerated().map { index, key in
            Part(TestWork(.enter(member), key), at: node.place(of: key), isAble: index != unableShard)
        }
        node.enqueue(self)
    }

    var jointParts: [any JointPart] { parts }
    var weight: Int { parts.count }

    func decline() { declined.raise() }

    func ends() async -> [ServiceError?] {
        var ends: [ServiceError?] = []
        for part in parts { ends.append(await part.work.end()) }
        return ends
    }
}

extension Node {
    fileprivate func keyOfEachShard(_ project: String = LeaderboardKey.a.project) -> [LeaderboardKey] {
        let keys = (0..<100).map { LeaderboardKey(project: project, id: "set-\($0)") }
        return (0..<4).map { index in keys.first { place(of: $0).index == index }! }
    }

    fileprivate func memberCounts() async -> [Int?] {
        var counts: [Int?] = []
        for key in keyOfEachShard() {
            let work = start(.count, key)
            #expect(await work.end() == nil)
            counts.append(work.count)
        }
        return counts
    }
}
