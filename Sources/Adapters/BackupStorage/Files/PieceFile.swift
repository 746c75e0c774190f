package import ShardModel
internal import Glibc
package import Leaderboards
package import ShardEngine
package import StoragePorts

/// A checkpoint of one shard in a backup, as a read-only store.
///
/// Opening reads and checks the whole file. A piece is checked again when it is read.
package final class PieceFile: CheckpointStore {
    package let shard: ShardID
    package let manifest: ShardManifest
    private let path: String
    private let file: Int32
    private let places: [CheckpointKey: Range<Int>]

    package init(_ path: String, of shard: ShardID) throws(BackupError) {
        self.path = path
        self.shard = shard
        var decoder = PieceDecoder(of: shard)
        var places: [CheckpointKey: Range<Int>] = [:]
        var newest: (key: CheckpointKey, bytes: [UInt8])?
        do throws(BackupError) {
            try Disk.forEachPart(of: path) { part throws(BackupError) in
                decoder.feed(part)
                while let frame = try decoder.next() {
                    guard case .piece(let key, let bytes, let offset) = frame else { continue }
                    places[key] = offset..<offset + bytes.count
                    guard key.kind == .shardManifest else { continue }
                    if let newest { places[newest.key] = newest.key == key ? places[key] : nil }
                    newest = (key, bytes)
                }
            }
            guard decoder.isAtEnd else { throw .damaged("ends too early") }
            guard let newest else { throw .damaged("has no manifest") }
            guard let manifest = try? newest.bytes.withUnsafeBytes({ try ShardManifest($0) }),
                manifest.generation == newest.key.serial
            else { throw .damaged("has a manifest that can't be read") }
            self.manifest = manifest
        } catch {
            guard case .damaged(let reason) = error else { throw error }
            throw .damaged("\(path): \(reason)")
        }
        self.places = places
        file = try Disk.open(path, O_RDONLY)
    }

    deinit { Glibc.close(file) }

    package func feedBoards() throws -> FeedBoards {
        var boards = FeedBoards()
        for stored in manifest.leaderboards { boards.learn(stored.number, try loader(of: shard).feedBoard(of: stored)) }
        return boards
    }

    package func withPiece<Result>(
        _ key: CheckpointKey, _ body: (UnsafeRawBufferPointer) throws(CheckpointStoreError) -> Result
    ) throws(CheckpointStoreError) -> Result? {
        guard let place = places[key] else { return nil }
        let range = (place.lowerBound - PieceStream.frameByteCount)..<place.upperBound
        guard let frame = ObjectFiles.read(range, of: file), frame.count == range.count else {
            throw .failed("\(path) can't be read: \(String(cString: strerror(errno)))")
        }
        guard PieceStream.isIntact(frame[...]) else { throw .corrupted("\(path): \(key) fails its checksum") }
        let outcome = frame.withUnsafeBytes { bytes in
            Swift.Result { () throws(CheckpointStoreError) in
                try body(UnsafeRawBufferPointer(rebasing: bytes[PieceStream.frameByteCount...]))
            }
        }
        return try outcome.get()
    }

    package func serials(of kind: CheckpointKey.Kind, shard: ShardID) throws(CheckpointStoreError) -> [UInt64] {
        places.keys.filter { $0.kind == kind && $0.shard == shard }.map(\.serial).sorted()
    }

    package func commit(_ batch: CheckpointBatch) throws(CheckpointStoreError) {
        throw .failed("a backup is read-only")
    }

    package func close() {}
}
