import Leaderboards
import ShardEngine
import NodeCalls
import NodeRuntime
import ShardModel
import Testing

@Suite("Checkpoints that are larger than a batch of the store", .serialized, .timeLimit(.minutes(20)))
struct LargeCheckpointTests {
    private func name(_ number: Int, bytes: Int) -> String {
        "\(1_000_000 + number)" + String(decoding: [UInt8](repeating: 0x78, count: bytes - 7), as: UTF8.self)
    }

    /// A chunk has 1024 names.
    private func fill(_ node: Node, chunks: Int, nameBytes: Int) async throws {
        for start in stride(from: 0, to: chunks * 1024, by: 16) {
            try await node.enter((start..<start + 16).map { (name($0, bytes: nameBytes), .a) })
        }
    }

    @Test("A chunk full of the longest names is stored")
    func longNames() async throws {
        let place = NodePlace()
        place.configuration.checkpointBytes = 1
        try await place.run { node async throws in
            try await fill(node, chunks: 1, nameBytes: 64 << 10)
            #expect(try await node.size(of: .a) == 1024)
            await place.pass()
            #expect(try place.generations() != [])
        }
    }

    @Test("Commands can change every chunk while the first ones are being stored")
    func setAside() async throws {
        let place = NodePlace()
        place.configuration.checkpointBytes = 1
        try await place.run { node async throws in
            try await fill(node, chunks: 7, nameBytes: 16 << 10)
            place.store.hold()
            place.clock.advance(by: .seconds(1))
            await place.store.heldCommit()
            let names = (0..<7).map { Array(name($0 * 1024, bytes: 16 << 10).utf8) }
            try await node.perform(at: node.place(of: .a), loading: [.a], changing: true) { shard, record, _ in
                for name in names {
                    let set = shard.sortedSet(.a, at: record.time)!
                    _ = name.withUnsafeBytes { shard.remove($0, from: set, into: &record) }
                }
            }
            place.store.release()
            await place.clock.waitForSleepers(2)
            #expect(try place.generations() == [1])
        }
        #expect(await place.verify() == [])
    }
}
