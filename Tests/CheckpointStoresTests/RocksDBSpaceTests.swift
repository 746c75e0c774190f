import Foundation
import Leaderboards
import PortConformance
import StoragePorts
import TestSupport
import Testing

@testable import LocalStorage

struct RocksDBSpaceTests {
    private let place: RocksDBPlace

    init() throws { place = try RocksDBPlace() }

    private var blobs: [String] { get throws { try Files.list(place.path, suffix: ".blob") } }

    private func open(_ change: (inout RocksDBCheckpointStore.Configuration) -> Void) throws -> RocksDBCheckpointStore {
        var configuration = place.configuration
        change(&configuration)
        return try RocksDBCheckpointStore(configuration)
    }

    private func remove(_ serials: Range<UInt64>, from store: RocksDBCheckpointStore) throws {
        var batch = CheckpointBatch()
        for serial in serials { batch.remove(.chunk(serial)) }
        try store.commit(batch)
    }

    /// Commits drive the background work.
    private func commit(to store: RocksDBCheckpointStore, until isDone: () throws -> Bool) throws {
        for _ in 0..<3000 {
            if try isDone() { return }
            try store.commit(.chunks([9999], byteCount: 1))
            try store.reading { $0 }.awaitCollection()
            usleep(10_000)
        }
        Issue.record("the files stay as they are")
    }

    @Test func `Compaction waits for the first commit`() throws {
        let store = try place.openRocksDB()
        defer { store.close() }
        func compacts() throws -> Bool {
            let options = try #require(try Files.list(place.path).filter { $0.contains("/OPTIONS-") }.max())
            return try String(contentsOfFile: options, encoding: .utf8).contains("disable_auto_compactions=false")
        }
        #expect(try !compacts())
        try store.commit(.chunks([1], byteCount: 9))
        #expect(try compacts())
        #expect(try store.reading { $0.property("rocksdb.num-files-at-level0") } == 2)
    }

    @Test func `Replaced checkpoints are freed without copying the pieces that stay`() throws {
        let store = try place.openRocksDB()
        defer { store.close() }
        try store.commit(.chunks(0..<10, byteCount: 3000))
        let lasting = try blobs
        try #require(lasting.count == 1)
        for first in stride(from: UInt64(10), to: 100, by: 10) {
            try store.commit(.chunks(first..<first + 10, byteCount: 3000))
            try remove(first..<first + 10, from: store)
        }
        try commit(to: store) { try blobs == lasting }
    }

    @Test(arguments: [false, true])
    func `A file is rewritten without its removed pieces when they are many, or it is old`(isOld: Bool) throws {
        let store = try open { if isOld { $0.fileSecondsMax = 0 } else { $0.garbageBytesAllowed = 1 } }
        defer { store.close() }
        try store.commit(.chunks(0..<20, byteCount: 3000))
        let (file, removed) = (try blobs[0], isOld ? 1 : 18)
        try remove(0..<UInt64(removed), from: store)
        try commit(to: store) { try !blobs.contains(file) }
        #expect(try store.reading { $0.space.blobBytes } / 3000 == 20 - removed)
        let found = try store.verify()
        #expect(found.problems.isEmpty && found.pieceCount == 21 - removed)
    }

    @Test func `Many small files are merged`() throws {
        let store = try open { $0.smallFilesMax = 4 }
        defer { store.close() }
        for shard in UInt16(0)..<20 { try store.commit(.chunks([1], byteCount: 3000, shard: shard)) }
        try commit(to: store) { try blobs.count <= 4 }
        for shard in UInt16(0)..<20 { #expect(try store.piece(.chunk(1, shard: shard))?.count == 3000) }
    }

    @Test func `Commits continue after a collection has met a damaged piece`() throws {
        let first = try place.openRocksDB()
        try first.commit(.chunks([1, 2], byteCount: 9000))
        first.close()
        try place.damage(.chunk(2))
        let store = try open { $0.smallFilesMax = 1 }
        defer { store.close() }
        for serial in UInt64(3)..<6 {
            try store.commit(.chunks([serial], byteCount: 9000))
            let database = try store.reading { $0 }
            database.awaitCollection()
            #expect((database.backgroundErrorCount > 0) == (serial == 3))
        }
        #expect(try store.verify().problems.map(\.piece) == [.chunk(2)])
    }
}
