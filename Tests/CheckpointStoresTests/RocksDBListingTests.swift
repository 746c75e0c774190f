import Foundation
import Leaderboards
import LocalStorage
import PortConformance
import StoragePorts
import Testing

struct RocksDBListingTests {
    @Test func `Listing the checkpoints of all shards doesn't read a large piece`() throws {
        let place = try RocksDBPlace()
        let store = try place.openRocksDB()
        defer { store.close() }
        let byteCount = 4 << 20
        let key = CheckpointKey.manifest(1, shard: 40)
        var batch = CheckpointBatch.chunks([1, 2], byteCount: 100, shard: 40)
        batch.write(CheckpointStoreConformance.bytes(seed: 1, count: byteCount), to: key)
        try store.commit(batch)

        let listing = try bytesRead {
            for shard in 0..<64 as Range<UInt16> {
                let serials = try store.serials(of: .shardManifest, shard: ShardID(shard))
                #expect(serials == (shard == 40 ? [1] : []))
            }
        }
        #expect(listing < byteCount / 10)
        // The count would show it.
        #expect(try bytesRead { _ = try store.piece(key) } >= byteCount)
    }

    /// How many bytes this thread reads from files during `body`.
    private func bytesRead(_ body: () throws -> Void) throws -> Int {
        func total() throws -> Int {
            let text = try String(contentsOfFile: "/proc/thread-self/io", encoding: .utf8)
            return try #require(text.firstMatch(of: /rchar: ([0-9]+)/).flatMap { Int($0.1) })
        }
        let before = try total()
        try body()
        return try total() - before
    }
}
