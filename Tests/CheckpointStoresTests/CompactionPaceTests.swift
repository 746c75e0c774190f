import Foundation
import PortConformance
import StoragePorts
import TestSupport
import Testing

@testable import LocalStorage

struct CompactionPaceTests {
    @Test func `Compaction waits for the first commit, and for the end of a large checkpoint`() throws {
        let place = try RocksDBPlace()
        let store = try place.openRocksDB()
        defer { store.close() }
        func compacts() throws -> Bool {
            let options = try #require(try Files.list(place.path).filter { $0.contains("/OPTIONS-") }.max())
            return try String(contentsOfFile: options, encoding: .utf8).contains("disable_auto_compactions=false")
        }
        var states = [try compacts()]
        for (number, byteCount) in zip(UInt64(1)..., [9, CheckpointBatch.byteCountTarget / 2, 9, 9, 9]) {
            var batch = CheckpointBatch()
            let serials = [number, 10 + number]
            for serial in serials { batch.write(Array(repeating: 1, count: byteCount), to: .chunk(serial)) }
            try store.commit(batch)
            for serial in serials { #expect(try store.piece(.chunk(serial))?.count == byteCount) }
            states.append(try compacts())
        }
        #expect(states == [false, true, false, false, false, true])
    }

    @Test func `Too many waiting files are compacted during a large checkpoint`() {
        var pace = CompactionPace()
        let answers = [1, 0].map { pace.allows(batchIsLarge: true, waitingFiles: CompactionPace.waitingFilesMax - $0) }
        #expect(answers == [false, true])
    }
}
