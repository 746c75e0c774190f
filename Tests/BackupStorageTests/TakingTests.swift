import BackupStorage
import Foundation
import InMemoryPorts
import Leaderboards
import ShardModel
import StoragePorts
import TestSupport
import Testing

/// Backups of logs only. `LaureldTests/Backups` tests checkpoints with real nodes.
@Suite("Taking backups")
struct TakingTests {
    /// An origin that mustn't be asked for checkpoints.
    private struct RecordsOnly: BackupOrigin {
        let base: StoredOrigin

        func outline() async throws -> BackupOutline { try await base.outline() }
        func control(_ body: ([UInt8]) async throws -> Void) async throws { try await base.control(body) }

        func checkpoint(of shard: ShardID, _ body: ([UInt8]) async throws -> Void) async throws {
            Issue.record("a checkpoint would replace the records of shard \(shard)")
            throw BackupError.noCheckpoint(shard)
        }

        func records(group: Int, from position: LogPosition, _ body: ([UInt8]) async throws -> Void) async throws {
            try await base.records(group: group, from: position, body)
        }
    }

    /// A log with records of two shards.
    private struct Place {
        let log = InMemoryCommitLog()
        var chains = [RecordChain(shard: ShardID(0)), RecordChain(shard: ShardID(1))]
        var last: [LogPosition?] = [nil, nil]

        mutating func append(_ count: Int, to shard: Int) async throws {
            for number in 0..<count {
                last[shard] = try await log.append(chains[shard].next([UInt8(number)]), after: last[shard])
            }
        }

        func take(to path: String, node: UInt64 = 1, recordsOnly: Bool = false) async throws -> BackupManifest {
            let stored = StoredOrigin(
                store: InMemoryCheckpointStore(), logs: [log], shardCount: 2, laurel: "test",
                source: BackupManifest.Source(cluster: nil, node: node), dump: { Array("{}".utf8) })
            let origin: any BackupOrigin = recordsOnly ? RecordsOnly(base: stored) : stored
            let directory = BackupDirectory(path)
            let manifest = try await BackupTaking(origin, to: directory, now: { Timestamp(milliseconds: 5) }).run()
            try directory.commit(manifest)
            return manifest
        }
    }

    private func numbers(_ shard: ShardBackup, to point: RestorePoint, _ path: String) throws -> [UInt64] {
        let history = try ShardHistory(shard, to: point, in: BackupDirectory(path))
        var numbers: [UInt64] = []
        while let entry = try history.next() { numbers.append(entry.record.number) }
        return numbers
    }

    @Test("Each run adds records and removes unfinished files, and every record can be restored")
    func incremental() async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/backup"
            var place = Place()
            try await place.append(3, to: 0)
            var manifest = try await place.take(to: path)
            #expect(manifest.shards.map(\.shard) == [0])
            #expect(manifest.control?.bytes == 2)
            let leftover = path + "/shards/0000/log.partial"
            try Data([1]).write(to: URL(filePath: leftover))
            try await place.append(2, to: 0)
            try await place.append(1, to: 1)
            manifest = try await place.take(to: path)
            #expect(!FileManager.default.fileExists(atPath: leftover))
            #expect(manifest.shards.map { $0.logs.map { [$0.first, $0.last] } } == [[[1, 3], [4, 5]], [[1, 1]]])
            #expect(manifest.shards[0].end?.hash == place.chains[0].hash.description)
            #expect(try BackupDirectory(path).existingManifest() == BackupManifest(manifest.encoded()))
            // There are no new records.
            #expect(try await place.take(to: path).shards == manifest.shards)
            for count in 1...5 {
                let wanted = (1...UInt64(count)).map { $0 }
                #expect(try numbers(manifest.shards[0], to: .record(UInt64(count)), path) == wanted)
            }
            #expect(try numbers(manifest.shards[0], to: .end, path).count == 5)
            #expect(throws: BackupError.self) { try numbers(manifest.shards[0], to: .record(6), path) }
        }
    }

    @Test("An extension has the same records in a transient directory, but no seal", arguments: [false, true])
    func extending(isTransient: Bool) async throws {
        try await TemporaryDirectory.with { directory in
            let backup = BackupDirectory(directory.path + "/backup", isTransient: isTransient)
            var place = Place()
            try await place.append(1, to: 0)
            _ = try await place.take(to: backup.path)
            let extended = try BackupExtension(backup)
            let frame: [UInt8] = [0, 0, 1, 0, 0, 0, 0, 0] + place.chains[0].next([1]).bytes
            try extended.add(records: frame[...])
            try extended.add(control: [7])
            try backup.commit(try extended.finish(shardCount: 2))
            let manifest = try backup.existingManifest()
            #expect(try numbers(manifest.shards[0], to: .end, backup.path) == [1, 2])
            #expect(try backup.control(manifest) == [7])
            let isSealed = (try? backup.check(manifest.shards[0].logs[1].file)) != nil
            #expect(isSealed != isTransient)
        }
    }

    @Test("A quiet or empty shard goes on with records, although the log was cut meanwhile", arguments: [0, 2])
    func quietShard(count: Int) async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/backup"
            var place = Place()
            try await place.append(count, to: 0)
            try await place.append(3, to: 1)
            _ = try await place.take(to: path)
            try await place.append(1, to: 1)
            try await place.append(2, to: 0)
            try await place.log.truncate(below: place.last[1]!)
            let manifest = try await place.take(to: path, recordsOnly: true)
            #expect(try numbers(manifest.shards[0], to: .end, path) == Array(1...UInt64(count + 2)))
        }
    }

    @Test("A node is the same, whether the admin API has rounded its number or not")
    func roundedNumber() async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/backup"
            var place = Place()
            for node: UInt64 in [10_564_197_738_924_513_000, 10_564_197_738_924_513_283, 10_564_197_738_924_513_000] {
                try await place.append(1, to: 0)
                #expect(try await place.take(to: path, node: node).shards[0].end?.number == place.chains[0].number)
            }
            await #expect(throws: BackupError.self) { try await place.take(to: path, node: 10_564_197_738_924_600_000) }
        }
    }

    @Test("A log without its beginning, of another node or with another history is refused")
    func refusals() async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/backup"
            var place = Place()
            try await place.append(3, to: 0)
            _ = try await place.take(to: path)
            await #expect(throws: BackupError.self) { try await place.take(to: path, node: 2) }
            var other = Place()
            other.chains[0].epoch = 9
            try await other.append(5, to: 0)
            await #expect(throws: BackupError.self) { try await other.take(to: path) }
            try await place.log.truncate(below: place.last[0]!)
            await #expect(throws: BackupError.noCheckpoint(ShardID(0))) {
                try await place.take(to: directory.path + "/late")
            }
            #expect(!FileManager.default.fileExists(atPath: directory.path + "/late/manifest.json"))
            // The backup doesn't need records that it has already.
            try await place.append(1, to: 0)
            #expect(try await place.take(to: path).shards[0].end?.number == 4)
        }
    }

    @Test("Truncated records of one shard, while others have older ones, aren't damage: a checkpoint replaces them")
    func cutShard() async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/backup"
            var place = Place()
            try await place.append(3, to: 0)
            try await place.append(3, to: 1)
            _ = try await place.take(to: path)
            try await place.append(3, to: 0)
            try await place.append(3, to: 1)
            try await place.log.truncate(ShardID(1), below: place.last[1]!)
            await #expect(throws: BackupError.noCheckpoint(ShardID(1))) { try await place.take(to: path) }
            // The backup is unchanged.
            #expect(try BackupDirectory(path).existingManifest().shards.map { $0.end?.number } == [3, 3])
        }
    }

    @Test("Any changed byte in the records is found, and so is a truncated file")
    func flipped() async throws {
        try await TemporaryDirectory.with { directory in
            let path = directory.path + "/backup"
            var place = Place()
            try await place.append(3, to: 0)
            let manifest = try await place.take(to: path)
            let log = manifest.shards[0].logs[0]
            let file = path + "/" + log.file.path
            let whole = try Data(contentsOf: URL(filePath: file))
            func isFound() -> Bool {
                do {
                    let records = try BackupDirectory(path).records(log)
                    var last: ChainHash?
                    while let entry = try records.next() { last = entry.hash }
                    return last?.description != log.hash
                } catch {
                    return true
                }
            }
            #expect(!isFound())
            for place in whole.indices {
                var changed = whole
                changed[place] ^= 1 << UInt8(place % 8)
                try changed.write(to: URL(filePath: file))
                #expect(isFound(), "byte \(place)")
                #expect(throws: BackupError.self) { try BackupDirectory(path).check(log.file) }
            }
            for count in 0..<whole.count {
                try whole.prefix(count).write(to: URL(filePath: file))
                #expect(isFound(), "cut to \(count)")
            }
        }
    }
}
